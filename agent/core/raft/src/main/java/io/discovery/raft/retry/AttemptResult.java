package io.discovery.raft.retry;

/** The result of an attempt, as far as it decides whether another one may follow. */
public enum AttemptResult {
  /** It was answered, possibly with a refusal that another leader would repeat. */
  ANSWERED,
  /** It had no effect, because there was no leader or nothing was sent. */
  NO_LEADER,
  /** It may or may not have taken effect. */
  UNKNOWN;

  /**
   * The result of a call without an answer.
   *
   * @param sent whether the receiver may have got any part of the request
   */
  public static AttemptResult unanswered(boolean sent) {
    return sent ? UNKNOWN : NO_LEADER;
  }
}
