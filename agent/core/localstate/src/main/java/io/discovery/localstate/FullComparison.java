package io.discovery.localstate;

/**
 * Schedules the full comparisons of all declarations with the catalog. As in Consul, the interval
 * is one minute plus a random time. The upper limit of the random time is one minute and grows with
 * the size of the cluster, so that the load from all agents stays limited.
 */
final class FullComparison {
  /** Minimum time between two comparisons: 1 min in ns. */
  static final long INTERVAL = 60_000_000_000L;

  /**
   * Up to this number of members the random time is at most one interval; each doubling adds one.
   */
  static final int SMALL_CLUSTER = 128;

  private final long seed;
  private int members = 1;
  private long comparisons;

  FullComparison(long seed) {
    this.seed = seed;
  }

  /** Sets the number of cluster members, agents and servers. */
  void members(int count) {
    members = count;
  }

  /** The time of the next comparison after one at {@code now}. */
  long after(long now) {
    return now
        + INTERVAL
        + DeterministicJitter.below(INTERVAL * factor(members), comparisons++, seed);
  }

  static int factor(int members) {
    return members <= SMALL_CLUSTER ? 1 : ceilLog2(members) - ceilLog2(SMALL_CLUSTER) + 1;
  }

  private static int ceilLog2(int number) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(number - 1);
  }
}
