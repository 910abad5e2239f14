package io.discovery.raft.log;

import io.discovery.raft.RaftCore;
import io.discovery.raft.persistent.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads records of one segment, and detects damaged ones. */
final class SegmentReader {
  /**
   * A valid record.
   *
   * @param durable last index known to be durable when it was written
   * @param end position after it
   */
  record Found(Entry entry, long durable, long end) {}

  private static final int WINDOW_BYTES = 128 << 10;
  private static final int ZEROS_BYTES = 8 << 10;

  private final Disk.Handle file;
  private final String name;
  private final long segment;
  private final long size;
  private final RecordFormat format = new RecordFormat();
  private final byte[] header = new byte[RecordFormat.HEADER_BYTES];
  private final ByteBuffer window;
  private long windowAt;

  SegmentReader(Disk.Handle file, String name) throws IOException {
    this.file = file;
    this.name = name;
    this.segment = FileNames.firstIndex(name);
    this.size = file.size();
    this.window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, Math.max(size, 1))).limit(0);
  }

  long size() {
    return size;
  }

  /** The record at the position; null if there is none or it is damaged. */
  @Nullable Found at(long position) throws IOException {
    if (!load(position, RecordFormat.HEADER_BYTES)) {
      return null;
    }
    window.get((int) (position - windowAt), header);
    ByteBuffer h = ByteBuffer.wrap(header);
    int length = h.getInt(RecordFormat.LENGTH_AT);
    long end = position + RecordFormat.HEADER_BYTES + length;
    if (length < 0 || length > RaftCore.MAX_PAYLOAD_BYTES || end > size) {
      return null;
    }
    byte[] payload = new byte[length];
    payload(position + RecordFormat.HEADER_BYTES, payload);
    if (h.getInt(RecordFormat.CRC_AT) != format.crc(header, payload, segment, position)) {
      return null;
    }
    Entry entry =
        new Entry(
            kind(h.getInt(RecordFormat.TYPE_AT), position),
            h.getLong(RecordFormat.TERM_AT),
            h.getLong(RecordFormat.INDEX_AT),
            payload);
    return new Found(entry, h.getLong(RecordFormat.DURABLE_AT), end);
  }

  private Entry.Kind kind(int type, long position) throws LogCorruption {
    return switch (type) {
      case RecordFormat.TYPE_COMMAND -> Entry.Kind.COMMAND;
      case RecordFormat.TYPE_TERM_START -> Entry.Kind.TERM_START;
      case RecordFormat.TYPE_CONFIGURATION -> Entry.Kind.CONFIGURATION;
      default ->
          throw new LogCorruption(
              name,
              position,
              "an intact record has the unknown type " + type,
              "The file was written by a newer version of discovery.",
              "Start that version.");
    };
  }

  /**
   * The end of the entries before an index.
   *
   * @param term of the last of them, which may be in the segment before this one
   * @param end position after it
   */
  record Before(long term, long end) {}

  /**
   * Finds the position of an entry, or of the next entry to be written.
   *
   * @throws LogCorruption if an entry before it cannot be read
   */
  Before before(long index) throws IOException {
    long term = FileHeader.read(file, name, FileHeader.SEGMENT).second();
    long position = FileHeader.BYTES;
    for (long next = segment; next < index; next++) {
      Found found = at(position);
      if (found == null || found.entry().index() != next) {
        throw new LogCorruption(
            name,
            position,
            "the record of index " + next + " is damaged",
            "It was changed after it had been written.",
            LogCorruption.RESTORE);
      }
      term = found.entry().term();
      position = found.end();
    }
    return new Before(term, position);
  }

  /** Whether there are only zeros from the position on. */
  boolean onlyZerosFrom(long position) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocate(ZEROS_BYTES);
    for (long at = position; at < size; at += ZEROS_BYTES) {
      int length = (int) Math.min(ZEROS_BYTES, size - at);
      if (!load(at, length)) {
        return true;
      }
      int from = (int) (at - windowAt);
      // Compares blocks, because comparing single bytes would take most of the time of a start.
      if (!window.slice(from, length).equals(zeros.limit(length))) {
        return false;
      }
    }
    return true;
  }

  /**
   * The highest durable index in any valid record after a damaged one, at any position; -1 if there
   * are none.
   *
   * @param missing index of the damaged record: the records after it have higher ones
   */
  long durableAfter(long bad, long missing) throws IOException {
    long highest = -1;
    long at = bad + 1;
    while (at + RecordFormat.HEADER_BYTES <= size) {
      Found found = mayBegin(at, missing) ? at(at) : null;
      if (found == null) {
        at++;
      } else {
        highest = Math.max(highest, found.durable());
        at = found.end();
      }
    }
    return highest;
  }

  /**
   * Whether a record may begin at the position. A cheap test, because the search tries every byte.
   */
  private boolean mayBegin(long position, long missing) throws IOException {
    if (!load(position, RecordFormat.HEADER_BYTES)) {
      return false;
    }
    int at = (int) (position - windowAt);
    int length = window.getInt(at + RecordFormat.LENGTH_AT);
    long index = window.getLong(at + RecordFormat.INDEX_AT);
    long durable = window.getLong(at + RecordFormat.DURABLE_AT);
    return length >= 0
        && position + RecordFormat.HEADER_BYTES + length <= size
        && index > missing
        && durable >= 0
        && durable < index;
  }

  /** Loads the bytes into the window. Returns whether the file has them. */
  private boolean load(long position, int length) throws IOException {
    if (position + length > size) {
      return false;
    }
    if (position < windowAt || position + length > windowAt + window.limit()) {
      window.clear();
      ExactReads.fill(file, position, window);
      window.flip();
      windowAt = position;
    }
    return length <= window.limit();
  }

  private void payload(long position, byte[] into) throws IOException {
    long offset = position - windowAt;
    if (offset + into.length <= window.limit()) {
      window.get((int) offset, into);
    } else if (into.length <= window.capacity() && load(position, into.length)) {
      window.get((int) (position - windowAt), into);
    } else {
      ExactReads.fill(file, position, ByteBuffer.wrap(into));
    }
  }
}
