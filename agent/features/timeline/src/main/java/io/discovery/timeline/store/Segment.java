package io.discovery.timeline.store;

import io.discovery.timeline.core.Batches;
import io.discovery.timeline.core.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * One file of the timeline.
 *
 * @param number its name; a later file has a higher one
 * @param compact whether it is a single block, so that its first header describes all of it
 */
record Segment(long number, BlockFormat.Extent extent, boolean compact) {
  /** The unit in which file systems allocate space, bytes. */
  static final int PAGE_BYTES = 4_096;

  Span span() {
    return extent.span();
  }

  int bytes() {
    return extent.bytes();
  }

  /** Whether it has times well outside its span, which a single header might not show. */
  boolean hasClockStep() {
    return extent.latest() - extent.earliest() > span().durationMillis() + Batches.SILENCE_MILLIS;
  }

  /** The space that these take on the disk. */
  static long diskBytes(List<Segment> segments) {
    long pages = 0;
    for (Segment each : segments) {
      pages += Math.ceilDiv(each.bytes(), PAGE_BYTES);
    }
    return pages * PAGE_BYTES;
  }

  /** Sorts by cluster, beginning with the oldest one, and then by position. */
  static List<Segment> inOrder(List<Segment> segments) {
    if (segments.size() < 2) {
      return List.copyOf(segments);
    }
    Map<UUID, Long> begun = new HashMap<>();
    segments.forEach(
        each -> begun.merge(each.span().cluster(), each.span().from().millis(), Math::min));
    return segments.stream()
        .sorted(
            Comparator.comparing((Segment each) -> begun.getOrDefault(each.span().cluster(), 0L))
                .thenComparing(each -> each.span().cluster())
                .thenComparing(each -> each.span().from()))
        .toList();
  }

  /** The longest spans that ordered segments cover without a gap. */
  static List<Span> coverage(List<Segment> segments) {
    List<Span> spans = new ArrayList<>();
    for (Segment each : segments) {
      boolean continues = !spans.isEmpty() && spans.getLast().isContinuedBy(each.span());
      spans.add(continues ? spans.removeLast().until(each.span().to()) : each.span());
    }
    return spans;
  }
}
