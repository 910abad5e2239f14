package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The events that a server has. Any thread.
 *
 * @param scan passes the selected events to a reader until it returns false, and returns the gaps
 *     in the selected time; blocks
 * @param recordedIndex index of the last log entry whose events can be read
 */
public record EventSource(
    BiFunction<Selection, Predicate<Event>, List<Gap>> scan, LongSupplier recordedIndex) {}
