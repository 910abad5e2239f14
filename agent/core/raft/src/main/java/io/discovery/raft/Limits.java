package io.discovery.raft;

/**
 * Bounds of what a server keeps and sends. Tests and the simulator use smaller ones, so that runs
 * reach them.
 *
 * @param trailingEntries applied entries that are kept for followers which are slightly behind
 * @param trailingBytes most memory for these entries; a follower further behind gets a snapshot
 * @param snapshotEntries entries after which a snapshot is taken: replaying them at a start takes
 *     some ten milliseconds
 * @param snapshotBytes bytes of log after which a snapshot is taken, which keeps a log of large
 *     entries short too
 * @param chunkBytes bytes of a snapshot in one message: a network takes some milliseconds for them
 */
public record Limits(
    long trailingEntries,
    long trailingBytes,
    long snapshotEntries,
    long snapshotBytes,
    int chunkBytes) {
  /** The limits of the product. */
  public static final Limits DEFAULT = new Limits(10_000, 16L << 20, 10_000, 8L << 20, 256 << 10);

  /**
   * Returns limits with up to twice the entries between two snapshots. Writes wait if a majority
   * takes a snapshot at the same time.
   *
   * @param seed differs between servers
   */
  public Limits staggered(long seed) {
    long entries = snapshotEntries + Math.floorMod(seed, snapshotEntries);
    return new Limits(trailingEntries, trailingBytes, entries, snapshotBytes, chunkBytes);
  }
}
