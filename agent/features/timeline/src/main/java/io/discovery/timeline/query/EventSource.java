package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The events that a server has. Any thread.
 *
 * @param recordedIndex index of the last log entry whose events can be read
 */
public record EventSource(Scanner scanner, LongSupplier recordedIndex) {
  /** Reads the stored events. */
  public interface Scanner {
    /**
     * Passes the selected events to a reader until it returns false, and returns the gaps in the
     * selected time. Blocks.
     */
    List<Gap> scan(Selection selection, Predicate<Event> reader, BooleanSupplier cancelled);
  }
}
