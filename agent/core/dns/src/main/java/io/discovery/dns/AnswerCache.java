package io.discovery.dns;

import io.discovery.dns.wire.Query;
import io.discovery.dns.wire.RecordType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encoded answers by question. Used by one thread.
 *
 * <p>Each question has two slots. A new entry takes the first slot and moves the previous entry to
 * the second one. So a lookup checks two slots, and eviction needs no list. Questions about names
 * that the catalog does not contain have a table of their own: clients can invent any number of
 * such names, and these must not evict other answers.
 */
final class AnswerCache {
  /** Pairs of slots, a power of two: some thousand services with A, AAAA and SRV each. */
  private static final int KNOWN_PAIRS = 4096;

  /** Unknown names are either few and asked for again and again, or many and asked for once. */
  private static final int UNKNOWN_PAIRS = 256;

  /** Memory of all encoded answers in bytes: some fifty answers for services of 1,000 instances. */
  static final int BUDGET = 4 << 20;

  /** Answers of types above this one are rare and go to the table of unknown names. */
  private static final int LAST_COMMON_TYPE = RecordType.SRV;

  private final Table known = new Table(KNOWN_PAIRS);
  private final Table unknown = new Table(UNKNOWN_PAIRS);
  private int used;

  /** The cached answer to the query's question if it is still valid, or null. */
  @Nullable EncodedAnswer find(Query query, RegistrySource source) {
    int hash = query.hash();
    Entry entry = known.find(query, hash);
    if (entry == null) {
      entry = unknown.find(query, hash);
    }
    return entry != null && entry.answer.holds(source) ? entry.answer : null;
  }

  /** Caches the answer to the query's question. */
  void put(Query query, EncodedAnswer answer) {
    byte[] name = Arrays.copyOf(query.foldedName(), query.nameLength());
    Entry entry = new Entry(name, query.type(), answer);
    if (used + entry.size() > BUDGET) {
      known.clear();
      unknown.clear();
      used = 0;
    }
    boolean common = query.type() <= LAST_COMMON_TYPE || query.type() == RecordType.ANY;
    Table table = common && answer.known() ? known : unknown;
    Table other = table == known ? unknown : known;
    int hash = query.hash();
    used += entry.size() - other.remove(query, hash) - table.put(query, hash, entry);
  }

  /** Approximate memory of all cached answers, in bytes. */
  int size() {
    return used;
  }

  int entries() {
    return known.entries() + unknown.entries();
  }

  private record Entry(byte[] name, int type, EncodedAnswer answer) {
    boolean answers(Query query) {
      return type == query.type()
          && name.length == query.nameLength()
          && Arrays.equals(name, 0, name.length, query.foldedName(), 0, name.length);
    }

    int size() {
      return name.length + answer.size();
    }
  }

  private static final class Table {
    private final @Nullable Entry[] slots;

    Table(int pairs) {
      slots = new @Nullable Entry[2 * pairs];
    }

    private int pair(int hash) {
      return hash & (slots.length - 2);
    }

    @Nullable Entry find(Query query, int hash) {
      int at = pair(hash);
      Entry first = slots[at];
      if (first != null && first.answers(query)) {
        return first;
      }
      Entry second = slots[at + 1];
      return second != null && second.answers(query) ? second : null;
    }

    /** Returns the size of the entries that were evicted. */
    int put(Query query, int hash, Entry entry) {
      int at = pair(hash);
      int evicted = remove(query, hash);
      Entry first = slots[at];
      Entry second = slots[at + 1];
      if (first != null) {
        evicted += second == null ? 0 : second.size();
        slots[at + 1] = first;
      }
      slots[at] = entry;
      return evicted;
    }

    int remove(Query query, int hash) {
      int evicted = 0;
      for (int at = pair(hash), last = at + 1; at <= last; at++) {
        Entry entry = slots[at];
        if (entry != null && entry.answers(query)) {
          evicted += entry.size();
          slots[at] = null;
        }
      }
      return evicted;
    }

    void clear() {
      Arrays.fill(slots, null);
    }

    int entries() {
      int count = 0;
      for (Entry entry : slots) {
        count += entry == null ? 0 : 1;
      }
      return count;
    }
  }
}
