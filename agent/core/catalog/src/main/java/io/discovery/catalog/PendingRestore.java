package io.discovery.catalog;

import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A restore in progress ({@link Command.RestoreBegin}). It is part of the snapshot, so that all
 * servers have the same parts at the same index, including those that start or join during the
 * restore. Parts are decoded on arrival, so that the last command has little to do. Readers do not
 * see the new state before that.
 *
 * @param id id of the restore
 * @param parts number of parts received
 * @param bytes total size of these parts
 * @param digest digest of these parts, see {@link #digest}
 * @param tail beginning of a record that continues in the next part; never changed
 * @param records number of records decoded after the header
 * @param announced number of records according to the header; -1 before the header has arrived
 * @param partial the state decoded so far
 */
public record PendingRestore(
    String id,
    long parts,
    long bytes,
    String digest,
    byte[] tail,
    long records,
    long announced,
    Snapshot partial) {
  /**
   * Largest encoded state that can be restored, bytes. All servers must use the same limit, because
   * it decides whether a command is refused. Whether the state fits into their memory is up to
   * {@code StateSizeLimit}.
   */
  public static final long MAX_BYTES = (4L << 30) - 1;

  /** The same below {@link FeatureLevel#LARGE_RESTORES}. */
  public static final long FORMER_MAX_BYTES = 256L << 20;

  private static final byte[] NO_TAIL = {};

  public static PendingRestore begin(String id, Parts parts) {
    return new PendingRestore(id, 0, 0, initialDigest(id), NO_TAIL, 0, -1, parts.beginning());
  }

  /** The digest before the first part. */
  public static String initialDigest(String id) {
    return Sha256.hex(id.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The digest after one more part: SHA-256 of the previous digest and the part. It is a chain and
   * not a digest of the whole state, because a snapshot can contain a value, but not a running
   * calculation.
   */
  public static String digest(String before, byte[] part) {
    MessageDigest sha256 = Sha256.newDigest();
    sha256.update(HexFormat.of().parseHex(before));
    return HexFormat.of().formatHex(sha256.digest(part));
  }

  /** Whether the header of the state has arrived. */
  public boolean hasHeader() {
    return announced >= 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PendingRestore that
        && id.equals(that.id)
        && parts == that.parts
        && bytes == that.bytes
        && digest.equals(that.digest)
        && Arrays.equals(tail, that.tail)
        && records == that.records
        && announced == that.announced
        && partial.equals(that.partial);
  }

  @Override
  public int hashCode() {
    return 31 * id.hashCode() + digest.hashCode();
  }
}
