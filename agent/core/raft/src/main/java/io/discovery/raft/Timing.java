package io.discovery.raft;

import io.discovery.invariant.Invariant;

/**
 * Timeouts of elections and heartbeats. They must be equal on all servers of a cluster: a leader's
 * lease depends on the election timeout of its followers.
 *
 * @param electionNanos shortest time without a message from a leader after which a server runs for
 *     election, ns. Each timeout is a random value between this and one and a half times this (Raft
 *     paper §5.2, §9.3)
 * @param heartbeatNanos time between a leader's heartbeats, ns. Several fit into {@code
 *     electionNanos}, so that one lost message does not depose a leader
 */
public record Timing(long electionNanos, long heartbeatNanos) {
  /** For networks with round trips of a few milliseconds, and disks that take some tens of them. */
  public static final Timing DEFAULT = new Timing(1_000_000_000L, 100_000_000L);

  /** With fewer heartbeats in a timeout, the loss of one could depose a leader. */
  private static final int MIN_HEARTBEATS = 3;

  /**
   * The only assumption about clocks, needed only for reads by lease. While the monotonic clock of
   * one server counts a second, that of another counts at least this percentage of it. Quartz
   * clocks deviate by less than one percent.
   */
  public static final int SLOWEST_CLOCK_PERCENT = 80;

  public Timing {
    Invariant.check(
        heartbeatNanos > 0 && electionNanos / heartbeatNanos >= MIN_HEARTBEATS,
        "several heartbeats fit into an election timeout");
  }

  /** The longest time that a server waits for a leader, ns. */
  public long longestElectionNanos() {
    return 2 * electionNanos;
  }

  /**
   * Length of a leader's lease, from when it sent a round of heartbeats that a majority answered
   * (dissertation §6.4.1), ns. Each of these followers gives no vote for {@code electionNanos} of
   * its own clock.
   */
  public long leaseNanos() {
    return electionNanos / 100 * SLOWEST_CLOCK_PERCENT;
  }
}
