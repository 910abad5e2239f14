/**
 * A server as a member of its cluster: how it finds the cluster, and how the parts of a member work
 * together.
 *
 * <p>Begin with {@link io.discovery.server.ServerCluster}. It searches for a cluster ({@code
 * BootstrapLoop} runs {@link io.discovery.raft.bootstrap.Bootstrap}), opens the log once there is
 * one, and handles the messages and calls of other servers ({@link io.discovery.rpc}). No other
 * part of the agent waits for it: the agent answers what it can from its start.
 *
 * <p>{@link io.discovery.server.LeaderProxy} sends writes and changes of the cluster's members to
 * the leader. There, {@code LeaderOperations} makes the changes.
 *
 * <p>{@code consensus} runs the Raft core, and {@code replica} applies its entries to the catalog.
 *
 * <p>Without certificates a connection is accepted or refused by its address: {@code
 * ConnectionPolicy} accepts the configured addresses and those of members.
 */
@NullMarked
package io.discovery.server;

import org.jspecify.annotations.NullMarked;
