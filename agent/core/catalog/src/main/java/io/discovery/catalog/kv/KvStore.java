package io.discovery.catalog.kv;

import io.discovery.catalog.values.SortedMaps;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Keys and values, ordered by key.
 *
 * @param held the keys that each session holds, by session id; derived from the entries
 * @param deletionFloor index of the last deletion of any key, which is the index of every absent
 *     key
 */
public record KvStore(
    PSortedMap<String, Versioned<KvEntry>> entries,
    PSortedMap<String, PSortedSet<String>> held,
    long deletionFloor) {
  public static final KvStore EMPTY = new KvStore(TreePMap.empty(), TreePMap.empty(), 0);

  /** The entry of the key. */
  public Optional<Versioned<KvEntry>> get(String key) {
    return Optional.ofNullable(find(key));
  }

  public @Nullable Versioned<KvEntry> find(String key) {
    return entries.get(key);
  }

  /**
   * The stored entry if it is equal, else the given one. A restored state so needs no memory for
   * the values that have not changed.
   */
  public KvEntry shared(KvEntry entry) {
    Versioned<KvEntry> stored = find(entry.key());
    return stored != null && stored.value().equals(entry) ? stored.value() : entry;
  }

  /** All entries whose keys begin with the prefix, in key order. */
  public List<Versioned<KvEntry>> below(String prefix) {
    List<Versioned<KvEntry>> found = new ArrayList<>();
    for (Map.Entry<String, Versioned<KvEntry>> entry : entries.tailMap(prefix).entrySet()) {
      if (!entry.getKey().startsWith(prefix)) {
        break;
      }
      found.add(entry.getValue());
    }
    return found;
  }

  /** The keys that the session holds. */
  public List<String> heldBy(String session) {
    return List.copyOf(held.getOrDefault(session, TreePSet.empty()));
  }

  public long indexOf(String key) {
    Versioned<KvEntry> entry = find(key);
    return entry == null ? deletionFloor : entry.modifyIndex();
  }

  public long indexOfPrefix(String prefix) {
    long index = deletionFloor;
    for (Versioned<KvEntry> entry : below(prefix)) {
      index = Math.max(index, entry.modifyIndex());
    }
    return index;
  }

  public KvStore plus(Versioned<KvEntry> entry) {
    String key = entry.value().key();
    String session = entry.value().session();
    PSortedMap<String, PSortedSet<String>> next =
        held.isEmpty() ? held : withoutHolder(held, find(key));
    if (!session.isEmpty()) {
      next = next.plus(session, next.getOrDefault(session, TreePSet.empty()).plus(key));
    }
    return new KvStore(entries.plus(key, entry), next, deletionFloor);
  }

  /** Stores entries that have the holders which their keys have now. */
  public KvStore withSameHolders(SortedMap<String, Versioned<KvEntry>> stored) {
    return new KvStore(SortedMaps.plusAll(entries, stored), held, deletionFloor);
  }

  public KvStore minus(List<String> keys, long at) {
    PSortedMap<String, Versioned<KvEntry>> left = entries;
    PSortedMap<String, PSortedSet<String>> stillHeld = held;
    for (String key : keys) {
      stillHeld = withoutHolder(stillHeld, left.get(key));
      left = left.minus(key);
    }
    return new KvStore(left, stillHeld, at);
  }

  /** Sets the deletion floor that a snapshot contains. */
  public KvStore withDeletionFloor(long floor) {
    return new KvStore(entries, held, floor);
  }

  private static PSortedMap<String, PSortedSet<String>> withoutHolder(
      PSortedMap<String, PSortedSet<String>> held, @Nullable Versioned<KvEntry> entry) {
    String session = entry == null ? "" : entry.value().session();
    if (entry == null || session.isEmpty()) {
      return held;
    }
    PSortedSet<String> left =
        held.getOrDefault(session, TreePSet.empty()).minus(entry.value().key());
    return left.isEmpty() ? held.minus(session) : held.plus(session, left);
  }

  /** Whether the store would be larger with this value for the key. */
  public boolean growsBy(String key, byte[] value) {
    Versioned<KvEntry> old = find(key);
    return old == null || value.length > old.value().value().length;
  }
}
