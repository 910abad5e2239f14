package io.discovery.raft.log;

import io.discovery.raft.persistent.Entry;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * The segment that is written to. Zeros are written ahead of the records. So most syncs find the
 * length and the blocks of the file unchanged, and need not write the journal of the file system.
 */
final class Segment {
  private static final int STAGING_BYTES = 64 << 10;
  private static final byte[] ZEROS = new byte[4 << 10];

  private final Disk.Handle file;
  private final String name;
  private final long first;
  private final RecordFormat format = new RecordFormat();
  private final ByteBuffer staging;
  private final int aheadBytes;

  /** Position of the next record. */
  private long end;

  /** Length of the file; it contains zeros from {@link #end} on. */
  private long allocated;

  Segment(Disk.Handle file, String name, long end, long allocated, int aheadBytes) {
    this(file, name, end, allocated, aheadBytes, ByteBuffer.allocateDirect(STAGING_BYTES));
  }

  private Segment(
      Disk.Handle file, String name, long end, long allocated, int aheadBytes, ByteBuffer staging) {
    this.file = file;
    this.name = name;
    this.first = FileNames.firstIndex(name);
    this.end = end;
    this.allocated = allocated;
    this.aheadBytes = aheadBytes;
    this.staging = staging;
  }

  /**
   * Creates an empty segment atomically, and leaves it open.
   *
   * @param termBefore term of the entry before its first one
   */
  static Disk.Handle create(Disk disk, UUID cluster, long first, long termBefore)
      throws IOException {
    return AtomicFile.create(disk, FileNames.segment(first), header(cluster, first, termBefore));
  }

  /** The content of an empty segment. */
  static ByteBuffer header(UUID cluster, long first, long termBefore) {
    ByteBuffer header = ByteBuffer.allocate(FileHeader.BYTES);
    new FileHeader(FileHeader.SEGMENT, cluster, first, termBefore).write(header);
    return header.flip();
  }

  /** Creates the segment that follows this one. */
  Segment next(Disk disk, UUID cluster, long firstIndex, long termBefore) throws IOException {
    return empty(create(disk, cluster, firstIndex, termBefore), firstIndex);
  }

  /** A segment that was just created. */
  Segment empty(Disk.Handle made, long firstIndex) {
    return new Segment(
        made,
        FileNames.segment(firstIndex),
        FileHeader.BYTES,
        FileHeader.BYTES,
        aheadBytes,
        staging);
  }

  /** Opens a closed segment, to continue writing to it. */
  Segment reopen(Disk disk, String closed) throws IOException {
    Disk.Handle handle = disk.open(closed);
    long size = handle.size();
    return new Segment(handle, closed, size, size, aheadBytes, staging);
  }

  /** Durably removes the entry and all after it. Returns the term of the entry before it. */
  long truncateFrom(long index) throws IOException {
    SegmentReader.Before before = new SegmentReader(file, name).before(index);
    truncateTo(before.end());
    return before.term();
  }

  /** Term of one of its entries, or of the entry before its first. */
  long term(long index) throws IOException {
    return new SegmentReader(file, name).before(index + 1).term();
  }

  /** Index of its first entry. */
  long first() {
    return first;
  }

  String name() {
    return name;
  }

  long end() {
    return end;
  }

  /**
   * Writes the entries; they are durable after {@link #sync}. When it throws {@link StorageFull}
   * the caller must call {@link #truncateTo}.
   *
   * @param durable last index known to be durable
   */
  void append(List<Entry> entries, long durable) throws IOException {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += RecordFormat.bytes(entry);
    }
    writeAhead(bytes);
    staging.clear();
    long at = end;
    for (Entry entry : entries) {
      at = stage(format.header(entry, durable, first, end), at);
      at = stage(entry.payload(), at);
      end += RecordFormat.bytes(entry);
    }
    flush(at);
    allocated = Math.max(allocated, end);
  }

  /** Writes zeros ahead. Not needed for larger writes, which extend the file by enough. */
  private void writeAhead(long bytes) throws IOException {
    if (end + bytes <= allocated || bytes > aheadBytes) {
      return;
    }
    long until = end + bytes + aheadBytes;
    while (allocated < until) {
      staging.clear();
      staging.limit((int) Math.min(staging.capacity(), until - allocated));
      while (staging.hasRemaining()) {
        staging.put(ZEROS, 0, Math.min(ZEROS.length, staging.remaining()));
      }
      staging.flip();
      long length = staging.remaining();
      file.write(staging, allocated);
      allocated += length;
    }
  }

  /**
   * Copies bytes to the staging buffer, and writes it when it is full. Returns the position of the
   * staged bytes.
   */
  private long stage(byte[] bytes, long at) throws IOException {
    long start = at;
    int offset = 0;
    while (offset < bytes.length) {
      if (!staging.hasRemaining()) {
        start = flush(start);
      }
      int n = Math.min(staging.remaining(), bytes.length - offset);
      staging.put(bytes, offset, n);
      offset += n;
    }
    return start;
  }

  private long flush(long at) throws IOException {
    staging.flip();
    long next = at + staging.remaining();
    file.write(staging, at);
    staging.clear();
    return next;
  }

  void sync() throws IOException {
    file.sync();
  }

  /** Durably removes everything after the position, which also frees its disk space. */
  void truncateTo(long position) throws IOException {
    file.truncate(position);
    file.sync();
    end = position;
    allocated = position;
  }

  /** Ends the segment: truncates the file after its last record. */
  void seal() throws IOException {
    truncateTo(end);
  }

  void close() throws IOException {
    file.close();
  }
}
