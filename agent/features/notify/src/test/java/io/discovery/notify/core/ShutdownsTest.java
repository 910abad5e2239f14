package io.discovery.notify.core;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.notify.part.AlertState;
import io.discovery.rolling.part.RollingCommands;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Machines that leave cleanly. The machine a runs db and web, b and c run web. */
class ShutdownsTest {
  private static final String LOST = "[URGENT] a is down; nobody answers for db";
  private static final int HOUR = 3600;

  private final Site site = new Site();

  @BeforeEach
  void healthy() {
    site.boot("a", true, "db", "web");
    site.boot("b", true, "web");
    site.boot("c", true, "web");
    site.expect(60);
  }

  @Test
  void aLastInstanceIsOneUrgentMessageAndOneRecovery() {
    site.service("a", "db", false);
    site.expect(5);
    site.shutDown("a");
    site.expect(35, LOST);
    assertContains(site.messages.getFirst().text(), "See wiki/db", "discovery retire a");
    site.expect(HOUR);
    site.machine("a", true);
    site.expect(3);
    site.boot("a", false, "db", "web");
    site.expect(200);
    site.boot("a", true, "db", "web");
    site.expect(HOUR, "[OK] a is back after 1h 0m");
  }

  @Test
  void aMachineThatReturnsWithoutTheLastInstanceHasNotRecovered() {
    site.shutDown("a");
    site.expect(60, LOST);
    site.machine("a", true);
    site.service("a", "web", true);
    site.expect(HOUR, "[URGENT] db: nobody answers, 1 of 1 down (a)");
  }

  @Test
  void anOutageThatOutlastsTheReturnOfItsMachineStaysOneIncident() {
    site.shutDown("a");
    site.expect(60, LOST);
    site.machine("a", true);
    site.service("a", "web", true);
    site.apply(new ExpectedCommands.Declare("a", List.of("web"), false, true, List.of()));
    site.expect(600, "[URGENT] db: nobody answers, 1 of 1 down (a)");
    assertEquals(List.of("db: nobody answers, 1 of 1 down (a)"), site.present());
    site.boot("a", true, "db", "web");
    site.expect(HOUR, "[OK] db has recovered after 11m 0s: 1 of 1 answer");
    assertEquals(site.messages.getFirst().incident(), site.messages.getLast().incident());
  }

  @Test
  void aReturnedMachineLeavesTheIncidentOfOthersOnceItsServiceHasOne() {
    site.shutDown("a");
    site.machine("b", false);
    site.expect(60, "[URGENT] a, b are down; nobody answers for db");
    site.machine("a", true);
    site.service("a", "web", true);
    site.expect(
        HOUR,
        "[URGENT] db: nobody answers, 1 of 1 down (a)",
        "[WARNING] 1 of 2 machines are back; b is down; web (2 still answer)");
  }

  @Test
  void oneAmongSeveralIsReportedOnlyWhenItIsOverdue() {
    site.shutDown("b");
    site.expect(1195);
    site.expect(10, "[WARNING] b is down; web (2 still answer)");
    site.apply(new ExpectedCommands.Retire("b", "ann"));
    site.expect(60, "[OK] b was removed after 20m 5s");
  }

  @Test
  void theShutdownOfAFailedInstanceIsNoRecovery() {
    site.service("a", "db", false);
    site.expect(60, "[URGENT] db: nobody answers, 1 of 1 down (a)");
    site.shutDown("a");
    site.expect(600);
    site.boot("a", true, "db", "web");
    site.expect(HOUR, "[OK] db has recovered after 11m 0s: 1 of 1 answer");
  }

  @Test
  void aFailureBesideRebootsIsOneMessage() {
    site.shutDown("b");
    site.shutDown("c");
    site.expect(120);
    site.service("a", "web", false);
    site.expect(600, "[URGENT] web: nobody answers, 3 of 3 down (a, b, c)");
  }

  @Test
  void theShutdownOfThreeQuartersIsNoReboot() {
    site.boot("d", true, "web");
    List.of("b", "c", "d").forEach(site::shutDown);
    site.expect(60, "[WARNING] b, c, d are down; web (1 still answers)");
  }

  @Test
  void theExpiryOfAnAbsenceIsNoRecovery() {
    site.shutDown("a");
    site.expect(60, LOST);
    site.now += Absence.MAX_MILLIS;
    site.apply(new ExpectedCommands.Expire());
    site.expect(HOUR, "[GONE] a did not return within 7d 0h; no further message follows");
    assertTrue(AlertState.in(site.state).incidents().isEmpty());
  }

  @Test
  void severalPlannedStopsAreNoFlapping() {
    for (int i = 0; i < 6; i++) {
      site.service("b", "web", false);
      site.expect(5);
      site.shutDown("b");
      site.expect(20);
      site.boot("b", false, "web");
      site.expect(40);
      site.service("b", "web", true);
      site.expect(20);
    }
    site.expect(HOUR);
  }

  @Test
  void aTotalOutageDoesNotWaitForTheServicesOfAReturnedMachine() {
    site.service("a", "db", false);
    site.machine("a", false);
    site.expect(1);
    site.machine("a", true);
    site.expect(31, "[URGENT] db: nobody answers, 1 of 1 down (a)");
    site.expect(100);
    site.service("a", "db", true);
    site.expect(HOUR, "[OK] db has recovered after 2m 12s: 1 of 1 answer");
  }

  @Test
  void aFailureFromBeforeARestartOfTheServerKeepsItsBeginning() {
    long failed = site.now;
    site.service("a", "db", false);
    site.expect(20);
    site.restartServer();
    site.expect(1);
    var item = new Notification.Item("A", "db", "db", site.now - 1000, List.of());

    assertTrue(site.notifier.mayBeOlder(item, Site.TIMING));
    assertTrue(site.notifier.backdate(item, failed));
    site.expect(60, "[URGENT] db: nobody answers, 1 of 1 down (a)");
    assertEquals(failed, site.messages.getFirst().sinceMillis());
  }

  @Test
  void aShutdownInMaintenanceSendsNothing() {
    site.maintenance("a", true);
    site.shutDown("a");
    site.expect(HOUR);
  }

  @Test
  void aServerMayRebootOrBeReinstalledOften_butAFailureAfterItsReturnIsReported() {
    for (int i = 0; i < Signal.FLAPS; i++) {
      site.apply(new RollingCommands.Stop("b"));
      site.machine("b", false);
      Node node = Node.ofAgent("b", "id" + i / 2, "192.0.2.1");
      site.apply(new Command.Register(node, false, List.of(), List.of()));
      site.expect(40);
      site.machine("b", true);
      site.expect(5);
    }
    site.machine("b", false);
    site.expect(35, "[WARNING] b is down; web (2 still answer)");
  }

  @ParameterizedTest
  @CsvSource({"false, 1195", "true, 25"})
  void aNewLeaderKnowsWhetherAStoppedServerWasBack(boolean wasBack, int silentSeconds) {
    site.apply(new RollingCommands.Stop("b"));
    site.machine("b", false);
    site.machine("b", wasBack);
    site.machine("b", false);
    site.expect(1);
    site.restartServer();
    site.expect(silentSeconds);
    site.expect(15, "[WARNING] b is down; web (2 still answer)");
  }

  @Test
  void aCrashOfTheLastServerSoonAfterItsRebootIsNoShutdown() {
    site.apply(new RollingCommands.Stop("b"));
    site.service("b", "web", false);
    site.service("b", "web", true);
    site.machine("b", false);
    site.expect(35, "[WARNING] b is down; web (2 still answer)");
  }

  @Test
  void aMachineThatHasGoneWithTheServersGetsTheTimeOfABoot() {
    Node node = Node.ofAgent("b", "", "192.0.2.1");
    site.apply(new Command.Register(node, true, List.of(), List.of(SerfHealth.UNSEEN.check())));
    site.expect(295);
    site.expect(10, "[WARNING] b is down; web (2 still answer)");
  }

  /** Each machine is off for two minutes, and its service needs a further one. */
  @Test
  void aRollingRebootOfAThousandMachinesSendsNothing() {
    IntStream.range(0, 1000).forEach(i -> site.boot("n" + i, true, "web"));
    for (int first = 0; first < 1000; first += 50) {
      List<String> nodes = IntStream.range(first, first + 50).mapToObj(i -> "n" + i).toList();
      nodes.forEach(site::shutDown);
      site.expect(120);
      nodes.forEach(each -> site.boot(each, false, "web"));
      site.expect(60);
      nodes.forEach(each -> site.service(each, "web", true));
    }
    site.expect(HOUR);
  }
}
