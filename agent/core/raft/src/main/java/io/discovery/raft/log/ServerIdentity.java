package io.discovery.raft.log;

import java.util.UUID;

/**
 * The server and the cluster of a data directory. Created with the directory and never changed: a
 * server whose directory was deleted becomes a new server.
 *
 * @param server id of the server; names and addresses are only attributes of it
 * @param cluster id of the cluster that its log belongs to; in the header of every file
 */
public record ServerIdentity(UUID server, UUID cluster) {}
