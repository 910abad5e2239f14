package io.discovery.dns.transfer;

/**
 * Decides when one secondary is told that one zone has changed. A NOTIFY causes a transfer of the
 * whole zone, so the changes of an interval share one. Used by one thread.
 */
public final class NotifySchedule {
  /** The shortest time between two messages, ms. */
  public static final long INTERVAL_MILLIS = 5_000;

  /**
   * Most messages for one change (RFC 1996 §3.6). A secondary that misses all of them finds the
   * change at its next refresh.
   */
  static final int MAX_ATTEMPTS = 6;

  private long announced = -1;
  private int attemptsLeft;
  private long notBefore = Long.MIN_VALUE;

  /**
   * Returns whether a message must be sent now.
   *
   * @param nowMillis of a monotonic clock
   * @param index of the zone
   */
  public boolean due(long nowMillis, long index) {
    if (nowMillis < notBefore || (index == announced && attemptsLeft == 0)) {
      return false;
    }
    attemptsLeft = (index == announced ? attemptsLeft : MAX_ATTEMPTS) - 1;
    announced = index;
    notBefore = nowMillis + INTERVAL_MILLIS;
    return true;
  }

  /** The secondary has answered the last message. */
  public void answered() {
    attemptsLeft = 0;
  }
}
