package io.discovery.timeline.query;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Selection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Events in memory, with times in minutes after {@link #start}. */
final class RecordedEvents {
  final List<Gap> gaps = new CopyOnWriteArrayList<>();
  private final List<Event> events = new CopyOnWriteArrayList<>();
  private final long start;

  /** Gaps that only a scan notices which reads on to its end. */
  final List<Gap> damaged = new CopyOnWriteArrayList<>();

  RecordedEvents(long start) {
    this.start = start;
    gaps.add(new Gap(0, start));
  }

  long at(int minute) {
    return start + Duration.ofMinutes(minute).toMillis();
  }

  void add(int minute, Event.Builder event) {
    events.add(event.at(events.size() + 1L, 0, at(minute)).build());
  }

  /** A result of the check on that node, which changes how many of two instances are healthy. */
  static Event.Builder web(String node, int before, int after) {
    return Event.of(after < before ? EventKind.INSTANCE_LEFT : EventKind.INSTANCE_ENTERED)
        .node(node)
        .service("web")
        .subject("web")
        .cause(Cause.CHECK)
        .check("http")
        .counts(new Counts(before, before, 2), new Counts(after, after, 2));
  }

  /** A run of five minutes. */
  static Event.Builder puppet(String node, String version) {
    return Event.of(EventKind.PUPPET_CHANGED)
        .node(node)
        .services(List.of("ssh", "web"))
        .version(version)
        .details(List.of("File[/etc/web]"))
        .durationMillis(Duration.ofMinutes(5).toMillis());
  }

  EventSource source() {
    return new EventSource((selection, reader, _) -> scan(selection, reader), () -> Long.MAX_VALUE);
  }

  private List<Gap> scan(Selection selection, Predicate<Event> reader) {
    return events.reversed().stream().filter(selection::matches).allMatch(reader)
        ? Stream.concat(gaps.stream(), damaged.stream()).toList()
        : gaps;
  }
}
