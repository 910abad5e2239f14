package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.change.expected.PuppetDeclarations;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.rolling.part.Doubt;
import io.discovery.rolling.part.Turn;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the contacts receive. The machines a, b and c run puppetmaster. */
@Tag("slow")
class NotifierTest {
  private static final List<String> MASTERS = List.of("a", "b", "c");
  private static final List<String> NOTHING = List.of();
  private static final int HOUR = 3600;
  private static final int DAY = 24 * HOUR;

  private final Site site = new Site();

  @BeforeEach
  void healthy() {
    for (String node : MASTERS) {
      site.machine(node, true);
      site.service(node, "puppetmaster", true);
    }
    assertEquals(NOTHING, site.pass(60));
  }

  @Test
  void aFailedRestartAndItsPuppetRunAreOneMessage() {
    site.turn("a", Turn.State.FAILED, false);
    site.service("a", "puppetmaster", false);
    site.puppetRun("a", false);
    assertEquals(
        List.of("[WARNING] puppetmaster: 1 of 3 down (a), 2 still answer"), site.pass(HOUR));
    assertTrue(site.messages.getFirst().toString().contains("restart by Puppet (version 7)"));
    site.service("a", "puppetmaster", true);
    site.turn("a", Turn.State.DONE, false);
    assertEquals(1, site.pass(120).size());
    assertEquals(List.of("[URGENT] agent: nobody answers, 1 of 1 down (a)"), site.pass(HOUR));
  }

  @Test
  void aFailedTurnThatNoCheckShowsIsOneMessageWithItsChanges() {
    site.change("a", Turn.State.FAILED, true);
    site.puppetRun("a", false);
    assertEquals(List.of("[WARNING] puppetmaster: the turn of a has failed"), site.pass(HOUR));
    assertTrue(site.messages.getFirst().toString().contains("has changed File[/etc/a.conf]."));
    site.puppetRun("a", true);
    site.change("a", Turn.State.HELD, false);
    assertEquals(NOTHING, site.pass(100));
    site.change("a", Turn.State.FAILED, true);
    assertEquals(NOTHING, site.pass(HOUR));
    site.change("a", Turn.State.DONE, false);
    assertTrue(site.pass(1).getFirst().startsWith("[OK] puppetmaster: the rollout goes on"));
  }

  @Test
  void aPostponedRebootDoesNotProlongARepairedTurn() {
    site.change("a", Turn.State.FAILED, true);
    assertEquals(1, site.pass(600).size());
    site.turn("a", Turn.State.PENDING, true);
    assertTrue(site.pass(1).getFirst().startsWith("[OK] puppetmaster: the rollout goes on"));
  }

  @Test
  void aLostRoleIsOneMessageOnceItHoldsAnotherMachine() {
    site.change(
        "a", Turn.State.FAILED, false, new Turn.Assessment(false, false, List.of(Doubt.REMOVED)));
    assertEquals(NOTHING, site.pass(HOUR));
    site.change("b", Turn.State.PENDING, false);
    assertEquals(1, site.pass(3 * HOUR).size());
    assertTrue(site.messages.getFirst().toString().contains("accept -service puppetmaster"));
  }

  @Test
  void anInstanceThatProvesHealthyAfterAFailedTurnSendsNothing() {
    site.change("a", Turn.State.FAILED, false);
    assertEquals(NOTHING, site.pass(120));
  }

  @Test
  void changesThatAreHeldRunAfterRunAreOneMessage() {
    List<String> sent = new ArrayList<>();
    for (int run = 0; run < 10; run++) {
      site.change("b", Turn.State.PENDING, false);
      site.change("c", Turn.State.PENDING, false);
      sent.addAll(site.pass(HOUR / 2));
      assertEquals(run < 4 ? 0 : 1, sent.size());
    }
    assertEquals(List.of("[WARNING] puppetmaster: changes on b, c have been held for 2h 0m"), sent);
    site.acknowledge("puppetmaster", 0);
    site.change("b", Turn.State.FAILED, true);
    site.expect(HOUR, "[WARNING] puppetmaster: the turn of b has failed");
  }

  @Test
  void aMachineThatRebootsInItsTurnIsReportedOnlyWhenItIsOverdue() {
    site.turn("a", Turn.State.HELD, true);
    site.machine("a", false);
    assertEquals(NOTHING, site.pass(590));
    assertEquals(List.of("[WARNING] a is down; puppetmaster (2 still answer)"), site.pass(60));
  }

  @Test
  void aFailureIsHeldThenWorsensAndRecoversInOneThread() {
    site.service("a", "puppetmaster", false);
    assertEquals(NOTHING, site.pass(30));
    assertEquals(
        List.of("[WARNING] puppetmaster: 1 of 3 down (a), 2 still answer"), site.pass(570));
    site.service("b", "puppetmaster", false);
    assertEquals(
        List.of("[WARNING] puppetmaster: 2 of 3 down (a, b), 1 still answers"), site.pass(600));
    site.service("c", "puppetmaster", false);
    assertEquals(
        List.of("[URGENT] puppetmaster: nobody answers, 3 of 3 down (a, b, c)"), site.pass(600));
    site.service("a", "puppetmaster", true);
    assertEquals(
        List.of("[WARNING] puppetmaster: 2 of 3 down (b, c), 1 still answers"), site.pass(600));
    site.service("b", "puppetmaster", true);
    site.service("c", "puppetmaster", true);
    assertEquals(
        List.of("[OK] puppetmaster has recovered after 40m 0s: 3 of 3 answer"), site.pass(HOUR));
    assertEquals(
        List.of(site.messages.getFirst().id()),
        site.messages.stream().map(each -> each.incident()).distinct().toList());
    assertEquals(5, site.messages.stream().map(each -> each.id()).distinct().count());
    assertTrue(AlertState.in(site.state).incidents().isEmpty());
  }

  @Test
  void instancesThatFailAndReturnWithinSecondsOfEachOtherAreOneMessageEach() {
    for (String node : MASTERS) {
      site.service(node, "puppetmaster", false);
      assertEquals(NOTHING, site.pass(9));
    }
    assertEquals(
        List.of("[URGENT] puppetmaster: nobody answers, 3 of 3 down (a, b, c)"), site.pass(60));
    for (String node : MASTERS) {
      site.service(node, "puppetmaster", true);
      assertEquals(NOTHING, site.pass(9));
    }
    assertEquals(1, site.pass(HOUR).size());
  }

  @Test
  void aDeadMachineIsOneMessageAndItsServicesHaveTimeToStart() {
    IntStream.range(0, 20).forEach(i -> site.service("a", "s" + i, true));
    site.machine("a", false);
    assertEquals(
        List.of("[URGENT] a is down; nobody answers for s0, s1, s10 and 17 more"), site.pass(600));
    assertTrue(site.messages.getFirst().text().contains("puppetmaster (2 still answer)"));
    site.machine("a", true);
    assertEquals(NOTHING, site.pass(2));
    IntStream.range(0, 20).forEach(i -> site.service("a", "s" + i, false));
    assertEquals(NOTHING, site.pass(120));
    IntStream.range(0, 20).forEach(i -> site.service("a", "s" + i, true));
    assertEquals(List.of("[OK] a is back after 10m 0s"), site.pass(HOUR));
  }

  @Test
  void aServiceThatDoesNotReturnWithItsMachineGetsItsOwnIncident() {
    site.machine("a", false);
    assertEquals(List.of("[WARNING] a is down; puppetmaster (2 still answer)"), site.pass(60));
    site.machine("a", true);
    site.service("a", "puppetmaster", false);
    assertEquals(
        List.of(
            "[OK] a is back after 1m 0s; still failing: puppetmaster",
            "[WARNING] puppetmaster: 1 of 3 down (a), 2 still answer"),
        site.pass(HOUR));
  }

  @Test
  void manyMachinesAreOneMessageAndAStragglerDoesNotHideTheOthersReturn() {
    IntStream.range(0, 17).forEach(i -> site.machine("n" + i, true));
    for (int i = 0; i < 17; i++) {
      site.machine("n" + i, false);
      assertEquals(NOTHING, site.pass(1));
    }
    assertEquals(
        List.of("[WARNING] 17 of 20 machines seem down: probably the network has failed"),
        site.pass(600));
    IntStream.range(1, 17).forEach(i -> site.machine("n" + i, true));
    assertEquals(List.of("[WARNING] 16 of 17 machines are back; n0 is down"), site.pass(HOUR));
    site.apply(new Command.DeregisterNode("n0"));
    assertTrue(site.pass(HOUR).getFirst().startsWith("[GONE] n0 left the cluster after"));
  }

  @Test
  void aRollingRestartSendsNothing() {
    for (int i = 0; i < 1010; i++) {
      if (i < 1000) {
        site.machine("n" + i, false);
        site.service("n" + i, "web", false);
      }
      if (i >= 10) {
        site.machine("n" + (i - 10), true);
        site.service("n" + (i - 10), "web", true);
      }
      assertEquals(NOTHING, site.pass(2));
    }
    assertEquals(NOTHING, site.pass(HOUR));
  }

  @Test
  void flappingIsSaidOnce() {
    for (int i = 0; i < 100; i++) {
      site.service("a", "puppetmaster", i % 2 == 1);
      site.pass(10);
    }
    assertEquals(
        List.of("[WARNING] puppetmaster is flapping on a"),
        site.messages.stream().map(each -> each.subject()).toList());
    assertTrue(site.pass(HOUR).getFirst().startsWith("[OK] puppetmaster has recovered"));
  }

  @Test
  void slowFlappingEndsItsMessagesAfterTheFourthFailure() {
    for (int i = 0; i < 100; i++) {
      site.service("a", "puppetmaster", i % 2 == 1);
      site.pass(60);
    }
    assertEquals(7, site.messages.size());
  }

  @Test
  void oneReminderADayUntilTheAcknowledgement() {
    Command ack =
        new AlertCommands.Acknowledge(
            "PuppetMaster", new Incident.Acknowledgement("ops", "new disk", 1));
    assertInstanceOf(Command.Result.Conflict.class, site.apply(ack));
    site.service("a", "puppetmaster", false);
    assertEquals(1, site.pass(DAY).size());
    assertEquals(
        List.of("[WARNING] reminder: puppetmaster: 1 of 3 down (a), 2 still answer"),
        site.pass(HOUR));
    assertInstanceOf(Command.Result.Done.class, site.apply(ack));
    assertEquals(NOTHING, site.pass(2 * DAY));
    MASTERS.forEach(node -> site.service(node, "puppetmaster", true));
    assertEquals(1, site.pass(HOUR).size());
    site.service("a", "puppetmaster", false);
    assertEquals(1, site.pass(HOUR).size());
  }

  @Test
  void maintenanceIsSilentAlsoWhenItBeginsDuringAnIncident() {
    site.maintenance("a", true);
    site.service("a", "puppetmaster", false);
    site.machine("a", false);
    assertEquals(NOTHING, site.pass(HOUR));
    site.service("b", "puppetmaster", false);
    assertEquals(
        List.of("[WARNING] puppetmaster: 1 of 2 down (b), 1 still answers"), site.pass(HOUR));
    site.maintenance("b", true);
    assertEquals(NOTHING, site.pass(2 * DAY));
    site.service("b", "puppetmaster", true);
    site.maintenance("b", false);
    assertEquals(1, site.pass(HOUR).size());
  }

  @Test
  void attemptsAtARepairAreNoFlapping() {
    site.service("b", "puppetmaster", false);
    for (int i = 0; i < 10; i++) {
      var _ = site.pass(40);
      site.maintenance("b", i % 2 == 0);
    }
    site.service("b", "puppetmaster", true);
    assertEquals(1, site.pass(60).size());
  }

  @Test
  void aDeclaredServiceThatNeverRegistersIsReportedAfterTwentyMinutes() {
    for (String certname : List.of("a.example.lan", "new.example.lan")) {
      site.apply(
          new Command.KvPut(
              PuppetDeclarations.PREFIX + certname,
              "puppetmaster\n".getBytes(StandardCharsets.UTF_8),
              0,
              OptionalLong.empty()));
    }
    assertEquals(NOTHING, site.pass(1200));
    assertEquals(
        List.of(
            "[WARNING] puppetmaster: declared by Puppet on new.example.lan, but not registered"),
        site.pass(HOUR));
    site.service("new", "puppetmaster", true);
    assertTrue(
        site.pass(60).getFirst().startsWith("[OK] no service is missing on new.example.lan"));
  }

  @Test
  void onlyOneOfTheServersWithoutALeaderSaysSoAfterAMinute() {
    LeaderWatch first = new LeaderWatch("a");
    LeaderWatch second = new LeaderWatch("b");
    for (long now = 0; now < 60_000; now += 1000) {
      assertNull(first.step(now, false, true, Site.TIMING, Site.CONTACTS));
      assertNull(second.step(now, false, false, Site.TIMING, Site.CONTACTS));
    }
    Notification problem = first.step(60_000, false, true, Site.TIMING, Site.CONTACTS);
    assertNotNull(problem);
    assertNull(second.step(60_000, false, false, Site.TIMING, Site.CONTACTS));
    assertNull(first.step(600_000, false, true, Site.TIMING, Site.CONTACTS));
    first = new LeaderWatch("a");
    first.resume(601_000, List.of(problem.incident()));
    assertNull(first.step(601_000, true, true, Site.TIMING, Site.CONTACTS));
    Notification recovery = first.step(631_000, true, true, Site.TIMING, Site.CONTACTS);
    assertNotNull(recovery);
    assertEquals(problem.incident().id(), recovery.incident().id());
  }

  @Test
  void aRiskOfTheWholeFleetIsOneIncident() {
    reportRisk(Risk.CERTIFICATES, "Renew the CA.", "a", "b", "c");
    assertEquals(
        List.of("[WARNING] discovery: certificates expire, reported by a, b, c"), site.pass(HOUR));
    assertTrue(site.messages.getFirst().toString().contains("c: Renew the CA."));
    for (String node : MASTERS) {
      assertEquals(NOTHING, site.pass(100));
      site.apply(new Command.DeregisterService(node, Risk.SERVICE));
    }
    assertEquals(1, site.pass(HOUR).size());
    assertTrue(AlertState.in(site.state).incidents().isEmpty());
  }

  @Test
  void machinesThatUndoAChangeLaterAreNamedInOneUpdate() {
    String subject = "[WARNING] discovery: a change of the configuration was undone, reported by ";
    reportRisk(Risk.CONFIGURATION, "Revert it.", "a");
    assertEquals(List.of(subject + "a"), site.pass(100));
    reportRisk(Risk.CONFIGURATION, "Revert it.", "b");
    assertEquals(NOTHING, site.pass(100));
    reportRisk(Risk.CONFIGURATION, "Revert it.", "c");
    assertEquals(List.of(subject + "a, b, c"), site.pass(HOUR));
  }

  @Test
  void anAcknowledgedRiskIsReportedWhenItSpreads() {
    reportRisk(Risk.CERTIFICATES, "Renew it.", "a");
    assertEquals(1, site.pass(60).size());
    site.acknowledge(Risk.SERVICE, 0);
    reportRisk(Risk.CERTIFICATES, "Renew it.", "b");
    assertEquals(
        List.of("[WARNING] discovery: certificates expire, reported by a, b"), site.pass(3 * HOUR));
  }

  @Test
  void aRebootDoesNotEndTheRiskOfItsMachine() {
    site.boot("a", true, "puppetmaster");
    reportRisk(Risk.CERTIFICATES, "Renew it.", "a");
    assertEquals(1, site.pass(60).size());
    site.shutDown("a");
    site.expect(300);
    site.boot("a", true, "puppetmaster");
    site.expect(60);
    reportRisk(Risk.CERTIFICATES, "Renew it.", "a");
    site.expect(HOUR);
  }

  private void reportRisk(Risk risk, String output, String... nodes) {
    Check check =
        Samples.check(risk.checkId(), Risk.SERVICE, "ttl", CheckStatus.WARNING)
            .withResult(CheckStatus.WARNING, output);
    for (String node : nodes) {
      site.apply(
          new Command.Register(
              Node.ofAgent(node, "", "192.0.2.1"),
              true,
              List.of(Service.of(Risk.SERVICE, Risk.SERVICE, 0)),
              List.of(check)));
    }
  }
}
