package io.discovery.raft.retry;

/**
 * Decides how long one request is retried while there is no leader.
 *
 * @param until end of the retries, ns of the monotonic clock that was read when the request began
 */
public record RetryPolicy(long until) {
  /**
   * Time for an election, including one that no candidate wins before it; the same as Consul's, ns.
   */
  public static final long NANOS = 7_000_000_000L;

  /** {@link #pause} if no other attempt follows. */
  public static final long NO_MORE = -1;

  /**
   * Shortest pause between two attempts, ns. The pause is random, so that requests do not all
   * return at once.
   */
  private static final long MIN_PAUSE_NANOS = 10_000_000;

  private static final long MAX_PAUSE_NANOS = 60_000_000;

  /** The policy of a request that begins now. */
  public static RetryPolicy from(long now) {
    return new RetryPolicy(now + NANOS);
  }

  /** Longest time for an attempt that begins now, ns. */
  public long left(long now) {
    return Math.max(0, until - now);
  }

  /**
   * Whether and when another attempt follows.
   *
   * @param random a new random number for each call, from 0 to less than 1
   * @return pause before the next attempt, ns, or {@link #NO_MORE}
   */
  public long pause(long now, AttemptResult last, double random) {
    return last == AttemptResult.NO_LEADER && left(now) > MAX_PAUSE_NANOS
        ? MIN_PAUSE_NANOS + (long) (random * (MAX_PAUSE_NANOS - MIN_PAUSE_NANOS))
        : NO_MORE;
  }
}
