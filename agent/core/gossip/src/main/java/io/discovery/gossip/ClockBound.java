package io.discovery.gossip;

import java.util.concurrent.TimeUnit;

/**
 * Upper bound of the Lamport clocks: the microseconds since 1970. A pool never reaches it by
 * counting, because it would need a million events a second for its whole lifetime. So a member
 * that joins, or returns after a long time, can follow the clocks of the other members at once,
 * however far they have advanced. A message with a later time is invalid, and no clock follows it.
 * Otherwise one message could advance all clocks to their maximum, after which no event would be
 * later than an earlier one.
 *
 * <p>All members have the same bound as far as their hosts agree on the time of day. A host with a
 * wrong time works normally unless a member has advanced the clocks maliciously: until then the
 * bound is years ahead of them.
 */
final class ClockBound {
  /** 2026-01-01, the earliest time used if the host's clock is behind it, µs since 1970. */
  static final long EARLIEST_MICROS = 1_767_225_600_000_000L;

  private long beganAt = EARLIEST_MICROS;
  private long now;

  /**
   * Advances the time.
   *
   * @param now of a monotonic clock, ns
   */
  void moveTo(long now) {
    this.now = TimeUnit.NANOSECONDS.toMicros(now);
  }

  /** Sets the time of day, µs since 1970. */
  void set(long micros) {
    beganAt = Math.max(micros, EARLIEST_MICROS) - now;
  }

  /** Returns the latest valid time of a Lamport clock. */
  long latest() {
    return beganAt + now;
  }
}
