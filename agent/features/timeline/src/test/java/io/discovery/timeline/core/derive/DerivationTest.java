package io.discovery.timeline.core.derive;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.timeline.core.derive.TestLog.check;
import static io.discovery.timeline.core.derive.TestLog.put;
import static io.discovery.timeline.core.derive.TestLog.register;
import static io.discovery.timeline.core.derive.TestLog.service;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Samples;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.registry.Service;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.fleet.part.PuppetStatus;
import io.discovery.git.part.GitCommands;
import io.discovery.git.part.GitKey;
import io.discovery.git.part.GitRevision;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DerivationTest {
  private static final Service WEB = service("w", "web", 1, 0);
  private final TestLog log = new TestLog(false);

  @Test
  void onlyAWriteThatChangesAKeyIsAnEvent() {
    assertEquals(
        List.of(
            Event.of(EventKind.KEY_WRITTEN)
                .at(1, 0, TestLog.NOW)
                .subject("a/1")
                .actor(TestLog.ROOT.client())
                .build()),
        log.apply(put("a/1", "x")));
    log.expect(put("a/1", "x"));
    log.expect(new Command.KvDelete("a/1", OptionalLong.of(99)));
    log.expect(
        new Command.Transaction(
            List.of(
                new Operation(
                    new Operation.Subject.Key("a/2"),
                    new Operation.Expected.Anything(),
                    put("a/2", "x")))),
        "key.written a/2");
    log.expect(new Command.KvDeleteTree("a/"), "key.deleted a/1", "key.deleted a/2");
  }

  @Test
  void aTokenIsNamedAsItWasAtTheTime() {
    String accessor = "1a2b3c4d-0000-0000-0000-000000000000";
    log.expect(
        Command.initialManagement(accessor, "secret", 0), "operator.action acl.write created");
    log.expect(Command.initialManagement(accessor, "secret", 0));
    log.origin = new Origin("certificate ci", accessor);
    assertEquals(
        "certificate ci with token 1a2b3c4d (Initial Management Token)",
        log.apply(put("a", "x")).getFirst().by());
    log.expect(new Command.TokenDelete(accessor), "operator.action acl.write deleted");
  }

  @Test
  void aLockEndsWithItsSession() {
    log.apply(register("n1", WEB));
    log.expect(new Command.SessionCreate(Samples.session("s", "n1")));
    log.expect(new Command.KvAcquire("lock", new byte[1], 0, "s"), "key.locked lock");
    log.expect(new Command.SessionDestroy("s"), "key.unlocked lock its session has ended");
  }

  @Test
  void aLargeCommitNamesItsAuthorAndItsFirstKeys() {
    log.expect(
        new GitCommands.Stage(
            "site",
            0,
            0,
            IntStream.range(0, KeyEvents.MAX_KEYS + 5)
                .mapToObj(i -> new GitKey("k" + i, new byte[1]))
                .toList()));
    List<Event> events =
        log.apply(
            new GitCommands.Publish(
                "site", 0, 1, 0, new GitRevision("3c4d", "Alice", 0, "Use hunter2", "", ""), true));
    Event.Builder ofGit =
        Event.of(EventKind.KEY_WRITTEN).actor("Alice").version("3c4d").text("from Git");
    assertEquals(ofGit.at(2, 0, TestLog.NOW).subject("k0").build(), events.getFirst());
    assertEquals(
        ofGit.at(2, KeyEvents.MAX_KEYS, TestLog.NOW).subject("").repeated(5, TestLog.NOW).build(),
        events.getLast());
  }

  @Test
  void longTextsAreCutAndLongNamesLeftOut() {
    log.expect(put("k".repeat(EntryEvents.MAX_NAME + 1), "x"), "key.written");
    Event event =
        log.apply(register("n1", WEB, check("c", "w", CRITICAL, "x".repeat(4000)))).getLast();
    assertEquals("x".repeat(EntryEvents.MAX_TEXT) + "…", event.text());
  }

  @Test
  void eachStepOfATurnIsOneEvent() {
    log.apply(register("n1", WEB));
    log.apply(register("n2", WEB));
    log.expect(turn("n2", "a", Turn.State.WAITING), "turn.started n2 web new");
    log.expect(turn("n2", "a", Turn.State.HELD));
    log.expect(turn("n1", "b", Turn.State.PENDING), "turn.waiting n1 web new");
    log.expect(turn("n1", "c", Turn.State.WAITING));
    log.expect(turn("n2", "a", Turn.State.DONE), "turn.done n2 web new", "turn.started n1 web new");
    log.expect(turn("n1", "c", Turn.State.FAILED), "turn.failed n1 web down");
    List<Event> released =
        log.expect(
            new RollingCommands.Release("n1", new RollingCommands.Decision("", "bob", "fixed")),
            "operator.action n1 web rolling.release fixed",
            "turn.ended n1 web new");
    assertEquals("bob, as local user root on n1", released.getFirst().actor());
  }

  private Command turn(String node, String id, Turn.State state) {
    return new RollingCommands.Declare(
        node,
        RollingState.in(log.state).of(node).version(),
        List.of(new Turn.Request(id, List.of("w"), false, state, "puppet", "new", 1000, "down")));
  }

  @Test
  void aRunIsAnEventOnceAndOnlyIfItHasDoneSomething() {
    log.apply(register("n1", WEB));
    log.expect(run(100, 0, PuppetRun.Outcome.APPLIED));
    Event event =
        log.expect(
                run(200, 1, PuppetRun.Outcome.APPLIED), "puppet.changed n1 web 1 resource changed")
            .getFirst();
    assertEquals("3c4d", event.version());
    assertEquals(List.of("Service[nginx] in Web"), event.details());
    assertEquals(10_000, event.durationMillis());
    log.expect(run(200, 1, PuppetRun.Outcome.APPLIED));
    log.expect(
        run(300, 0, PuppetRun.Outcome.HELD), "puppet.held n1 web guarded changes wait for a turn");
    log.expect(run(400, 0, PuppetRun.Outcome.HELD));
    log.expect(run(500, 0, PuppetRun.Outcome.NO_CATALOG), "puppet.failed n1 web the run failed");
    log.expect(
        new FleetCommands.ReportPuppet("n1", new PuppetStatus(null, "audit", 0), List.of(), 0),
        "operator.action n1 web puppet.disable audit");
  }

  @Test
  void aLateReportSaysSo() {
    log.apply(register("n1", WEB));
    PuppetStatus status = run(100, 1, PuppetRun.Outcome.APPLIED).status();
    log.expect(
        new FleetCommands.ReportPuppet("n1", status, List.of(), 530),
        "puppet.changed n1 web 1 resource changed, reported 7m after its end");
  }

  private static FleetCommands.ReportPuppet run(
      long ended, int changed, PuppetRun.Outcome outcome) {
    PuppetRun run =
        new PuppetRun(
            ended - 9,
            ended,
            "3c4d",
            "",
            changed,
            0,
            0,
            outcome,
            outcome == PuppetRun.Outcome.HELD,
            "");
    return new FleetCommands.ReportPuppet(
        "n1",
        new PuppetStatus(run, null, 0),
        List.of(new ResourceChange("Service[nginx]", "Web", ResourceChange.Effect.CHANGED)),
        ended);
  }

  @Test
  void theNoteOfAnElectionCountsOnlyInItsTerm() {
    log.state = Apply.skip(log.state, 7);
    log.expect(new Command.Note(Command.Note.ELECTED, "s1", 7), "leader.elected s1");
    log.expect(new Command.Note(Command.Note.ELECTED, "s2", 3));
    log.expect(
        new Command.Note(Command.Note.REMOVE_PEER, "s2", 0), "operator.action s2 server.remove");
  }
}
