package io.discovery.federation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a server tells each connected server of another datacenter, every two seconds.
 *
 * @param leader address of its leader; empty if it knows none
 * @param servers the servers of its datacenter
 * @param pool the servers of further datacenters that it has joined and reaches now, by datacenter
 */
public record Announcement(String leader, List<Server> servers, Map<String, List<Server>> pool) {
  /**
   * A server.
   *
   * @param address {@code host:port} for other datacenters
   * @param alive what its own datacenter knows of it
   */
  public record Server(String node, String address, boolean alive) {}

  public Announcement {
    servers = List.copyOf(servers);
    pool = Collections.unmodifiableMap(new TreeMap<>(pool));
  }
}
