package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Configuration;
import java.util.List;
import java.util.UUID;

/**
 * Identity and settings of a server that forms or joins a cluster.
 *
 * @param self {@link BootstrapState#self}
 * @param address where other servers reach it
 * @param expect number of servers with which the cluster is formed, this one included; 0 if it
 *     takes no part in that, and only joins
 * @param addresses where other servers may be; its own may be among them
 * @param seed random, different at every start of the process; the source of all random values, and
 *     {@link PeerStatus#run}
 * @param rules {@link BootstrapRules#SOUND}; the simulator passes others to test that it detects
 *     violations
 */
public record Settings(
    UUID self,
    String address,
    String datacenter,
    int expect,
    List<String> addresses,
    long seed,
    BootstrapRules rules) {
  /** Each address is polled every few seconds while a server waits. */
  public static final int MAX_ADDRESSES = 64;

  /** Longest name of a datacenter, characters. */
  public static final int MAX_DATACENTER = 100;

  public Settings {
    addresses = addresses.stream().distinct().toList();
    check(expect >= 0 && expect <= Configuration.MAX_VOTERS, "bootstrap_expect is 0 to 9", expect);
    check(addresses.size() <= MAX_ADDRESSES, "at most 64 addresses", addresses.size());
    check(BootstrapPlan.isAddress(address), "an address has 1 to 300 bytes", address);
    check(
        addresses.stream().allMatch(BootstrapPlan::isAddress),
        "an address has 1 to 300 bytes",
        addresses);
    check(datacenter.length() <= MAX_DATACENTER, "at most 100 characters", datacenter);
  }

  /** Settings with the rules of the product. */
  public Settings(
      UUID self, String address, String datacenter, int expect, List<String> addresses, long seed) {
    this(self, address, datacenter, expect, addresses, seed, BootstrapRules.SOUND);
  }

  private static void check(boolean holds, String what, Object value) {
    if (!holds) {
      throw new IllegalArgumentException(what + ", not " + value);
    }
  }
}
