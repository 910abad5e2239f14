package io.discovery.server;

/**
 * Decides whether a server that has started asks to be added again. The leader may have removed it
 * while it was down, or while it ran with another name, address or role. Its own log does not show
 * that, so it would wait for a leader for ever. Used by one thread at a time.
 */
final class Rejoin {
  /** A leader reaches a member within this time, ns. */
  static final long SILENCE_NANOS = 3_000_000_000L;

  /** The leader may remove the server again until it has heard from it, ns. */
  static final long CONFIRMATION_NANOS = 10_000_000_000L;

  private boolean started;
  private boolean asked;
  private boolean over;
  private long since;

  /**
   * Returns whether to ask now.
   *
   * @param member whether the server's log names it as a member
   */
  boolean step(long now, boolean member, boolean hasLeader) {
    if (!started) {
      started = true;
      since = now;
      // A server that knows of its removal stays out.
      over = !member;
    }
    if (member && hasLeader) {
      over |= !asked || now - since >= CONFIRMATION_NANOS;
      return false;
    }
    if (over || (!asked && now - since < SILENCE_NANOS)) {
      return false;
    }
    asked = true;
    since = now;
    return true;
  }

  /** Whether no further step is needed. A later removal is final. */
  boolean isOver() {
    return over;
  }
}
