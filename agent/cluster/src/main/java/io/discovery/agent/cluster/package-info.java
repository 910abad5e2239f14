/**
 * A server as a member of its cluster: how it finds the cluster, and how the parts of a member work
 * together.
 *
 * <p>Begin with {@link io.discovery.agent.cluster.ServerCluster}. It searches for a cluster ({@code
 * BootstrapLoop} runs {@link io.discovery.raft.bootstrap.Bootstrap}), opens the log once there is
 * one, and handles the messages and calls of other servers ({@link io.discovery.agent.rpc}). No
 * other part of the agent waits for it: the agent answers what it can from its start.
 *
 * <p>{@link io.discovery.agent.cluster.LeaderProxy} sends writes and changes of the cluster's
 * members to the leader. There, {@code LeaderOperations} makes the changes.
 *
 * <p><b>Module.</b> This is the main package of {@code cluster}. Beside it, {@code consensus} runs
 * the Raft core, {@code catalog} publishes the state, {@code rpc} connects agents, {@code remote}
 * and {@code clientrpc} are the two sides of a client agent's requests, and {@code access}
 * authorizes them.
 *
 * <p>Without certificates a connection is accepted or refused by its address: {@code
 * ConnectionPolicy} accepts the configured addresses and those of members.
 */
@NullMarked
package io.discovery.agent.cluster;

import org.jspecify.annotations.NullMarked;
