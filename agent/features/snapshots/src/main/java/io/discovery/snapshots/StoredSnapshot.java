package io.discovery.snapshots;

/**
 * An archive in the directory of automatic snapshots.
 *
 * @param name file name
 * @param timeMillis when the snapshot was taken, by the server's clock, ms since the epoch
 * @param bytes size of the file
 * @param index last applied log index
 * @param cluster UUID of the cluster whose state it holds; empty if the archive does not name it
 * @param verified whether the file was read to its end and is intact
 */
public record StoredSnapshot(
    String name, long timeMillis, long bytes, long index, String cluster, boolean verified) {
  /** Whether it is the state before a step such as a restore, and no periodic snapshot. */
  boolean precedesStep() {
    return name.contains("-before-");
  }
}
