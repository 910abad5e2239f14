package io.discovery.os;

import java.time.Duration;

/**
 * Keeps the size of the process close to the size of its live data. The runtime collects the old
 * generation late if the largest allowed heap is large. Written entries are kept for a while for
 * other servers, so without this class an agent would grow to gigabytes of garbage.
 *
 * <p>Used by one thread.
 */
public final class HeapTrimmer {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /** Garbage below this size does not justify a collection, bytes. */
  private static final long MIN_GARBAGE = 24L << 20;

  /** From this size of live data on, collections are costly enough to be made rarely, bytes. */
  private static final long LARGE_LIVE_DATA = 64L << 20;

  private long live;

  /** Size of the heap after the last collection, bytes. */
  private long capacity = Runtime.getRuntime().totalMemory();

  /**
   * Runs a collection if it would free much, and returns the pause before the next call. Blocks,
   * also while a concurrent collector works.
   */
  public Duration trimIfNeeded() {
    // G1 frees much of the garbage only in the collections that follow.
    live = Math.min(live, used());
    // G1 also enlarges the heap of a busy agent whose garbage dies young.
    long grown = Runtime.getRuntime().totalMemory() - capacity;
    if (justifiesFullCollection(Math.max(used(), live + grown), live)) {
      System.gc();
      live = used();
      capacity = Runtime.getRuntime().totalMemory();
    }
    return CHECK_INTERVAL;
  }

  /**
   * Returns whether a full collection frees enough. Its cost grows with the live data, so the more
   * data is live, the more garbage is required.
   *
   * @param used size of the used heap, bytes
   * @param live what the last full collection left, bytes
   */
  static boolean justifiesFullCollection(long used, long live) {
    return used - live > MIN_GARBAGE + live + live / LARGE_LIVE_DATA * live;
  }

  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
