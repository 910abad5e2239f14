package io.discovery.backend.forwarding;

/**
 * The position in a series of blocking queries. A caller that may block sends the queries itself; a
 * loop has a {@link QueryFollower} do that. Used by one thread.
 */
public final class QueryCursor {
  /** Unsigned. A query with 0 is answered at once. */
  private long index;

  /**
   * Returns the target of the next query.
   *
   * @param target a path, with or without parameters
   * @param wait how long the query waits for a change, such as {@code 1m}
   */
  public String next(String target, String wait) {
    boolean open = target.endsWith("?") || target.endsWith("&");
    String separator = target.contains("?") ? "&" : "?";
    return target
        + (open ? "" : separator)
        + "wait="
        + wait
        + "&index="
        + Long.toUnsignedString(index);
  }

  /** Takes the index of an answer. A lower one belongs to another state, which is read anew. */
  public void answered(long answerIndex) {
    index = Long.compareUnsigned(answerIndex, index) < 0 ? 0 : answerIndex;
  }

  /** Has the next query answered at once. After a failure, another cluster may answer it. */
  public void restart() {
    index = 0;
  }
}
