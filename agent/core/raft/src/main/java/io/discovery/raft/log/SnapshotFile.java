package io.discovery.raft.log;

import io.discovery.raft.persistent.Configuration;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A snapshot that is being written, of this server's state or received from a leader. It has a
 * temporary name until it is complete. Confined to the thread that uses its {@link LogStore}.
 */
public final class SnapshotFile extends OutputStream {
  /** The source of the snapshot; one of each may be written at a time. */
  enum Source {
    OWN(""),
    LEADER(".in");

    private final String mark;

    Source(String mark) {
      this.mark = mark;
    }
  }

  /**
   * Bytes between two syncs. They keep the last sync short, so that entries do not wait long for
   * it.
   */
  private static final long SYNC_BYTES = 4L << 20;

  private final Disk disk;
  private final UUID cluster;
  private final String name;
  private final String unfinished;
  private final long index;
  private final long term;
  private final Configuration configuration;
  private final Disk.Handle file;
  private final SnapshotFormat format = new SnapshotFormat();
  private final byte[] chunk = new byte[SnapshotFormat.MAX_CHUNK_BYTES];
  private int filled;
  private long position = FileHeader.BYTES;
  private long synced;
  private long total;
  private int sequence;
  private boolean complete;

  private SnapshotFile(
      Disk disk, UUID cluster, long index, long term, Configuration configuration, Source source)
      throws IOException {
    this.disk = disk;
    this.cluster = cluster;
    this.name = FileNames.snapshot(term, index);
    this.unfinished = name + source.mark + AtomicFile.UNFINISHED;
    this.index = index;
    this.term = term;
    this.configuration = configuration;
    this.file = disk.create(unfinished);
  }

  static SnapshotFile create(
      Disk disk, UUID cluster, long index, long term, Configuration configuration, Source source)
      throws IOException {
    SnapshotFile created = new SnapshotFile(disk, cluster, index, term, configuration, source);
    try {
      created.writeHeader(0);
      byte[] members = configuration.encode();
      created.writeChunk(SnapshotFormat.TYPE_CONFIGURATION, members, members.length);
    } catch (IOException e) {
      created.abandon();
      throw e;
    }
    return created;
  }

  private void writeHeader(int flags) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(FileHeader.BYTES);
    new FileHeader(FileHeader.SNAPSHOT, cluster, index, term, flags).write(header);
    file.write(header.flip(), 0);
  }

  String name() {
    return name;
  }

  /** Index of the last entry that it contains. */
  public long index() {
    return index;
  }

  /** Term of that entry. */
  public long term() {
    return term;
  }

  /** Bytes of content written so far. */
  public long written() {
    return total + filled;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] from, int offset, int length) throws IOException {
    int at = offset;
    while (at < offset + length) {
      if (filled == chunk.length) {
        writeData();
      }
      int n = Math.min(chunk.length - filled, offset + length - at);
      System.arraycopy(from, at, chunk, filled, n);
      filled += n;
      at += n;
    }
  }

  private void writeData() throws IOException {
    writeChunk(SnapshotFormat.TYPE_DATA, chunk, filled);
    total += filled;
    filled = 0;
    if (position - synced >= SYNC_BYTES) {
      file.sync();
      synced = position;
    }
  }

  private void writeChunk(int type, byte[] content, int length) throws IOException {
    ByteBuffer b = format.chunk(type, sequence, content, length);
    int chunkBytes = b.remaining();
    file.write(b, position);
    position += chunkBytes;
    sequence++;
  }

  /**
   * Ends the content, which is durable when this returns. The file keeps its temporary name. The
   * returned snapshot is valid until {@link #finish}.
   */
  StoredSnapshot complete() throws IOException {
    if (filled > 0) {
      writeData();
    }
    byte[] end = ByteBuffer.allocate(Long.BYTES).putLong(total).array();
    writeChunk(SnapshotFormat.TYPE_END, end, end.length);
    file.sync();
    complete = true;
    return new StoredSnapshot(disk, cluster, unfinished, index, term, position, configuration);
  }

  /** Marks durably that it replaces the log. */
  void markReplacesLog() throws IOException {
    writeHeader(FileHeader.REPLACES_LOG);
    file.sync();
  }

  /**
   * Renames it to its final name, durably. Returns its size.
   *
   * @throws StorageFull if it could not be renamed
   */
  long finish() throws IOException {
    if (!complete) {
      throw new IllegalStateException(
          "internal error: a snapshot must be complete before it is renamed");
    }
    disk.rename(unfinished, name);
    disk.syncNames();
    file.close();
    return position;
  }

  /** Deletes the file. */
  public void abandon() throws IOException {
    file.close();
    disk.delete(unfinished);
  }
}
