package io.discovery.client;

/**
 * The intervals of a client agent, ms. They grow with the datacenter, so that all agents together
 * ask the servers no more than these can answer.
 *
 * @param nodes size of the datacenter; 0 if it is unknown
 */
record Pacing(int nodes) {
  private static final int MAX_NODES = 10_000;

  /** A server's time for one handshake with Puppet's keys. */
  private static final int HANDSHAKE_MILLIS = 10;

  Pacing {
    nodes = Math.clamp(nodes, 0, MAX_NODES);
  }

  /** Between two requests for a server's state: a thousand a second from all agents. */
  int stateMillis() {
    return Math.max(2_000, nodes);
  }

  /** Time without an answer after which another server is asked as well. */
  int answerMillis() {
    return stateMillis() * 3 / 4;
  }

  /**
   * From a failed call to the search for a server.
   *
   * @param random from 0 to less than 1
   */
  long reconnectMillis(double random) {
    return 1 + (long) (random * nodes);
  }

  /** Between two searches while no server can be reached. */
  long retryMillis(double random) {
    return 500 + reconnectMillis(random);
  }

  /**
   * Time for the handshakes of all agents. For so long an agent stays with a new server that is
   * slow or has no leader: the others are as busy, and each move costs one more handshake.
   */
  long stayMillis() {
    return (long) nodes * HANDSHAKE_MILLIS;
  }

  /** For so long a handshake may wait before another server is tried; less than its timeout. */
  long patienceMillis() {
    return Math.clamp(stayMillis(), 10_000, 50_000);
  }
}
