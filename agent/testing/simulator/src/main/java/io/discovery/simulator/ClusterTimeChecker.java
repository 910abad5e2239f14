package io.discovery.simulator;

import io.discovery.world.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * Compares the cluster's time, which leaders stamp on commands, with the real time. A new leader
 * must continue from the last stamp; a jump would end lock delays too early.
 */
final class ClusterTimeChecker {
  private static final long FASTEST_CLOCK_PERCENT = 110;

  /** How far ahead a stamp may be because times are rounded, ms. */
  private static final long MAX_AHEAD_MILLIS = 5;

  private static final long NANOS = 1_000_000;

  private final boolean enabled;
  private final Map<Long, Long> stampedAt = new HashMap<>();

  /**
   * @param enabled whether the run has lock delays
   */
  ClusterTimeChecker(boolean enabled) {
    this.enabled = enabled;
  }

  /**
   * A server stamps a command.
   *
   * @param applied the newest stamp that the server has applied
   * @param now real time, ns
   */
  void stamped(long stamp, long applied, long now) {
    Long then = enabled ? stampedAt.get(applied) : null;
    if (then != null) {
      long since = (now - then) / NANOS;
      Violation.unless(
          stamp - applied <= since * FASTEST_CLOCK_PERCENT / 100 + MAX_AHEAD_MILLIS,
          () -> "cluster time jumps by %d ms in %d ms".formatted(stamp - applied, since));
    }
    stampedAt.putIfAbsent(stamp, now);
  }
}
