package io.discovery.acceptance.faults;

import io.discovery.acceptance.HostNetwork;

/** A network for servers in which tests can inject packet loss. */
interface Network extends HostNetwork, AutoCloseable {
  /** Replaces all current losses by these. */
  void lose(Losses losses);

  @Override
  void close();

  /**
   * Creates the most realistic network that this machine permits.
   *
   * @param slots maximum number of servers
   */
  static Network of(int slots) {
    return Namespaces.ALLOWED ? new Namespaces(slots) : new Proxies(slots);
  }
}
