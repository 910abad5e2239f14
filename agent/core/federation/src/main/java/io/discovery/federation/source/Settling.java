package io.discovery.federation.source;

/**
 * The time that agents get to register with new, rebuilt or reverted servers. Its owner
 * synchronizes.
 */
final class Settling {
  private static final long SECOND = 1_000_000_000;
  private static final long NEVER = Long.MAX_VALUE;

  /** An agent looks for servers every two seconds, and repeats a failed write within five. */
  private static final long SETTLE = 10 * SECOND;

  /** The limit of that time, because the servers may refuse only this agent's writes. */
  static final long MAX_SETTLE = 45 * SECOND;

  /** From a failed write to the result of the next: the longest pause, and a timeout. */
  private static final long NEXT_WRITE = 15 * SECOND;

  private long epoch;
  private long begunAt = NEVER;
  private long until;

  /** The writes of this agent that have no result yet, and since when there has been one. */
  private int writes;

  private long writingSince;

  /** Whether the time begins again if the leader is lost. */
  private boolean holding;

  /** Has the time begin with the next leader. */
  void expect() {
    holding = true;
  }

  /** Takes a sign of another history, and returns whether the time begins with it. */
  boolean begin(long now, long ofEpoch) {
    boolean begins = begunAt == NEVER || ofEpoch != epoch || (!holding && now - until > SETTLE);
    if (begins) {
      epoch = ofEpoch;
      begunAt = now;
      until = now + SETTLE;
    }
    holding = lasts(now);
    return begins;
  }

  /** Has the next sign count as a new one, even in the same epoch. */
  void reset() {
    begunAt = NEVER;
  }

  /** No agent can register without a leader, so that time must not count. */
  void interrupt() {
    if (holding) {
      begunAt = NEVER;
    }
  }

  /** A leader is known. */
  void resume(long now) {
    if (awaitsLeader()) {
      begunAt = now;
      until = now + SETTLE;
    } else if (now - until > SETTLE) {
      holding = false;
    }
  }

  /** Waits for one more attempt of the agents. */
  void prolong(long now) {
    if (lasts(now)) {
      until = Math.min(now + NEXT_WRITE, begunAt + MAX_SETTLE);
    }
  }

  void writeSent(long now) {
    writingSince = writes++ == 0 ? now : writingSince;
  }

  void writeEnded(long now, boolean failed) {
    if (failed) {
      prolong(now);
    }
    writes--;
  }

  boolean awaitsLeader() {
    return holding && begunAt == NEVER;
  }

  /** A write's timeout is no shorter than the time, so its failure could come too late. */
  boolean lasts(long now) {
    return begunAt != NEVER
        && (now < until || (writes > 0 && writingSince < until && now - begunAt < MAX_SETTLE));
  }

  long remaining(long now) {
    return lasts(now) ? (now < until ? until - now : SECOND) : 0;
  }
}
