package io.discovery.catalog.registry;

import io.discovery.catalog.values.SortedMaps;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A machine in the catalog.
 *
 * @param name unique in the datacenter, compared without regard to case; may contain dots
 * @param id random UUID of the agent's data directory, or empty if a client registered the node
 *     without one
 * @param address IP address or name with which DNS answers for the node
 * @param taggedAddresses further addresses by role: {@code lan}, {@code wan}, …
 * @param meta free key/value pairs
 */
public record Node(
    String name,
    String id,
    String address,
    SortedMap<String, String> taggedAddresses,
    SortedMap<String, String> meta) {

  /**
   * Meta that every agent's node has in Consul. Scripts read the meta of a node without checking
   * that it has any.
   */
  private static final SortedMap<String, String> OF_AGENTS =
      SortedMaps.copy(new TreeMap<>(Map.of("consul-network-segment", "")));

  public Node {
    taggedAddresses = SortedMaps.copy(taggedAddresses);
    meta = SortedMaps.copy(meta);
  }

  /**
   * Creates the node of an agent, with what follows from its address. The agent itself registers
   * the rest of its configuration.
   *
   * @param address IP address
   */
  public static Node ofAgent(String name, String id, String address) {
    String family = address.indexOf(':') >= 0 ? "ipv6" : "ipv4";
    SortedMap<String, String> addresses = new TreeMap<>();
    for (String role : List.of("lan", "wan")) {
      addresses.put(role, address);
      addresses.put(role + "_" + family, address);
    }
    return new Node(name, id, address, addresses, OF_AGENTS);
  }

  /** Whether this is the same machine with a new data directory, given that the names are equal. */
  public boolean isReinstallationOf(Node old) {
    return !old.id.isEmpty() && !id.isEmpty() && !old.id.equals(id);
  }
}
