package io.discovery.timeline.query;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static io.discovery.timeline.query.RecordedEvents.puppet;
import static io.discovery.timeline.query.RecordedEvents.web;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.api.json.Json;
import io.discovery.api.model.LastChangeJson;
import io.discovery.api.parts.Feature;
import io.discovery.command.VerbRun;
import io.discovery.runtime.Scheduler;
import io.discovery.timeline.TimelineFeature;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.query.TimelineJson.AvailabilityJson;
import io.discovery.timeline.query.TimelineJson.EventJson;
import io.discovery.timeline.query.TimelineJson.PageJson;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verb and the routes on the real API, with ACLs. */
class QuestionsTest {
  private static final String READER =
      "node_prefix '' { policy = 'read' } service_prefix '' { policy = 'read' }"
          + " key_prefix '' { policy = 'read' } agent_prefix '' { policy = 'read' }"
          + " operator = 'read'";

  private final RecordedEvents events =
      new RecordedEvents(Instant.parse("2026-01-05T02:00:00Z").toEpochMilli());
  @AutoClose private final FeatureAgent agent;
  private final String reader;

  QuestionsTest(@TempDir Path data) {
    Feature feature =
        host -> new TimelineEndpoints(host.parts(), events.source(), Scheduler.SYSTEM)::addTo;
    agent = FeatureAgent.withAcls(feature, data);
    reader = agent.token(READER);
  }

  private VerbRun run(String token, String words) {
    return VerbRun.of(
        new TimelineFeature(_ -> false),
        "timeline -since=2026-01-05T02:00Z -until=2026-01-05T08:00Z " + words,
        agent.addressOption(),
        "-token=" + token);
  }

  private <T> T json(String words, Class<T> type) {
    return Json.read(run(reader, words + " -format=json").succeeds().getBytes(UTF_8), type);
  }

  private List<String> kinds(String words) {
    return json(words, PageJson.class).events().stream().map(EventJson::kind).toList();
  }

  private static String printed(Consumer<TimelinePrinter> print) {
    StringBuilder text = new StringBuilder();
    TimelinePrinter.Lines lines =
        parts -> {
          Stream.of(parts).forEach(text::append);
          text.append('\n');
        };
    print.accept(new TimelinePrinter(lines, ZoneId.of("Europe/Paris"), false));
    return text.toString();
  }

  private void night() {
    events.add(1, Event.of(EventKind.KEY_WRITTEN).subject("web/limit").actor("al"));
    events.add(10, web("a", 2, 1).text("refused"));
    events.add(12, puppet("a", "v2"));
    events.add(13, Event.of(EventKind.MACHINE_FAILED).node("c").service("db"));
    events.gaps.add(new Gap(events.at(20), events.at(30)));
    events.add(40, web("a", 1, 2));
  }

  @Test
  void aServiceIsShownWithPuppetsRunsAndTheGapsInLocalTime() {
    night();
    assertEquals(
        """
        Mon 2026-01-05 (UTC+01:00)
        03:10:00  instance  web on a left DNS: check http failed; 1 of 2 healthy
                              refused
        03:12:00  puppet    Puppet on a (v2) changed resources; began 5m earlier
                              File[/etc/web]
        03:30:00  GAP       no record since 03:20:00: the servers were down, had no leader, or could not record
        03:40:00  instance  web on a entered DNS: check http recovered; 2 of 2 healthy
        """,
        printed(it -> it.print(json("web", PageJson.class))));
    assertEquals(
        """
        web was available for 100 % of the known time from 2026-01-05 03:00:00 to 09:00:00.
          up       5h 50m, of which 20m without some instances
          down     0s
          unknown  10m

        healthy ##++??++################################################################
        Puppet   ^
                # all   + some   _ none   ? unknown   one column: 5m

        Puppet's changes:
          2026-01-05 03:07:00  v2  1 run (a)
        """,
        printed(it -> it.print(json("web -availability", AvailabilityJson.class))));
  }

  @Test
  void optionsSelectEvents() {
    night();
    assertEquals(List.of("machine"), kinds("-node=C"));
    assertEquals(List.of("key"), kinds("-key=web/"));
    assertEquals(List.of("machine", "key"), kinds("db -key=web/"));
    assertEquals(List.of("puppet", "instance"), kinds("-kind=puppet,instance.left"));
    assertTrue(run(reader, "other").succeeds().contains("No such event"));
    run(reader, "-kind=other").fails(1, "write one of instance, check");
    run(reader, "-availability").fails(2, "needs a SERVICE");
    run(reader, "other -availability").fails(1);
  }

  @Test
  void aServiceWithoutEventsIsJudgedByTheCatalog() {
    agent.put(
        "/v1/catalog/register",
        "{'Node': 'a', 'Address': '127.0.0.1', 'Service': {'Service': 'Quiet'}}");
    assertTrue(run(reader, "quiet -availability").succeeds().contains("100 % of the time"));
  }

  @Test
  void repetitionsAreFoldedAndPagesOmitNothingWhenAClockStepsBack() {
    events.add(1, puppet("a", "v2"));
    for (int i = 0; i < 2_500; i++) {
      events.add(20 - i / 700, web("a", 1, 2).text("" + i));
    }
    assertEquals(
        List.of(1, 2_498, 1, 1),
        json("web", PageJson.class).events().stream().map(EventJson::count).toList());
    List<EventJson> all = json("web -all -limit=5000", PageJson.class).events();
    assertEquals(2_501, all.size());
    assertEquals(2_501, Set.copyOf(all).size());
    assertTrue(run(reader, "web -all").succeeds().contains("Earlier events are left out"));
  }

  private List<String> lines(String words) {
    return json(words, PageJson.class).events().reversed().stream()
        .map(it -> it.count() + " " + it.key() + String.join("", it.details()))
        .toList();
  }

  @Test
  void foldingKeepsTheFirstFailureAndEachCause() {
    events.add(1, web("a", 2, 1).text("refused"));
    for (int i = 0; i < 30; i++) {
      events.add(3, web("a", 2, 1).text(i == 9 ? "disk full" : "timeout after " + i + " ms"));
    }
    assertEquals(
        List.of(
            "1 refused",
            "1 timeout after 0 ms",
            "1 disk full",
            "27 timeout after 28 ms",
            "1 timeout after 29 ms"),
        lines("web"));
    assertTrue(run(reader, "web").succeeds().contains("-all lists them"));
  }

  @Test
  void foldingKeepsTheWorstMoment() {
    for (int i = 0; i < 9; i++) {
      int healthy = i == 4 ? 0 : i == 3 ? 1 : 2;
      events.add(
          1, web("a", 2, 1).counts(new Counts(healthy + 1, 3, 3), new Counts(healthy, 3, 3)));
    }

    assertEquals(
        List.of(
            "2 of 3 healthy",
            "2 of 3 healthy, at worst 1 of 3 healthy",
            "0 of 3 healthy",
            "2 of 3 healthy"),
        json("web", PageJson.class).events().stream()
            .map(it -> it.summary().split("; ", -1)[1])
            .toList());
  }

  @Test
  void anImportAndOutputsThatNeverRepeatLeaveRoomForOtherEvents() {
    events.add(1, web("b", 2, 1).text("refused"));
    for (int i = 0; i < 1_500; i++) {
      events.add(2, Event.of(EventKind.KEY_WRITTEN).subject("cfg/app/k" + i).actor("al"));
      events.add(2, web("a", 2, 1).text("request " + Integer.toString(i, 36)));
    }
    events.add(3, Event.of(EventKind.KEY_WRITTEN).subject("cfg/app/limit").actor("bo"));
    List<String> shown = lines("");
    assertTrue(shown.size() < 30, shown::toString);
    assertEquals("1 refused", shown.getFirst());
    assertEquals("1 cfg/app/limit", shown.getLast());
    String text = run(reader, "").succeeds();
    assertContains(text, "several keys below cfg/app/ written by al [1493 times");
    assertEquals(List.of("1 cfg/app/k1499"), lines("-key=cfg/app/k1499"));
  }

  @Test
  void keysAreSelectedByTheirWriter() {
    night();
    events.add(50, Event.of(EventKind.KEY_LOCKED).subject("job").actor("local user root on Web1"));
    assertEquals(List.of("1 job"), lines("-by=web1"));
    run(reader, "-kind=key -node=web1").fails(1, "their writer");
  }

  @Test
  void anUnknownNameIsReportedWithSimilarOnesThatTheReaderMaySee() {
    agent.put(
        "/v1/catalog/register",
        "{'Node': 'web1.example.lan', 'Address': '127.0.0.1', 'Service': {'Service': 'cache'}}");
    assertEquals(
        List.of(
            "No service \"cache.service.consul\" is registered now; did you mean cache?",
            "No machine \"web1\" is registered now; did you mean web1.example.lan?"),
        json("cache.service.consul -node=web1", PageJson.class).notes());
    assertEquals(List.of(), json("Cache -node=WEB1.example.lan", PageJson.class).notes());
    String narrow = agent.token("node 'web1' { policy = 'read' }");
    assertTrue(run(narrow, "-node=web1 -kind=machine").succeeds().endsWith("is registered now.\n"));
  }

  @Test
  void aReaderGetsOnlyWhatItMayReadAndIsToldOfARefusal() {
    night();
    String token = agent.token("node 'a' { policy = 'read' } service 'web' { policy = 'read' }");
    String shown = run(token, "-all").succeeds();
    assertContains(shown, "web on a left DNS");
    for (String hidden : List.of("web/limit", "unreachable", "healthy", "/etc/web")) {
      assertLacks(shown, hidden);
    }
    for (String refused : List.of("db", "-node=c", "-key=web/limit", "web -availability")) {
      run(token, refused).fails(1, "403");
    }
    assertContains(shown, "Events may be hidden, because you lack node:read");
    assertEquals("", json("", PageJson.class).hidden());
    String withoutNodes = agent.token("service 'web' { policy = 'read' }");
    run(withoutNodes, "web").fails(1);
    run(withoutNodes, "").fails(1);
    assertStatus(403, agent.api.get(LastChangeJson.PATH + "?node=a&id=web"));
  }

  private String lastChange() {
    String answer = agent.get(LastChangeJson.PATH + "?node=a&id=web");
    return Json.read(answer.getBytes(UTF_8), LastChangeJson.class).text();
  }

  @Test
  void theLastChangeIsTheLastOneThatBeganBeforeAFailureWhichLasts() {
    events.add(10, puppet("a", "v1"));
    events.add(30, Event.of(EventKind.PUPPET_FAILED).node("a").text("no catalog"));
    events.add(40, puppet("b", "other"));
    events.add(50, web("a", 2, 1));
    assertEquals(
        "45m before it left DNS: Puppet on a (v1) changed resources: File[/etc/web]", lastChange());
    events.add(52, puppet("a", "v2"));
    events.add(80, puppet("a", "v3"));
    assertTrue(lastChange().startsWith("3m before it left DNS: Puppet on a (v2)"), lastChange());
    events.gaps.add(new Gap(events.at(60), events.at(70)));
    assertTrue(lastChange().endsWith("a gap since then"), lastChange());
    events.add(90, web("a", 1, 2));
    assertEquals("", lastChange());
    events.add(95, web("a", 2, 1).cause(Cause.MAINTENANCE));
    assertEquals("", lastChange());
  }
}
