package io.discovery.snapshots;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A file that is synced in parts while it is written. The Raft log is usually on the same disk, and
 * its next entry must not wait until hundreds of MiB are written. Used by one thread.
 */
final class SyncedFile extends OutputStream {
  /** Number of bytes synced at once: that takes some hundredths of a second. */
  private static final int PIECE_BYTES = 4 << 20;

  private final FileChannel file;
  private final long maxBytes;
  private long written;
  private long synced;

  /**
   * @param file stays open
   * @param maxBytes largest size, bytes; more fails with {@link SnapshotTooLarge}
   */
  SyncedFile(FileChannel file, long maxBytes) {
    this.file = file;
    this.maxBytes = maxBytes;
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (written + length > maxBytes) {
      throw new SnapshotTooLarge(maxBytes);
    }
    ByteBuffer rest = ByteBuffer.wrap(bytes, from, length);
    while (rest.hasRemaining()) {
      written += file.write(rest);
    }
    if (written - synced >= PIECE_BYTES) {
      file.force(false);
      synced = written;
    }
  }
}
