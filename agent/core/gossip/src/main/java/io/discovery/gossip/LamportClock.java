package io.discovery.gossip;

/**
 * Orders events of different members: after a member has received a time, its own next time is
 * later (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978).
 */
final class LamportClock {
  private final ClockBound bound;
  private long time = 1;

  LamportClock(ClockBound bound) {
    this.bound = bound;
  }

  /** Returns the time of the next event. */
  long time() {
    return time;
  }

  /** Advances the clock beyond a received time. Returns false if that time is invalid. */
  boolean witness(long other) {
    // The next time is always valid, so that the clock continues to count at the bound.
    if (other < 0 || (other > time && other > bound.latest())) {
      return false;
    }
    time = Math.max(time, other + 1);
    return true;
  }

  /** Advances the clock to the value of another clock, at which no event has happened yet. */
  void follow(long other) {
    if (other > 0) {
      witness(other - 1);
    }
  }
}
