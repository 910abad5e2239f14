package io.discovery.raft.bootstrap;

import java.util.UUID;

/**
 * An existing cluster of the same datacenter.
 *
 * @param address of its server that sent a message last
 */
public record JoinableCluster(UUID cluster, String address) {}
