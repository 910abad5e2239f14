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

  /** Returns the message for a lookup in a datacenter that shows no name to others. */
  public String denial() {
    return "Permission denied: the DNS token of datacenter "
        + name
        + " may read no services or no nodes, and other datacenters read with that token; set"
        + " acl.tokens.dns on the servers there to a token with the templated policy builtin/dns";
  }
}
