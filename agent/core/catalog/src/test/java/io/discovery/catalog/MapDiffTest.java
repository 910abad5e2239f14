package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The differences between two versions of a map. */
class MapDiffTest {
  private static final SortedMap<String, List<Integer>> NOTHING = new TreeMap<>();

  private static List<String> between(
      SortedMap<String, List<Integer>> before, SortedMap<String, List<Integer>> now) {
    List<String> found = new ArrayList<>();
    MapDiff.between(before, now, (key, was, is) -> found.add(key + " " + was + " " + is));
    return found;
  }

  private static SortedMap<String, List<Integer>> map(Object... keysAndValues) {
    SortedMap<String, List<Integer>> map = new TreeMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      List<Integer> value = new ArrayList<>();
      value.add((Integer) keysAndValues[i + 1]);
      map.put((String) keysAndValues[i], value);
    }
    return map;
  }

  @Test
  void addedRemovedAndChangedEntriesAreReportedOnceAndInOrder() {
    SortedMap<String, List<Integer>> before = map("b", 1, "d", 2, "f", 3, "h", 4, "j", 5);
    SortedMap<String, List<Integer>> now = new TreeMap<>(before);
    now.putAll(map("a", 6, "d", 7, "e", 8, "z", 9));
    now.keySet().removeAll(List.of("f", "j"));
    assertEquals(
        List.of("a null [6]", "d [2] [7]", "e null [8]", "f [3] null", "j [5] null", "z null [9]"),
        between(before, now));
    assertEquals(List.of(), between(now, new TreeMap<>(now)));
    assertEquals(5, between(before, NOTHING).size());
    assertEquals(5, between(NOTHING, before).size());
  }

  /** Values are compared by identity. */
  @Test
  void anEqualValueThatIsAnotherObjectIsReported() {
    assertEquals(List.of("a [1] [1]"), between(map("a", 1), map("a", 1)));
    SortedMap<String, List<Integer>> one = map("a", 1);
    assertEquals(List.of(), between(one, new TreeMap<>(Map.copyOf(one))));
  }
}
