package io.discovery.timeline.store;

import static io.discovery.timeline.store.StoreFixture.CLUSTER;
import static io.discovery.timeline.store.StoreFixture.HOUR;
import static io.discovery.timeline.store.StoreFixture.START;
import static io.discovery.timeline.store.StoreFixture.instance;
import static io.discovery.timeline.store.StoreFixture.key;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.runtime.StorageFull;
import io.discovery.timeline.core.CountsReader;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineStoreTest {
  private static final Retention RETENTION = new Retention(24 * HOUR, 1 << 20);

  private final Path home;
  private final StoreFixture server;
  private final List<Event> log = new ArrayList<>();
  private long now = START;

  TimelineStoreTest(@TempDir Path home) {
    this.home = home;
    server = new StoreFixture(home.resolve("one"), RETENTION);
  }

  private Event commit(long pause, Event.Builder event) {
    now += pause;
    log.add(event.at(log.size() + 1, 0, now).build());
    return log.getLast();
  }

  private Event record(long pause, Event.Builder event) throws IOException {
    Event added = commit(pause, event);
    server.append(now, List.of(added));
    return added;
  }

  private void flood(int count, IntFunction<Event.Builder> event) throws IOException {
    for (int done = 0; done < count; done += 500) {
      for (int i = 0; i < 500; i++) {
        commit(1, event.apply(log.size()));
      }
      server.append(now, log.subList(log.size() - 500, log.size()));
    }
  }

  private void assertCounted() throws IOException {
    assertEquals(log.size(), server.events(now, "").stream().mapToInt(Event::count).sum());
    assertEquals(List.of(), server.gaps(log.getFirst().millis(), now));
  }

  @Test
  void theFileOfVersion050IsReadWhole() throws IOException {
    Path released =
        Path.of("../../../acceptance/src/test/resources/released/timeline-0.5.0.events");
    Files.copy(released, Files.createDirectories(server.directory).resolve("1.events"));
    server.restart();
    List<Event> events = server.events(1_799_057_700_000L, "");
    assertEquals(20, events.size());
    assertEquals(
        List.of("shop/port"),
        events.stream()
            .filter(each -> each.kind() == EventKind.KEY_WRITTEN)
            .map(Event::subject)
            .toList());
  }

  @Test
  void aReplayAddsOnlyWhatIsMissing() throws IOException {
    record(0, key("a"));
    commit(10, key("b"));
    server.restart();
    server.append(now + HOUR, log);
    assertEquals(log, server.events(now, ""));
    assertEquals(List.of(new Gap(0, START)), server.gaps(0, now));
  }

  @Test
  void aSelectionIgnoresCase_andStopsWithItsReader() throws IOException {
    record(0, instance("web", "a", 0));
    Event run =
        record(1, Event.of(EventKind.PUPPET_CHANGED).node("a").services(List.of("db", "Web")));
    record(1, instance("web", "b", 0));
    record(1, instance("db", "a", 0));
    List<Event> found = new ArrayList<>();
    server.store.scan(
        now, new Selection(0, now, "WEB", "A", true), each -> !found.add(each), () -> false);
    assertEquals(List.of(run), found);
  }

  @Test
  void aQuietTimeIsNoGap_butOneWithoutALeaderIs() throws IOException {
    record(0, key("a"));
    followLeader(10);
    long stopped = commit(1, key("b")).millis();
    commit(20_000, Event.of(EventKind.LEADER_ELECTED));
    server.restart();
    server.append(now, log);
    assertEquals(List.of(new Gap(stopped, now, true)), server.gaps(START, now));
    assertEquals(List.of(new Gap(now, now + HOUR)), server.gaps(now, now + HOUR));
  }

  @Test
  void anOutageThatServersRecordAtDifferentIndexesStaysAGap() throws IOException {
    StoreFixture other = new StoreFixture(home.resolve("two"), RETENTION);
    Event before = commit(0, key("a"));
    now += HOUR;
    Event elected = Event.of(EventKind.LEADER_ELECTED).at(4, 0, now).build();
    server.append(now, List.of(before, elected));
    other.append(START, List.of(before));
    other.store.append(now, CLUSTER, 1, new Position(4, now), List.of(elected));

    server.copyFrom(now, other, 10);
    other.copyFrom(now, server, 10);
    assertEquals(List.of(new Gap(START, now, true)), server.gaps(START, now));
    assertEquals(List.of(new Gap(START, now, true)), other.gaps(START, now));
  }

  @ParameterizedTest
  @ValueSource(longs = {24 * HOUR, HOUR / 6, -HOUR / 6, -24 * HOUR})
  void aWrongClockLeavesAGapOnlyWhileItIsWrong(long error) throws IOException {
    record(0, key("a"));
    followLeader(150);
    long wrong = now;
    record(error, key("b"));
    followLeader(1);
    record(1_000 - error, key("c"));
    followLeader(20);
    now += 1_000;

    assertEquals(List.of(new Gap(wrong, wrong + 6_000, true)), server.gaps(START, now));
  }

  private void followLeader(int ticks) throws IOException {
    for (int i = 0; i < ticks; i++) {
      now += 5_000;
      server.store.confirm(now, CLUSTER, log.size());
    }
  }

  @Test
  void anEntryFromTheFutureDoesNotHideTheLossOfTheLeader() throws IOException {
    record(0, key("a"));
    followLeader(1);
    server.append(now, List.of(key("b").at(2, 0, now + 24 * HOUR).build()));

    assertEquals(List.of(), server.gaps(START, now));
    assertEquals(List.of(new Gap(now, now + HOUR, true)), server.gaps(now, now + HOUR));
  }

  @Test
  void eachMachineOfAnIncidentFindsIt() throws IOException {
    Event two = record(0, Event.of(EventKind.INCIDENT_OPENED).details(List.of("a", "b")));
    record(1, Event.of(EventKind.INCIDENT_OPENED).details(List.of("a", "c")));
    record(1, key("b"));
    List<Event> found = new ArrayList<>();
    server.store.scan(now, new Selection(0, now, "", "B", true), found::add, () -> false);

    assertEquals(List.of(two), found);
  }

  @Test
  void aFlappingCheckAndBusyKeysStayInOneFile_andKeepTheirLastState() throws IOException {
    IntFunction<Event.Builder> noise =
        i ->
            switch (i % 4) {
              case 0 -> key("app/jobs/" + i);
              case 1 -> key("app/counter");
              default -> instance("web", "flapping", i % 2);
            };
    flood(10_000, noise);
    List<Event> quiet =
        List.of(record(1, key("app/release")), record(1, instance("web", "quiet", 0)));
    flood(10_000, noise);

    assertEquals(1, server.files().size());
    assertTrue(server.events(now, "").containsAll(quiet));
    assertEquals(new Event.Counts(1, 1, 1), server.events(now, "web").getLast().after());
    assertCounted();
  }

  @Test
  void aSummaryKeepsATotalOutageAmongMilderFailures() throws IOException {
    flood(
        5_000,
        i ->
            instance("web", "a", 0)
                .counts(new Event.Counts(2, 2, 2), new Event.Counts(i == 900 ? 0 : 1, 1, 2)));

    assertEquals(1, server.events(now, "web").stream().filter(Event::isOfTotalOutage).count());
  }

  @Test
  void atTheSizeLimitTheBusiestHourIsSummarised() throws IOException {
    record(0, instance("web", "a", 0));
    commit(1, instance("web", "b", 0));
    commit(2 * HOUR, instance("web", "a", 1));
    server.append(now, log);
    List<Event> quiet = new ArrayList<>(log);
    for (int round = 0; round < 4; round++) {
      flood(6_000, i -> instance("job" + i, "n" + i, 1).cause(Event.Cause.REGISTRATION));
      quiet.add(record(1, instance("web", "c", round % 2)));
      assertTrue(server.bytes() <= RETENTION.maxBytes());
    }
    assertCounted();
    List<Event> found = server.events(now, "web");
    assertTrue(found.containsAll(quiet));
    found.removeAll(quiet);
    assertFalse(found.isEmpty(), "a summary of many services may include this one");
    assertTrue(found.stream().allMatch(it -> it.after() == null && it.text().isEmpty()));
  }

  @Test
  void eventsExpire_butNotBecauseAClockJumps() throws IOException {
    for (int i = 0; i < 96; i++) {
      commit(HOUR / 2, key("k"));
    }
    server.append(now, log);
    server.store.maintain(now + 10_000 * HOUR);
    assertEquals(log.subList(48, 96), server.events(now + 1, ""));
    assertTrue(server.store.coverage().getFirst().from().millis() >= now - 26 * HOUR);
  }

  @Test
  void aNewClusterUsesIndexesAgain_andKeepsTheOldEvents() throws IOException {
    Event old = record(0, key("old"));
    now += HOUR;
    Event next = key("new").at(1, 0, now).build();
    server.store.append(now, new UUID(0, 0), 0, new Position(1, now), List.of(next));
    server.restart();
    assertEquals(List.of(old, next), server.events(now, ""));
    assertEquals(List.of(new Gap(START, now)), server.gaps(START, now));
  }

  @Test
  void aLogThatReturnsToAnOlderCopyLeavesAGap_andItsNewEventsAreKept() throws IOException {
    record(0, key("kept"));
    record(5, key("lost"));
    record(HOUR, key("lost"));
    record(5, key("lost"));
    StoreFixture late = new StoreFixture(home.resolve("two"), RETENTION);
    late.append(now, log);
    log.subList(1, log.size()).clear();
    commit(1_000, key("new"));
    for (StoreFixture each : List.of(server, server, late)) {
      each.restart();
      each.append(now, log);
      each.copyFrom(now, late, 10);
      assertEquals(log, each.events(now, ""));
      assertEquals(List.of(new Gap(START, now, true)), each.gaps(START, now));
    }
  }

  @Test
  void aReplayAfterAClockWasSetBackRemovesNothing() throws IOException {
    record(0, key("a"));
    record(-2 * HOUR, key("b"));
    record(-2 * HOUR, key("c"));
    server.append(now, log.subList(0, 1));
    assertEquals(log, server.events(START, ""));
  }

  @Test
  void aNewServerCopiesOnceItHasAppliedTheEntryThatAddsIt() throws IOException {
    record(0, key("a"));
    StoreFixture added = new StoreFixture(home.resolve("two"), RETENTION);
    assertTrue(added.store.append(now, CLUSTER, 1, new Position(2, now), List.of()));
    added.copyFrom(now, server, 10);
    assertEquals(log, added.events(now, ""));
  }

  @Test
  void aReaderOfCountsGetsEventsOnlyForSummariesAndOtherKinds() throws IOException {
    record(0, instance("web", "a", 0));
    Event entered = record(10, instance("wEb", "a", 1));
    // It has the same bit in the mask.
    record(1, instance("bew", "a", 1));
    Event summary = record(1, instance("Web", "a", 0).repeated(300, START - 5));
    Event run = record(1, Event.of(EventKind.PUPPET_CHANGED).node("a").service("web").text("ä"));
    List<Object> found = new ArrayList<>();
    CountsReader reader =
        new CountsReader() {
          @Override
          public boolean test(Event event) {
            return found.add(event);
          }

          @Override
          public boolean counts(
              long millis, Event.@Nullable Counts before, Event.@Nullable Counts after) {
            return found.add(entered.toBuilder().at(0, 0, millis).counts(before, after).build());
          }
        };
    server.store.scan(
        now, new Selection(entered.millis(), now, "WEB", "", true), reader, () -> false);
    assertEquals(
        List.of(run, summary, entered.toBuilder().at(0, 0, entered.millis()).build()), found);
  }

  @Test
  void aCancelledScanReadsNoFurtherFile() throws IOException {
    Event first = record(0, key("a"));
    record(2 * HOUR, key("b"));
    List<Event> found = new ArrayList<>();
    server.store.scan(now, Selection.EVERYTHING, found::add, () -> !found.isEmpty());
    assertEquals(List.of(first), found);
  }

  @Test
  void textsWithOneHashCodeAndNamesBeyondAsciiAreReadAsWritten() throws IOException {
    for (String text : List.of("Aa", "BB", "Aa", "ä", "ä", "x".repeat(300))) {
      record(1, instance("bär", "a", 0).text(text));
    }
    assertEquals(log, server.events(now, "Bär"));
  }

  @Test
  void aCopyOfPartOfASummaryHasAnUnknownState() throws IOException {
    flood(5_000, i -> instance("web", "a", i % 2));
    StoreFixture other = new StoreFixture(home.resolve("two"), RETENTION);
    other.append(now, log.subList(1_000, 1_001));
    other.copyFrom(now, server, 10);
    Event summary = other.events(now, "web").reversed().get(1);
    assertEquals(log.get(1_000).millis(), summary.millis());
    assertTrue(summary.count() > 1);
    assertNull(summary.after());
  }

  @Test
  void aReaderFollowsAFileThatIsReplacedMeanwhile() throws IOException {
    record(0, key("a"));
    record(HOUR, key("b"));
    record(1, key("c"));
    List<Event> found = new ArrayList<>();
    server.store.scan(
        now,
        new Selection(0, now, "", "", false),
        each -> {
          assertDoesNotThrow(() -> record(HOUR, key("later")));
          return found.add(each);
        },
        () -> false);
    assertEquals(log.subList(0, 3), found);
  }

  @Test
  void theLastFreeSpaceIsLeftToRaft() throws IOException {
    record(0, key("a"));
    server.free = TimelineStore.RESERVE_BYTES - 1;
    assertThrows(StorageFull.class, () -> record(5, key("b")));
    server.free++;
    record(5, key("c"));
    assertEquals(List.of(new Gap(START, now)), server.gaps(START, now));
  }
}
