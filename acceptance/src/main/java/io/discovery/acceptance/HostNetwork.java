package io.discovery.acceptance;

/** The network of a cluster's agents. Servers come first; slots are counted from 1. */
public interface HostNetwork {
  /** This machine's loopback, with one address for each agent: 127.0.0.1, 127.0.0.2 … */
  HostNetwork LOOPBACK = slot -> "127.0.0." + slot;

  /** The same network with another copy of the distribution. */
  static HostNetwork loopback(Distribution distribution) {
    return new HostNetwork() {
      @Override
      public String address(int slot) {
        return LOOPBACK.address(slot);
      }

      @Override
      public Distribution distribution(int slot) {
        return distribution;
      }
    };
  }

  /** Returns the IP address at which other agents reach the agent of that slot. */
  String address(int slot);

  /** Returns the distribution that is started there. */
  default Distribution distribution(int slot) {
    return Distribution.BUILT;
  }

  /**
   * Called before an agent starts. Makes the ports of its loopback reachable from here by TCP,
   * under the same numbers.
   *
   * @param http port of its HTTP API, on the loopback there
   * @param dns port of its DNS, on the loopback there
   */
  default void open(int slot, int http, int dns) {}
}
