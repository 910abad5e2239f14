package io.discovery.gossip.swim;

import io.discovery.gossip.message.StreamMessage.Condition;

/**
 * The decisions on which a correct member list depends, one method each. The protocol makes these
 * decisions only here, so that they can be reviewed together, and so that the simulation in the
 * tests can break one at a time and show that it detects that. The product always uses {@link
 * #OF_SWIM}.
 */
public class SwimRules {
  /** The rules of SWIM and Lifeguard, as memberlist implements them. */
  public static final SwimRules OF_SWIM = new SwimRules();

  /**
   * Largest incarnation on the wire. The next one is 0, and of two incarnations the one that is
   * less than half the circle ahead is later. Otherwise a forged claim with the largest incarnation
   * could never be refuted; in memberlist that is so. Of two opposite incarnations neither is
   * later; see {@link #refutation}.
   */
  private static final long LAST_INCARNATION = 0xffff_ffffL;

  private static final long QUARTER = 1L << 30;

  /** For tests that break a rule. */
  protected SwimRules() {}

  /** A claim that a member is alive is new only if its incarnation is higher (SWIM §4.2). */
  protected boolean isNewer(long known, long claimed) {
    return (int) (claimed - known) > 0;
  }

  /** An accusation applies unless the member has refuted it since (SWIM §4.2). */
  protected boolean counts(long known, long accused) {
    return (int) (known - accused) <= 0;
  }

  /**
   * A member refutes an accusation with an incarnation above the accused one (SWIM §4.2). An
   * opposite incarnation cannot be exceeded directly; after a step of a quarter of the circle the
   * next accusation can be refuted as usual.
   */
  protected long refutation(long own, long accused) {
    int ahead = (int) (accused - own);
    return ahead == Integer.MIN_VALUE
        ? (own + QUARTER) & LAST_INCARNATION
        : next(ahead > 0 ? accused : own);
  }

  /** Returns the next incarnation. */
  public static long next(long incarnation) {
    return (incarnation + 1) & LAST_INCARNATION;
  }

  /**
   * Returns how long a suspected member has to refute the suspicion if enough members confirm it,
   * ns: the time that the suspicion and its refutation need to reach all members (SWIM §4.2;
   * memberlist's formula).
   */
  protected long suspicionNanos(Timing timing, int members) {
    double scale = Math.max(1, Math.log10(Math.max(1, members)));
    return (long) (timing.suspicionMultiplier() * scale * timing.probeIntervalNanos());
  }

  /**
   * A dead member has left if it published that itself, before or with its last message; otherwise
   * it has failed.
   *
   * @param published whether the member itself published that it is gone
   * @param announced whether it sent a leave intent before
   */
  public boolean hasLeft(boolean published, boolean announced) {
    return published || announced;
  }

  /**
   * Whether an unknown member is added from a push/pull: only if it is alive. Otherwise a removed
   * member would return from members that have not removed it yet.
   */
  protected boolean isAccepted(Condition condition) {
    return condition == Condition.ALIVE;
  }
}
