package io.discovery.timeline.store;

import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Selection;
import io.discovery.timeline.core.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The store of one server, on a real directory. */
final class StoreFixture {
  static final UUID CLUSTER = new UUID(1, 1);
  static final long START = 1_800_000_000_000L;
  static final long HOUR = 3_600_000;

  final Path directory;
  private final Retention retention;
  long free = Long.MAX_VALUE;
  TimelineStore store;

  StoreFixture(Path directory, Retention retention) {
    this.directory = directory;
    this.retention = retention;
    store = new TimelineStore(directory, retention, () -> free);
  }

  void restart() {
    store = new TimelineStore(directory, retention, () -> free);
  }

  /** Appends consecutive entries with one event each. */
  void append(long now, List<Event> events) throws IOException {
    Event last = events.getLast();
    store.append(
        now,
        CLUSTER,
        events.getFirst().index() - 1,
        new Position(last.index(), last.millis()),
        events);
  }

  void copyFrom(long now, StoreFixture other, int blocks) throws IOException {
    List<Span> offered = other.store.coverage();
    for (int i = 0; i < blocks; i++) {
      Span wanted = store.wanted(now, CLUSTER, offered);
      if (wanted == null || !store.insert(now, other.store.export(Span.parse(wanted.text())))) {
        return;
      }
    }
  }

  List<Event> events(long now, String service) throws IOException {
    List<Event> found = new ArrayList<>();
    store.scan(now, new Selection(0, Long.MAX_VALUE, service, "", false), found::add, () -> false);
    return found;
  }

  List<Gap> gaps(long from, long now) throws IOException {
    return store.scan(now, new Selection(from, now, "", "", true), _ -> true, () -> false);
  }

  List<Path> files() throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  long bytes() throws IOException {
    return files().stream().mapToLong(each -> each.toFile().length()).sum();
  }

  static Event.Builder instance(String service, String node, int healthy) {
    return Event.of(healthy > 0 ? EventKind.INSTANCE_ENTERED : EventKind.INSTANCE_LEFT)
        .service(service)
        .node(node)
        .subject(service)
        .text("output of the check")
        .counts(
            new Event.Counts(1 - healthy, 1 - healthy, 1), new Event.Counts(healthy, healthy, 1));
  }

  static Event.Builder key(String name) {
    return Event.of(EventKind.KEY_WRITTEN).subject(name).actor("deploy");
  }
}
