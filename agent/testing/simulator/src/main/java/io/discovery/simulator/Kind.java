package io.discovery.simulator;

/**
 * The kinds of runs. The seed determines the kind. A run of one purpose finds more bugs of that
 * purpose, and a change to one kind leaves the runs of the others as they were.
 */
enum Kind {
  /** Clients look for the leader, read and write registers, and restore generated states. */
  REGISTERS(0, 4, 0, 0, 165),

  /**
   * Clients send requests to any server, which forwards them to the leader. Some hold sessions and
   * locks. Restores bring back an earlier state of this cluster.
   */
  LOCKS(1_000_000_000, 2, 3, 0, 70),

  /**
   * As {@link #LOCKS}, but with agents, which register their services in the catalog, instead of
   * locks.
   */
  AGENTS(2_000_000_000, 2, 0, 3, 70);

  private static final long NANOS = 1_000_000_000;

  /** The smallest seed of this kind. */
  final long firstSeed;

  final int clients;
  final int lockClients;

  /** The number of machines with an agent. */
  final int agents;

  private final long seconds;

  Kind(long firstSeed, int clients, int lockClients, int agents, long seconds) {
    this.firstSeed = firstSeed;
    this.clients = clients;
    this.lockClients = lockClients;
    this.agents = agents;
    this.seconds = seconds;
  }

  /** The kind of the run with this seed. */
  static Kind of(long seed) {
    if (seed < LOCKS.firstSeed) {
      return REGISTERS;
    }
    return seed < AGENTS.firstSeed ? LOCKS : AGENTS;
  }

  /** How long faults occur, ns. */
  long faultNanos() {
    return seconds * NANOS;
  }

  /** Whether every server accepts requests and forwards them; otherwise only the leader does. */
  boolean forwards() {
    return this != REGISTERS;
  }
}
