package io.discovery.catalog;

import io.discovery.invariant.Invariant;
import java.util.Iterator;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the differences between two versions of a map. An unchanged value is the same object in
 * both versions. So both maps are iterated in parallel, and values are compared only by identity.
 */
public final class MapDiff {
  private MapDiff() {}

  /** Receives each entry that differs. */
  @FunctionalInterface
  public interface Visitor<V> {
    /**
     * An entry differs.
     *
     * @param before null if the entry was added
     * @param after null if the entry was removed
     */
    void differs(String key, @Nullable V before, @Nullable V after);
  }

  /** Compares two maps in the natural order of their keys. */
  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same object
  public static <V> void between(
      SortedMap<String, V> before, SortedMap<String, V> after, Visitor<V> visitor) {
    if (before == after) {
      return;
    }
    Iterator<Map.Entry<String, V>> olds = before.entrySet().iterator();
    Iterator<Map.Entry<String, V>> newEntries = after.entrySet().iterator();
    Map.Entry<String, V> was = next(olds);
    Map.Entry<String, V> now = next(newEntries);
    while (was != null || now != null) {
      int order = order(was, now);
      V old = was == null || order > 0 ? null : was.getValue();
      V found = now == null || order < 0 ? null : now.getValue();
      if (old != found) {
        Map.Entry<String, V> entry =
            Invariant.present(order <= 0 ? was : now, "entry that differs");
        visitor.differs(entry.getKey(), old, found);
      }
      was = order <= 0 ? next(olds) : was;
      now = order >= 0 ? next(newEntries) : now;
    }
  }

  private static <V> Map.@Nullable Entry<String, V> next(Iterator<Map.Entry<String, V>> rest) {
    return rest.hasNext() ? rest.next() : null;
  }

  /**
   * Compares the keys of the next entries: negative if the older map's comes first. If one map has
   * no entry left, the other map's entry comes first.
   */
  private static <V> int order(
      Map.@Nullable Entry<String, V> was, Map.@Nullable Entry<String, V> now) {
    if (was == null || now == null) {
      return was == null ? 1 : -1;
    }
    return was.getKey().compareTo(now.getKey());
  }
}
