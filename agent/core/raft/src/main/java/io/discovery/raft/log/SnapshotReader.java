package io.discovery.raft.log;

import io.discovery.raft.persistent.Configuration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Reads the content of a snapshot file. Every read verifies the data; the end is reached only in a
 * complete file.
 */
final class SnapshotReader extends InputStream {
  private final Disk.Handle file;
  private final String name;
  private final FileHeader header;
  private final Configuration configuration;
  private final SnapshotFormat format = new SnapshotFormat();
  private byte[] chunk = {};
  private int chunkAt;
  private long position = FileHeader.BYTES;
  private int sequence;
  private long total;
  private boolean ended;

  private SnapshotReader(Disk.Handle file, String name, UUID cluster) throws IOException {
    this.file = file;
    this.name = name;
    header = FileHeader.read(file, name, FileHeader.SNAPSHOT, cluster);
    if (!name.startsWith(FileNames.snapshot(header.second(), header.first()))) {
      throw new LogCorruption(
          name,
          0,
          "the file name does not match the header, which has index "
              + header.first()
              + " and term "
              + header.second(),
          "The file was renamed.",
          "Restore its old name.");
    }
    configuration = configuration(next());
  }

  static SnapshotReader open(Disk disk, String name, UUID cluster) throws IOException {
    Disk.Handle file = disk.open(name);
    try {
      return new SnapshotReader(file, name, cluster);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private Configuration configuration(SnapshotFormat.Chunk first) throws LogCorruption {
    if (first.type() != SnapshotFormat.TYPE_CONFIGURATION) {
      throw SnapshotFormat.damage(name, FileHeader.BYTES, "the list of Raft peers is missing");
    }
    try {
      return Configuration.decode(first.content());
    } catch (IllegalArgumentException e) {
      throw new LogCorruption(
          name,
          FileHeader.BYTES,
          "the list of Raft peers cannot be read: " + e.getMessage(),
          "The file was written by a newer version of discovery.",
          "Start that version.");
    }
  }

  /** Reads and verifies the whole file. */
  static StoredSnapshot verify(Disk disk, String name, UUID cluster) throws IOException {
    try (SnapshotReader reader = open(disk, name, cluster)) {
      while (reader.nextData()) {
        // The content is only verified.
      }
      return new StoredSnapshot(
          disk,
          cluster,
          name,
          reader.header.first(),
          reader.header.second(),
          reader.position,
          reader.configuration);
    }
  }

  /**
   * Whether the snapshot replaces the log: the log entries up to its index belong to another
   * history.
   */
  static boolean replacesLog(Disk disk, StoredSnapshot snapshot, UUID cluster) throws IOException {
    try (SnapshotReader reader = open(disk, snapshot.name(), cluster)) {
      return reader.header.flags() == FileHeader.REPLACES_LOG;
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (chunkAt == chunk.length) {
      if (!nextData()) {
        return -1;
      }
    }
    int n = Math.min(length, chunk.length - chunkAt);
    System.arraycopy(chunk, chunkAt, into, offset, n);
    chunkAt += n;
    return n;
  }

  private SnapshotFormat.Chunk next() throws IOException {
    SnapshotFormat.Chunk next = format.read(file, name, position, sequence);
    position = next.end();
    sequence++;
    return next;
  }

  private boolean nextData() throws IOException {
    if (ended) {
      return false;
    }
    SnapshotFormat.Chunk next = next();
    int length = next.content().length;
    if (next.type() == SnapshotFormat.TYPE_END) {
      if (length != Long.BYTES
          || ByteBuffer.wrap(next.content()).getLong() != total
          || position != file.size()) {
        throw SnapshotFormat.damage(
            name, position, "its size differs from the size that is recorded in it");
      }
      ended = true;
      return false;
    }
    total += length;
    chunk = next.content();
    chunkAt = 0;
    return true;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
