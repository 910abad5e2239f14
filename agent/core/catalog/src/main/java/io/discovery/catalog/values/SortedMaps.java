package io.discovery.catalog.values;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Immutable copies of maps in key order, so that equal maps have equal encodings. */
public final class SortedMaps {
  /** A path in a tree of a hundred thousand entries has about this many nodes. */
  private static final int REBUILD_SHARE = 16;

  private SortedMaps() {}

  /** Adds the entries. For many of them, a new tree is faster than a new path for each. */
  public static <V> PSortedMap<String, V> plusAll(
      PSortedMap<String, V> map, SortedMap<String, V> more) {
    if (more.size() <= map.size() / REBUILD_SHARE) {
      return map.plusAll(more);
    }
    TreeMap<String, V> all = new TreeMap<>(map);
    all.putAll(more);
    return TreePMap.fromSortedMap(all);
  }

  public static <V> SortedMap<String, V> copy(Map<String, V> map) {
    if (map.isEmpty()) {
      return Collections.emptySortedMap();
    }
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }
}
