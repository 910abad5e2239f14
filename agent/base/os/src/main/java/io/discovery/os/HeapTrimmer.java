package io.discovery.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps the size of the process close to the size of its live data. The serial collector collects
 * the old generation only when the largest allowed heap is full. Written entries are kept for a
 * while for other servers, so without this class an agent would grow to gigabytes of garbage.
 *
 * <p>The agent answers nothing during a full collection. So it waits for the end of a burst of
 * requests.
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

  /**
   * An agent that uses no more CPU time between two calls is almost idle: a tenth of a core, in 10
   * ms.
   */
  private static final long IDLE_TICKS = 20;

  /** Calls for which a busy agent postpones a collection: two minutes. */
  private static final int MAX_POSTPONED = 60;

  /** Position of utime after the command's name in /proc/self/stat; stime follows it. */
  private static final int USER_TICKS = 11;

  private long live;
  private long ticksBefore;
  private int postponed;

  /** Checks the heap once, and runs a full collection if it would free much. */
  public void trimIfNeeded() {
    if (justifiesFullCollection(used(), live) && isPauseAcceptable(cpuTicks())) {
      System.gc();
      live = used();
    }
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
   * Returns whether the agent has been almost idle since the last call, or has waited long enough
   * for that.
   *
   * @param ticks CPU time of the process, in 10 ms
   */
  boolean isPauseAcceptable(long ticks) {
    boolean acceptable = ticks - ticksBefore <= IDLE_TICKS || postponed == MAX_POSTPONED;
    ticksBefore = ticks;
    postponed = acceptable ? 0 : postponed + 1;
    return acceptable;
  }

  /** Not from {@link ProcessHandle}, which also looks up the user's name, and so may block. */
  private static long cpuTicks() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1]);
    } catch (IOException e) {
      // The agent then always counts as idle.
      return 0;
    }
  }

  private static long used() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
