package io.discovery.agent.forwarding;

import io.discovery.federation.Reachability;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a server.
 *
 * @param cluster id of its cluster, or null if it has none yet
 * @param index index of its published state
 * @param leader address of the leader, or empty if none is known
 * @param contactMillis time since the last message from the leader
 * @param servers addresses of all servers
 * @param datacenters the other datacenters, the nearest first
 */
public record ServerState(
    @Nullable UUID cluster,
    long index,
    String leader,
    long contactMillis,
    List<String> servers,
    List<Reachability> datacenters) {
  public ServerState {
    servers = List.copyOf(servers);
    datacenters = List.copyOf(datacenters);
  }
}
