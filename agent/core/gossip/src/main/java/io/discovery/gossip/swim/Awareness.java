package io.discovery.gossip.swim;

/**
 * The local health score (Lifeguard §4.1, local health multiplier). A member that is slow or cut
 * off considers healthy members dead, so its timeouts grow with its score.
 */
final class Awareness {
  private final int limit;
  private int score;

  Awareness(int limit) {
    this.limit = limit;
  }

  /** Returns the score; 0 is healthy. */
  int score() {
    return score;
  }

  /** Changes the score; a negative value is an improvement. */
  void change(int by) {
    score = Math.clamp((long) score + by, 0, limit - 1);
  }

  long scale(long nanos) {
    return nanos * (score + 1);
  }
}
