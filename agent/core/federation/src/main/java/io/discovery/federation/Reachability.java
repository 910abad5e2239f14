package io.discovery.federation;

/**
 * Whether a server reaches another datacenter.
 *
 * @param leader address of that datacenter's leader; empty if it has none or is unreachable
 * @param problem why it is unreachable; empty if it is reachable
 */
public record Reachability(String name, boolean reachable, String leader, String problem) {
  /**
   * Returns the message for a request that cannot be sent. Clients recognize Consul's first words.
   */
  public String noPath() {
    return "No path to datacenter \"" + name + "\": " + problem;
  }
}
