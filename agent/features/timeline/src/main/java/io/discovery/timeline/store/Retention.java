package io.discovery.timeline.store;

import io.discovery.timeline.core.Batches;
import io.discovery.timeline.core.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which files are deleted or summarised. Space is taken from the hour that has the most, so
 * a burst cannot push out quieter hours.
 *
 * @param keepMillis for how long events are kept
 */
record Retention(long keepMillis, long maxBytes) {
  /** Bounds the heap: two files for each hour of a year. */
  private static final int MAX_FILES = 18_000;

  boolean isExceeded(List<Segment> all) {
    return all.size() > MAX_FILES || Segment.diskBytes(all) > maxBytes;
  }

  /**
   * Whether the first segment has expired. While there is room, the later ones must also cover the
   * whole time: otherwise a clock that is briefly a year ahead would delete everything.
   */
  boolean hasFirstExpired(List<Segment> all, long now) {
    if (all.size() < 2 || all.getFirst().extent().latest() >= now - keepMillis) {
      return false;
    }
    long covered = 0;
    for (Segment each : all.subList(1, all.size())) {
      covered += Math.clamp(each.span().durationMillis(), 0, 2 * Batches.HOUR_MILLIS);
    }
    return covered >= keepMillis || isExceeded(all);
  }

  /**
   * One segment, or two consecutive ones, to summarise into half their size; none if all are small.
   */
  static List<Segment> toHalve(List<Segment> all) {
    Map<Long, List<Segment>> hours = new TreeMap<>();
    for (Segment each : all) {
      hours
          .computeIfAbsent(
              each.span().from().millis() / Batches.HOUR_MILLIS, _ -> new ArrayList<>())
          .add(each);
    }
    return hours.values().stream()
        .sorted(Comparator.comparingLong(Segment::diskBytes).reversed())
        .map(Retention::busiest)
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static List<Segment> busiest(List<Segment> hour) {
    List<Segment> pair = List.of();
    long shortest = Long.MAX_VALUE;
    for (int i = 1; i < hour.size(); i++) {
      Span first = hour.get(i - 1).span();
      Span second = hour.get(i).span();
      long duration = first.durationMillis() + second.durationMillis();
      if (first.isContinuedBy(second) && duration < shortest) {
        pair = hour.subList(i - 1, i + 1);
        shortest = duration;
      }
    }
    Segment largest = Collections.max(hour, Comparator.comparingInt(Segment::bytes));
    return pair.isEmpty() && largest.bytes() > 2 * Segment.PAGE_BYTES ? List.of(largest) : pair;
  }
}
