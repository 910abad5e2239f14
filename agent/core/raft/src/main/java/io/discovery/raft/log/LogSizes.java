package io.discovery.raft.log;

/**
 * Bounds of a log; tests and the simulator use smaller ones.
 *
 * @param segmentBytes size at which a new segment is started
 * @param aheadBytes zeros written ahead of the records at a time
 * @param totalBytes most bytes of all segments together; reached only if snapshots fail repeatedly
 * @param probeBytes bytes that must be writable before writes resume on a disk that was full;
 *     otherwise they could stop again at once
 */
public record LogSizes(long segmentBytes, int aheadBytes, long totalBytes, int probeBytes) {
  /**
   * Segments of 4 MiB are read in some ten milliseconds. 256 KiB of zeros have space for some
   * hundred entries, and are written in less than a millisecond.
   */
  public static final LogSizes DEFAULT = new LogSizes(4L << 20, 256 << 10, 512L << 20, 1 << 20);
}
