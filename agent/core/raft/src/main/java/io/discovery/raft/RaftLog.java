package io.discovery.raft;

import io.discovery.invariant.Invariant;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.RestoredState;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of the log that is held in memory: the entries after a base index. The base may be
 * before or after the newest snapshot on disk.
 */
final class RaftLog {
  /** Term of an index that the log does not hold. */
  static final long UNKNOWN_TERM = -1;

  /** Memory of an entry besides its payload, roughly, bytes. */
  static final int ENTRY_OVERHEAD_BYTES = 64;

  private final List<Entry> entries = new ArrayList<>();
  private long baseIndex;
  private long baseTerm;
  private long bytes;

  RaftLog(RestoredState restored) {
    baseIndex = restored.snapshotIndex();
    baseTerm = restored.snapshotTerm();
    append(restored.entries());
  }

  /** Index before the first entry held; only the term of that entry is known. */
  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + entries.size();
  }

  long lastTerm() {
    return entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  /** Term of the entry, or {@link #UNKNOWN_TERM}. */
  long term(long index) {
    if (index == baseIndex) {
      return baseTerm;
    }
    return index < baseIndex || index > lastIndex() ? UNKNOWN_TERM : entry(index).term();
  }

  Entry entry(long index) {
    return entries.get((int) (index - baseIndex - 1));
  }

  void append(List<Entry> more) {
    for (Entry entry : more) {
      Invariant.check(entry.index() == lastIndex() + 1, "a log has no gap");
      Invariant.check(entry.term() >= lastTerm(), "terms in a log never decrease");
      entries.add(entry);
      bytes += cost(entry);
    }
  }

  /** Removes everything after the index. */
  void truncateAfter(long index) {
    Invariant.check(index >= baseIndex, "applied entries are not truncated");
    while (lastIndex() > index) {
      bytes -= cost(entries.removeLast());
    }
  }

  /** Entries from the index on: at least one if there is one, otherwise within both bounds. */
  List<Entry> from(long index, int maxEntries, long maxBytes) {
    List<Entry> found = new ArrayList<>();
    long size = 0;
    for (long i = index; i <= lastIndex() && found.size() < maxEntries; i++) {
      Entry entry = entry(i);
      size += cost(entry);
      if (!found.isEmpty() && size > maxBytes) {
        break;
      }
      found.add(entry);
    }
    return found;
  }

  /** Whether the entries from the index on reach one of the bounds of {@link #from}. */
  boolean fills(long index, int maxEntries, long maxBytes) {
    if (lastIndex() - index >= maxEntries - 1) {
      return true;
    }
    long size = 0;
    for (long i = index; i <= lastIndex() && size <= maxBytes; i++) {
      size += cost(entry(i));
    }
    return size > maxBytes;
  }

  static long cost(Entry entry) {
    return (long) ENTRY_OVERHEAD_BYTES + entry.payload().length;
  }

  /**
   * The last index, up to the given one, whose entry is of that term or an earlier one. This skips
   * all entries of a term in one step (paper §5.3, end; etcd's {@code findConflictByTerm}).
   */
  long lastNotAfter(long index, long term) {
    long at = Math.min(index, lastIndex());
    while (at > baseIndex && term(at) > term) {
      at--;
    }
    return at;
  }

  /** Drops the entries up to the index, which a snapshot contains. */
  void dropUpTo(long index) {
    if (index > baseIndex) {
      drop((int) (index - baseIndex));
    }
  }

  /** Drops all entries: a snapshot up to the index replaces them. */
  void reset(long index, long term) {
    entries.clear();
    bytes = 0;
    baseIndex = index;
    baseTerm = term;
  }

  private void drop(int count) {
    Entry last = entries.get(count - 1);
    baseIndex = last.index();
    baseTerm = last.term();
    List<Entry> dropped = entries.subList(0, count);
    dropped.forEach(entry -> bytes -= cost(entry));
    dropped.clear();
  }

  /**
   * Drops applied entries except the newest. Acts only once the log is a quarter larger than the
   * bounds, because each removal moves the remaining entries.
   *
   * @param keepEntries entries to keep
   * @param keepBytes most bytes that the kept entries may take
   */
  void compact(long applied, long keepEntries, long keepBytes) {
    if (entries.size() <= quarterMore(keepEntries) && bytes <= quarterMore(keepBytes)) {
      return;
    }
    int applicable = (int) Math.min(entries.size(), applied - baseIndex);
    int drop = 0;
    long left = bytes;
    while (drop < applicable && (entries.size() - drop > keepEntries || left > keepBytes)) {
      left -= cost(entries.get(drop));
      drop++;
    }
    if (drop > 0 && drop >= (entries.size() - drop) / 4) {
      drop(drop);
    }
  }

  private static long quarterMore(long bound) {
    return bound + bound / 4;
  }
}
