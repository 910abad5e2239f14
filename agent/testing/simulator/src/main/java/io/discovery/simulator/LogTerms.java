package io.discovery.simulator;

import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/**
 * The terms of a log's entries. They describe the whole log, because index and term identify an
 * entry.
 */
final class LogTerms {
  /** The term of an index without an entry. */
  static final long NONE = -1;

  private static final int INITIAL_CAPACITY = 512;

  private final LongUnaryOperator committed;
  private long[] terms = new long[INITIAL_CAPACITY];
  private long base;
  private long last;

  /**
   * @param committed returns the term of an entry that is in a snapshot
   */
  LogTerms(LongUnaryOperator committed) {
    this.committed = committed;
  }

  long last() {
    return last;
  }

  /** The term of the entry, or {@link #NONE}. */
  long term(long index) {
    if (index > last) {
      return NONE;
    }
    return index < base ? committed.applyAsLong(index) : terms[(int) index];
  }

  /** The log consists only of a snapshot up to this index. */
  void restart(long index, long term) {
    base = index;
    last = index - 1;
    add(index, term);
  }

  /** Appends an entry. */
  void add(long index, long term) {
    if (index >= terms.length) {
      terms = Arrays.copyOf(terms, 2 * (int) index);
    }
    terms[(int) index] = term;
    last = index;
  }

  /** Removes all entries after the index. */
  void cutAfter(long index) {
    last = Math.min(last, index);
  }

  /** Becomes a copy of another log. */
  void copy(LogTerms other) {
    if (terms.length < other.terms.length) {
      terms = new long[other.terms.length];
    }
    System.arraycopy(other.terms, 0, terms, 0, (int) other.last + 1);
    base = other.base;
    last = other.last;
  }
}
