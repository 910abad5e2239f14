package io.discovery.localstate;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static io.discovery.catalog.registry.CheckStatus.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks whose status changes frequently. */
class FlappingTest {
  private final SimulatedMachine machine = SimulatedMachine.ready();

  private void declare(int failures, ResultHandling.Flaps flaps) {
    ResultHandling handling =
        new ResultHandling(
            0, failures, failures, Duration.ZERO, Duration.ZERO, ResultHandling.MAX_OUTPUT, flaps);
    CheckDefinition plain = SimulatedMachine.tcp("port", "web");
    CheckDefinition check = SimulatedMachine.with(plain, handling);
    machine.declare("web.json", SimulatedMachine.declares(SimulatedMachine.service("web", check)));
  }

  private void then(CheckStatus... found) {
    for (CheckStatus each : found) {
      while (machine.run("port").isEmpty()) {
        machine.pass(SimulatedMachine.SECOND);
      }
      machine.finds("port", each, "said " + each);
    }
  }

  private List<String> logged() {
    return machine.notices.stream().filter(each -> each.contains("flapping")).toList();
  }

  @Test
  void theLatestChangesHaveTheHighestWeight() {
    Flapping flapping = new Flapping();
    ResultHandling.Flaps never = new ResultHandling.Flaps(100, 101, false);
    flapping.count(PASSING, never);
    assertEquals(0, flapping.percent());
    flapping.count(CRITICAL, never);
    assertEquals(6.25, flapping.percent(), 1e-9);
    for (int i = 0; i < 19; i++) {
      flapping.count(CRITICAL, never);
    }
    assertEquals(3.75, flapping.percent(), 1e-9, "the earliest");
    flapping.count(CRITICAL, never);
    assertEquals(0, flapping.percent(), "forgotten");
    for (int i = 0; i < 10; i++) {
      flapping.count(WARNING, never);
      flapping.count(PASSING, never);
    }
    assertEquals(100, flapping.percent(), 1e-9);
  }

  @Test
  void theStartAndTheEndOfFlappingAreLoggedOnceAndTheStatusStillChanges() {
    declare(0, ResultHandling.Flaps.DEFAULT);
    then(PASSING, CRITICAL, PASSING, CRITICAL, PASSING);
    assertEquals(List.of(), logged(), "two outages are not flapping");
    then(CRITICAL, PASSING);
    assertEquals(
        List.of(
            "check started flapping id=port service=web change=36%; its status changes too often;"
                + " to see its results, run: discovery history port"),
        logged());
    assertEquals(Set.of("port"), machine.view.flapping());
    assertTrue(
        machine.state.serviceReport(machine.now, "web").declared().get(0).checks().stream()
            .anyMatch(ServiceReport.Measured::flapping));
    then(CRITICAL);
    assertEquals(CRITICAL, machine.status("port"));
    then(PASSING);
    assertEquals(PASSING, machine.status("port"));
    for (int i = 0; i < 20; i++) {
      then(PASSING);
    }
    assertEquals(2, logged().size(), logged().toString());
    assertTrue(
        logged().getLast().startsWith("check stopped flapping id=port"), logged().toString());
    assertEquals(Set.of(), machine.view.flapping());
  }

  @Test
  void aHeldCheckKeepsItsWorstStatusWhileItIsFlapping() {
    declare(0, new ResultHandling.Flaps(20, 30, true));
    then(PASSING, CRITICAL, PASSING, CRITICAL, PASSING, CRITICAL);
    machine.commands = 0;
    for (int i = 0; i < 10; i++) {
      then(PASSING);
      assertEquals(CRITICAL, machine.status("port"));
      then(CRITICAL);
    }
    assertTrue(machine.commands <= 1, machine.commands + " commands while it flaps");
    assertEquals(
        "Held while flapping: said CRITICAL",
        Objects.requireNonNull(machine.inCatalog("port")).output());
    int quiet = 0;
    while (machine.status("port") == CRITICAL) {
      then(PASSING);
      quiet++;
    }
    assertTrue(quiet > 10 && quiet < 21, "held for " + quiet + " good results");
    assertEquals("said PASSING", Objects.requireNonNull(machine.inCatalog("port")).output());
  }

  @Test
  void aCheckKeepsFlappingOverAReloadAndAChangeOfItsThresholds() {
    declare(0, new ResultHandling.Flaps(20, 30, true));
    then(PASSING, CRITICAL, PASSING, CRITICAL, PASSING, CRITICAL, PASSING);
    declare(0, new ResultHandling.Flaps(10, 50, true));
    machine.take(new Input.Reloaded());
    assertEquals(Set.of("port"), machine.view.flapping());
    then(PASSING);
    assertEquals(CRITICAL, machine.status("port"));
    machine.undeclare("web.json");
    assertEquals(Set.of(), machine.view.flapping());
  }

  @Test
  void unconfirmedResultsDoNotCauseFlapping() {
    declare(2, ResultHandling.Flaps.DEFAULT);
    for (int i = 0; i < 20; i++) {
      then(PASSING, CRITICAL);
    }
    assertEquals(List.of(), logged());
  }

  @Test
  void reportsOfTtlChecksCanCauseFlapping() {
    machine.file("job.json", SimulatedMachine.declares(SimulatedMachine.ttl("job", "")));
    for (int i = 0; i < 4; i++) {
      machine.take(new Input.Report(machine.ticket(), "job", PASSING, "begun"));
      machine.take(new Input.Report(machine.ticket(), "job", WARNING, "late"));
    }
    assertEquals(Set.of("job"), machine.view.flapping());
  }
}
