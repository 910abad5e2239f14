package io.discovery.notify.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.alerts.Risk;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Silence;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What leaves the catalog for good. The machine a declares db, and b has job from the API. */
class RemovalsTest {
  private static final String REMOVED = "[WARNING] db: the last instance was removed";
  private static final int HOUR = 3600;

  private final Site site = new Site();

  @BeforeEach
  void healthy() {
    site.boot("a", true, "db");
    site.boot("b", true);
    site.service("b", "job", true);
    site.expect(60);
  }

  private void withdraw(String node, String service) {
    site.apply(new Command.DeregisterService(node, service));
    site.boot(node, true);
  }

  private void leave(String node) {
    site.apply(new ExpectedCommands.Leave(node));
    site.shutDown(node);
  }

  @Test
  void aWithdrawnLastInstanceIsOneMessageAcrossRestartsOfTheServer() {
    withdraw("a", "db");
    site.expect(10);
    site.restartServer();
    site.expect(60, REMOVED);
    assertTrue(AlertState.in(site.state).incidents().isEmpty());
    site.restartServer();
    site.expect(HOUR);
  }

  @Test
  void aRetirementReportsOnlyDeclaredServices() {
    leave("a");
    leave("b");
    site.expect(HOUR, REMOVED);
  }

  @Test
  void aServiceThatMovesSendsNothing() {
    withdraw("a", "db");
    site.expect(10);
    site.boot("b", true, "db");
    site.expect(HOUR);
  }

  @Test
  void aSilencedRemovalSendsNothing() {
    var _ = site.silence(Silence.Kind.SERVICE, "db", 0, 600);
    withdraw("a", "db");
    site.expect(HOUR);
  }

  @Test
  void theEndOfAnIncidentIsTheOnlyMessageAboutItsRemoval() {
    site.service("a", "db", false);
    site.expect(60, "[URGENT] db: nobody answers, 1 of 1 down (a)");
    withdraw("a", "db");
    site.expect(HOUR, "[OK] db was removed after 1m 0s");
  }

  @Test
  void aCommitThatRemovesManyServicesWithinHalfAnHourIsAFewMessages() {
    IntStream.range(0, 45).forEach(i -> site.boot("n" + i, true, "s" + i));
    for (int i = 0; i < 45; i++) {
      withdraw("n" + i, "s" + i);
      var _ = site.pass(40);
    }
    var _ = site.pass(HOUR);
    assertEquals(4, site.messages.size());
    assertEquals(45, site.messages.stream().mapToInt(each -> each.services().size()).sum());
  }

  @Test
  void theShutdownOfAFailedInstanceFromTheApiIsNoRecovery() {
    site.service("b", "job", false);
    site.expect(60, "[URGENT] job: nobody answers, 1 of 1 down (b)");
    site.shutDown("b");
    site.expect(
        HOUR, "[GONE] job is no longer registered on b after 1m 0s: no instance is in service");
    assertEquals("ok", site.messages.getLast().severity());
    assertTrue(AlertState.in(site.state).incidents().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRiskIsNotOverWhenItsReporterCrashes(boolean serverRestarts) {
    site.risk("a", Risk.CERTIFICATES);
    site.expect(60, "[WARNING] discovery: certificates expire, reported by a");
    site.machine("a", false);
    if (serverRestarts) {
      site.restartServer();
    }
    assertEquals(
        List.of("[GONE] discovery: \"certificates expire\" may persist; a can no longer report it"),
        site.pass(HOUR).stream().filter(each -> each.contains("discovery:")).toList());
  }
}
