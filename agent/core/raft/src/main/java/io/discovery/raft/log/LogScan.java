package io.discovery.raft.log;

import io.discovery.raft.persistent.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Reads the segments of a log in order, and distinguishes a torn tail from damage. */
final class LogScan {
  private static final int COPY_BYTES = 64 << 10;

  private final Disk disk;
  private final UUID cluster;
  private final long base;
  private final long baseTerm;
  private final List<Entry> entries;

  /** Highest index known to be durable. */
  private long durable;

  private long lastIndex = -1;
  private long lastTerm;

  /** Start of the records that the last write contained. */
  private long lastWriteAt = FileHeader.BYTES;

  private long lastWriteDurable = -1;

  /**
   * @param marked index that the durable mark contains
   * @param base last index of the snapshot: only entries after it are collected
   * @param baseTerm its term
   */
  LogScan(Disk disk, UUID cluster, long marked, long base, long baseTerm, List<Entry> entries) {
    this.disk = disk;
    this.cluster = cluster;
    this.durable = marked;
    this.base = base;
    this.baseTerm = baseTerm;
    this.entries = entries;
  }

  /**
   * The open last segment.
   *
   * @param end position after the last valid record
   * @param size of the file as it was found
   * @param torn whether the data after the end is to be cut
   * @param unsyncedFrom position from which on the records may be in memory only
   */
  record Tail(
      Disk.Handle file,
      String name,
      long end,
      long size,
      boolean torn,
      long unsyncedFrom,
      long lastIndex,
      long lastTerm) {

    /** Length of the file after the repair. */
    long repairedSize() {
      return torn ? end : size;
    }

    /**
     * Cuts a torn tail, and rewrites the records that no known sync covers: after a failed sync
     * they could still be read, but from memory only.
     */
    void makeDurable() throws IOException {
      if (torn) {
        file.truncate(end);
      }
      for (long at = unsyncedFrom; at < end; at += COPY_BYTES) {
        int length = (int) Math.min(COPY_BYTES, end - at);
        file.write(ByteBuffer.wrap(ExactReads.exactly(file, at, length)), at);
      }
      // Always needed: the removal of a suffix may be in memory only, too.
      file.sync();
    }
  }

  /** The tail of a new log after a snapshot. */
  static Tail empty(Disk.Handle file, long after, long term) {
    long end = FileHeader.BYTES;
    return new Tail(file, FileNames.segment(after + 1), end, end, false, end, after, term);
  }

  /**
   * Reads a segment that is followed by another one, so every byte of it is known to be durable.
   */
  void closed(String name, String next) throws IOException {
    try (Disk.Handle file = disk.open(name)) {
      SegmentReader reader = open(file, name);
      long end = read(reader, name);
      if (end < reader.size()) {
        throw damage(name, end, "the record of index " + (lastIndex + 1) + " is damaged");
      }
      if (lastIndex + 1 != FileNames.firstIndex(next)) {
        throw damage(
            name,
            end,
            "the file ends with index " + lastIndex + ", but the next segment is " + next);
      }
    }
  }

  Tail last(String name) throws IOException {
    Disk.Handle file = disk.open(name);
    try {
      SegmentReader reader = open(file, name);
      long end = read(reader, name);
      long missing = lastIndex + 1;
      boolean torn = !reader.onlyZerosFrom(end);
      if (torn && Math.max(durable, reader.durableAfter(end, missing)) >= missing) {
        throw damage(
            name,
            end,
            "the record of index " + missing + " is damaged, although it had been synced");
      }
      return new Tail(
          file,
          name,
          end,
          reader.size(),
          torn,
          durable >= lastIndex ? end : lastWriteAt,
          lastIndex,
          lastTerm);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  private SegmentReader open(Disk.Handle file, String name) throws IOException {
    FileHeader header = FileHeader.read(file, name, FileHeader.SEGMENT, cluster);
    if (header.first() != FileNames.firstIndex(name)) {
      throw damage(
          name,
          0,
          "the file name does not match the header, whose first index is " + header.first());
    }
    if (lastIndex < 0) {
      lastIndex = header.first() - 1;
      lastTerm = header.second();
      checkBase(name, 0);
    }
    if (header.second() != lastTerm) {
      throw damage(
          name,
          0,
          "the header says that the preceding entry has term %d, but that entry has term %d"
              .formatted(header.second(), lastTerm));
    }
    lastWriteAt = FileHeader.BYTES;
    lastWriteDurable = -1;
    return new SegmentReader(file, name);
  }

  /** Reads the valid records, and returns the position after the last one. */
  private long read(SegmentReader reader, String name) throws IOException {
    long position = FileHeader.BYTES;
    SegmentReader.Found found = reader.at(position);
    while (found != null) {
      Entry entry = found.entry();
      if (entry.index() != lastIndex + 1 || entry.term() < lastTerm) {
        throw damage(
            name,
            position,
            "entries are out of sequence: entry %d (term %d) comes directly after entry %d (term %d)"
                .formatted(entry.index(), entry.term(), lastIndex, lastTerm));
      }
      if (found.durable() != lastWriteDurable) {
        lastWriteDurable = found.durable();
        lastWriteAt = position;
      }
      durable = Math.max(durable, found.durable());
      lastIndex = entry.index();
      lastTerm = entry.term();
      checkBase(name, position);
      if (lastIndex > base) {
        entries.add(entry);
      }
      position = found.end();
      found = reader.at(position);
    }
    return position;
  }

  /** Checks that log and snapshot belong to the same history. */
  private void checkBase(String name, long position) throws LogCorruption {
    if (lastIndex == base && lastTerm != baseTerm) {
      throw damage(
          name,
          position,
          "entry %d has term %d in the log, but term %d in the snapshot"
              .formatted(base, lastTerm, baseTerm));
    }
  }

  private static LogCorruption damage(String name, long offset, String what) {
    return new LogCorruption(
        name,
        offset,
        what,
        "Acknowledged entries were changed or lost after they had been written.",
        LogCorruption.RESTORE);
  }
}
