package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A time for which events may be missing; ms since the epoch. */
public record Gap(long fromMillis, long toMillis) {
  /** Sorts the gaps, the oldest first, and joins those that touch. */
  public static List<Gap> joined(List<Gap> unsorted) {
    List<Gap> gaps = new ArrayList<>(unsorted);
    gaps.sort(Comparator.comparingLong(Gap::fromMillis));
    List<Gap> joined = new ArrayList<>();
    for (Gap each : gaps) {
      if (joined.isEmpty() || joined.getLast().toMillis() < each.fromMillis()) {
        joined.add(each);
      } else if (joined.getLast().toMillis() < each.toMillis()) {
        joined.add(new Gap(joined.removeLast().fromMillis(), each.toMillis()));
      }
    }
    return joined;
  }
}
