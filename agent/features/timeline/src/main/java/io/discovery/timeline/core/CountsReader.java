package io.discovery.timeline.core;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A reader that needs only the time and the counts from the events of a service's instances. */
public interface CountsReader extends Predicate<Event> {
  /**
   * A scan may call this in place of {@link #test}, except for a summary. It then creates no event.
   *
   * @return whether to continue
   */
  boolean counts(long millis, Event.@Nullable Counts before, Event.@Nullable Counts after);
}
