package io.discovery.backend.forwarding;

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
 * @param names their node names in the same order, empty if unknown; older servers send none
 * @param datacenters the other datacenters, the nearest first
 */
public record ServerState(
    @Nullable UUID cluster,
    long index,
    String leader,
    long contactMillis,
    List<String> servers,
    List<String> names,
    List<Reachability> datacenters) {
  public ServerState {
    servers = List.copyOf(servers);
    names = List.copyOf(names);
    datacenters = List.copyOf(datacenters);
  }

  /** Returns the node name of the server at an address, or the address if the name is unknown. */
  public String name(String address) {
    int at = servers.indexOf(address);
    return at < 0 || at >= names.size() || names.get(at).isEmpty() ? address : names.get(at);
  }
}
