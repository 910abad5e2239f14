package io.discovery.config.address;

import java.io.IOException;
import java.util.Optional;

/** The IP address that this agent advertises. It is the same for the life of the process. */
public interface OwnAddress {
  /** Any thread. The first call may wait a second for the resolver. */
  String text();

  /**
   * Returns the watch for a running agent, unless the address cannot change.
   *
   * @param singleServer whether the agent is a cluster without any other member
   * @param now monotonic time, ns
   */
  default Optional<Watch> watch(boolean singleServer, long now) {
    return Optional.empty();
  }

  /** Compares the address with those that the host has now. One thread at a time. */
  interface Watch {
    /**
     * Returns the new address if the agent has to restart for it. Blocks.
     *
     * @param now monotonic time, ns
     * @param joined whether another member is alive
     * @throws IOException if the host's addresses cannot be listed
     */
    Optional<String> look(long now, boolean joined) throws IOException;
  }

  /** An address that the configuration names. */
  record Fixed(String text) implements OwnAddress {}
}
