package io.discovery.os;

/**
 * Keeps the size of the process close to the size of its live data. The serial collector collects
 * the old generation only when the largest allowed heap is full. Written entries are kept for a
 * while for other servers, so without this class an agent would grow to gigabytes of garbage.
 *
 * <p>The agent answers nothing during a full collection. It is therefore done only when it is short
 * or when the agent is almost idle.
 *
 * <p>Used by one thread.
 */
public final class HeapTrimmer {
  /** Interval between two calls of {@link #trimIfNeeded}, ms. */
  public static final long CHECK_INTERVAL_MILLIS = 2_000;

  /** Garbage below this size does not justify a pause, bytes. */
  private static final long MIN_GARBAGE = 24L << 20;

  /** From this size of live data on, pauses are long enough to be made rarely, bytes. */
  private static final long LARGE_LIVE_DATA = 64L << 20;

  /** Up to this heap size a pause takes a tenth of a second at most, whatever is live, bytes. */
  private static final long SHORT_PAUSE_HEAP = 96L << 20;

  /** An agent that allocates less than this between two calls is almost idle, bytes. */
  private static final long IDLE_ALLOCATION = 2L << 20;

  private long live;
  private long before;

  /** Checks the heap once, and runs a full collection if it would free much. */
  public void trimIfNeeded() {
    long used = used();
    if (justifiesFullCollection(used, live) && isPauseAcceptable(used, before)) {
      System.gc();
      live = used();
    }
    before = used();
  }

  /**
   * Returns whether a full collection frees enough. Its pause grows with the live data, so the more
   * data is live, the more garbage is required.
   *
   * @param used size of the used heap, bytes
   * @param live what the last full collection left, bytes
   */
  static boolean justifiesFullCollection(long used, long live) {
    return used - live > MIN_GARBAGE + live + live / LARGE_LIVE_DATA * live;
  }

  /**
   * Returns whether a pause is short or falls into an idle time.
   *
   * @param before size of the used heap at the last call, bytes
   */
  static boolean isPauseAcceptable(long used, long before) {
    return used <= SHORT_PAUSE_HEAP || Math.abs(used - before) <= IDLE_ALLOCATION;
  }

  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
