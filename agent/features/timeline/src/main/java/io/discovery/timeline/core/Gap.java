package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A time of which the timeline has no record; ms since the epoch.
 *
 * @param hasAllEntries whether no log entry is missing, so that the catalog was the same at both
 *     ends
 */
public record Gap(long fromMillis, long toMillis, boolean hasAllEntries) {
  /** One in which the catalog may have changed. */
  public Gap(long fromMillis, long toMillis) {
    this(fromMillis, toMillis, false);
  }

  /** Sorts the gaps, the oldest first, and joins those that touch. */
  public static List<Gap> joined(List<Gap> unsorted) {
    List<Gap> gaps = new ArrayList<>(unsorted);
    gaps.sort(Comparator.comparingLong(Gap::fromMillis));
    List<Gap> joined = new ArrayList<>();
    for (Gap each : gaps) {
      if (joined.isEmpty() || joined.getLast().toMillis() < each.fromMillis()) {
        joined.add(each);
      } else {
        Gap last = joined.removeLast();
        joined.add(
            new Gap(
                last.fromMillis,
                Math.max(last.toMillis, each.toMillis),
                last.hasAllEntries && each.hasAllEntries));
      }
    }
    return joined;
  }
}
