package io.discovery.acceptance.faults;

import io.discovery.acceptance.Command;
import java.util.List;

/**
 * Two private networks with the same addresses, 10.0.0.SLOT, and a line between them. The first
 * three machines of each site have a public address on that line.
 */
final class TwoSites implements AutoCloseable {
  static final int SERVERS = 3;

  /** What the line lets through. */
  enum Line {
    /** Nothing. */
    CUT("drop"),
    /** Only connections that the first site opens, as behind a firewall or NAT. */
    FIRST_SITE_DIALS("ip saddr 192.0.2.16/28 tcp flags & (syn | ack) == syn drop");

    private final String rule;

    Line(String rule) {
      this.rule = rule;
    }
  }

  private final List<Namespaces> sites =
      List.of(new Namespaces(SERVERS + 1), new Namespaces(SERVERS + 1));
  private final Namespace line = new Namespace(sites.getFirst().name(1) + "-line");

  TwoSites() {
    line.ip("link", "add", "switch", "type", "bridge");
    line.ip("link", "set", "switch", "up");
    for (int site = 0; site < sites.size(); site++) {
      for (int slot = 1; slot <= SERVERS; slot++) {
        String machine = sites.get(site).name(slot);
        String port = "to" + site + slot;
        line.ip("link", "add", port, "type", "veth", "peer", "name", "eth1", "netns", machine);
        line.ip("link", "set", port, "master", "switch", "up");
        Command.of(
                "ip",
                "-n",
                machine,
                "address",
                "add",
                publicAddress(site, slot) + "/24",
                "dev",
                "eth1")
            .check();
        Command.of("ip", "-n", machine, "link", "set", "eth1", "up").check();
      }
    }
  }

  /** Returns the network of the site 0 or 1. */
  Namespaces site(int site) {
    return sites.get(site);
  }

  static String publicAddress(int site, int slot) {
    return "192.0.2." + (16 * site + slot);
  }

  void set(Line state) {
    String rules =
        "table bridge line; delete table bridge line; table bridge line { chain forward { type filter hook forward priority 0; %s; }; }"
            .formatted(state.rule);
    Command.of("ip", "netns", "exec", line.name(), "nft", rules).check();
  }

  @Override
  public void close() {
    sites.forEach(Namespaces::close);
    line.close();
  }
}
