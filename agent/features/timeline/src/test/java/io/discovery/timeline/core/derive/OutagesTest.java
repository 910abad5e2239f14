package io.discovery.timeline.core.derive;

import static io.discovery.timeline.core.derive.TestLog.check;
import static io.discovery.timeline.core.derive.TestLog.register;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.timeline.core.EventKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
  private static final Service WEB = Service.of("web", "web", 80);

  private final TestLog log = new TestLog(false);
  private Derivation derivation = started();
  private long now;

  OutagesTest() {
    for (String node : List.of("a", "b")) {
      expect(result(node, CheckStatus.CRITICAL));
      expect(result(node, CheckStatus.PASSING));
      expect(new ExpectedCommands.Declare(node, List.of("web"), false));
    }
  }

  private static Derivation started() {
    Derivation started = new Derivation(false);
    started.deriveIncidents(true);
    return started;
  }

  private static Command result(String node, CheckStatus status) {
    return register(node, WEB, SerfHealth.ALIVE.check(), check("c", "web", status, ""));
  }

  /** Each command takes a millisecond. */
  private void expect(Command command, String... incidents) {
    assertEquals(
        List.of(incidents),
        derivation.of(log.entry(command, ++now)).stream()
            .filter(it -> it.kind().group() == EventKind.Group.INCIDENT)
            .map(it -> it.kind().label() + " " + it.durationMillis() + " " + it.text())
            .toList());
  }

  @Test
  void anIncidentLastsFromTheFirstFailureToTheLastRecovery() {
    expect(result("a", CheckStatus.CRITICAL), "incident.opened 0 web: 1 of 2 healthy");
    expect(new Command.DeregisterNode("b"), "incident.escalated 0 web: 0 of 2 healthy");
    expect(result("a", CheckStatus.PASSING));
    expect(result("b", CheckStatus.PASSING), "incident.closed 3 web: 2 of 2 healthy");
  }

  @Test
  void aRestartedServerClosesAnIncident() {
    expect(new Command.DeregisterNode("b"), "incident.opened 0 web: 1 of 2 healthy");
    derivation = started();
    expect(new ExpectedCommands.Retire("b", "bob"), "incident.closed 0 web: 1 of 1 healthy");
  }

  @ParameterizedTest
  @CsvSource({"MAINTENANCE", "WEIGHT"})
  void aPlannedRebootIsNoIncident(Intervention.Kind kind) {
    expect(
        register(
            "a", TestLog.service("web", "web", 0, 0), TestLog.intervention(kind, "web", "bob")));
    expect(new Command.DeregisterNode("a"));
    expect(result("a", CheckStatus.PASSING));
  }

  @Test
  void noneIsDerivedBesideANotifier() {
    derivation.deriveIncidents(false);
    expect(result("a", CheckStatus.CRITICAL));
  }
}
