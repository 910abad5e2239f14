package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Configuration;
import java.util.UUID;

/**
 * The cluster to which a server belongs.
 *
 * @param cluster its id, for the header of all files
 * @param initial the first configuration of the cluster, the same at each of its first members;
 *     {@link Configuration#NONE} for a server that joined later, or has no record of it
 */
public record FormedCluster(UUID cluster, Configuration initial) {}
