package io.discovery.raft;

/**
 * Measures whether a joining server has caught up (dissertation §4.2.1), in rounds. A round ends
 * when the server has everything that the leader had when the round began. If a round takes no
 * longer than an election timeout, counting the server delays writes no longer than an election
 * does. A server that has the whole log delays nothing, however long that took; without new writes
 * no further round would end.
 */
final class CatchUpRounds {
  private long target;
  private long startedAt;
  private boolean wasQuick;

  CatchUpRounds(long lastIndex, long now) {
    target = lastIndex;
    startedAt = now;
  }

  /**
   * The server has everything up to {@code match} of the leader's log, which ends at {@code
   * lastIndex}.
   */
  void reached(long match, long lastIndex, long now, long electionNanos) {
    if (match >= target) {
      wasQuick = now - startedAt <= electionNanos;
      target = lastIndex;
      startedAt = now;
    }
  }

  boolean isDone(long match, long lastIndex, long now, long electionNanos) {
    return match >= lastIndex || (wasQuick && now - startedAt <= electionNanos);
  }
}
