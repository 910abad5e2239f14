package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.List;

/** All events of a span, or summaries of them, in the order of the log. */
public record Block(Span span, List<Event> events) {
  /** Above the ordinals of an entry's own events. */
  private static final int FIRST_ADDED_ORDINAL = 1 << 30;

  /** Joins it with the block that continues it. */
  public Block followedBy(Block next) {
    List<Event> both = new ArrayList<>(events);
    both.addAll(next.events);
    return new Block(span.until(next.span.to()), both);
  }

  /**
   * The part in a span that it overlaps. A summary that ends later may stand for events of that
   * part, which must not look quiet. So the part ends with a summary whose state is unknown.
   */
  public Block within(Span wanted) {
    Span part = span.within(wanted);
    Position end = part.to();
    List<Event> kept = new ArrayList<>();
    for (Event each : events) {
      if (part.contains(each.index())) {
        kept.add(each);
      } else if (each.count() > 1
          && each.index() > end.index()
          && each.firstMillis() <= end.millis()
          && part.contains(end.index())) {
        int ordinal =
            Math.max(FIRST_ADDED_ORDINAL, kept.isEmpty() ? 0 : kept.getLast().ordinal() + 1);
        kept.add(Summaries.beginning(each, end, ordinal));
      }
    }
    return new Block(part, kept);
  }
}
