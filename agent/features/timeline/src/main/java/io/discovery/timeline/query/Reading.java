package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The scans for one question. It collects their gaps, because a damaged file is noticed only by a
 * scan that reaches it. Blocks; belongs to one thread.
 */
final class Reading {
  private final EventSource source;
  private final BooleanSupplier cancelled;
  private final long now;
  private final List<Gap> gaps = new ArrayList<>();

  Reading(EventSource source, long now, BooleanSupplier cancelled) {
    this.source = source;
    this.now = now;
    this.cancelled = cancelled;
    scan(new Selection(0, now, "", "", true, Set.of()), _ -> false);
  }

  long now() {
    return now;
  }

  /** Passes the selected events to the reader until it returns false. */
  void scan(Selection selection, Predicate<Event> reader) {
    gaps.addAll(source.scanner().scan(selection, reader, cancelled));
  }

  /** All known gaps, the oldest first. One that begins at 0 is the time before the timeline. */
  List<Gap> gaps() {
    return Gap.joined(gaps);
  }
}
