package io.discovery.localstate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ResultHandling;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that require several consecutive results, and services that are deregistered after a
 * critical time.
 */
class ConfirmedResultsTest {
  private static final Duration NEVER = Duration.ZERO;

  private final SimulatedMachine machine = SimulatedMachine.ready();

  @Test
  void aReportStaysValidWhenItsCheckGetsAnotherTtl() {
    machine.take(new Input.RegisterCheck(machine.ticket(), SimulatedMachine.ttl("job", "")));
    machine.take(new Input.Report(machine.ticket(), "job", CheckStatus.PASSING, "done"));

    CheckKind longer = new CheckKind.Ttl(Duration.ofMinutes(5));
    machine.handle(
        new Input.RegisterCheck(machine.ticket(), SimulatedMachine.check("job", "", longer)));

    assertEquals(CheckStatus.PASSING, Objects.requireNonNull(machine.inCatalog("job")).status());
    assertEquals("done", Objects.requireNonNull(machine.inCatalog("job")).output());
  }

  private static CheckDefinition with(CheckDefinition check, ResultHandling handling) {
    return SimulatedMachine.with(check, handling);
  }

  private static ResultHandling rows(int successes, int warning, int critical) {
    return new ResultHandling(
        successes, warning, critical, Duration.ZERO, NEVER, 4096, ResultHandling.Flaps.DEFAULT);
  }

  private void declare(ResultHandling handling) {
    CheckDefinition check = with(SimulatedMachine.tcp("port", "web"), handling);
    machine.declare("web.json", SimulatedMachine.declares(SimulatedMachine.service("web", check)));
  }

  /** Ends the next run of the check with this status. */
  private void then(CheckStatus found) {
    while (machine.run("port").isEmpty()) {
      machine.pass(SimulatedMachine.SECOND);
    }
    machine.finds("port", found, "said " + found);
  }

  private String output() {
    return Objects.requireNonNull(machine.view.checks().get("port")).output();
  }

  private void shows(CheckStatus status) {
    assertEquals(status, machine.status("port"));
  }

  @Test
  void theStatusChangesOnlyAfterConsecutiveResults() {
    declare(rows(2, 2, 3));
    then(CheckStatus.PASSING);
    shows(CheckStatus.PASSING);
    then(CheckStatus.CRITICAL);
    shows(CheckStatus.PASSING);
    assertEquals("said PASSING", output());
    then(CheckStatus.CRITICAL);
    shows(CheckStatus.WARNING);
    assertEquals("said CRITICAL", output());
    then(CheckStatus.CRITICAL);
    shows(CheckStatus.CRITICAL);
    then(CheckStatus.PASSING);
    shows(CheckStatus.CRITICAL);
    then(CheckStatus.PASSING);
    shows(CheckStatus.PASSING);
  }

  @Test
  void aGoodResultResetsTheCountOfFailures() {
    declare(rows(0, 3, 3));
    then(CheckStatus.PASSING);
    for (int i = 0; i < 4; i++) {
      then(CheckStatus.CRITICAL);
      then(CheckStatus.CRITICAL);
      then(CheckStatus.PASSING);
      shows(CheckStatus.PASSING);
    }
  }

  @Test
  void afterARestartFailuresAreCountedFromZero() {
    declare(rows(0, 2, 2));
    then(CheckStatus.PASSING);
    machine.restart(new Settings(SimulatedMachine.NODE, Declaration.NONE, Duration.ZERO, 7));
    then(CheckStatus.CRITICAL);
    shows(CheckStatus.PASSING);
    then(CheckStatus.CRITICAL);
    shows(CheckStatus.CRITICAL);
  }

  @Test
  void anUnconfirmedResultIsCheckedAgainAtTheRetryInterval() {
    declare(
        new ResultHandling(
            0, 3, 3, Duration.ofSeconds(1), NEVER, 4096, ResultHandling.Flaps.DEFAULT));
    then(CheckStatus.PASSING);
    then(CheckStatus.CRITICAL);
    machine.pass(SimulatedMachine.SECOND);
    assertTrue(machine.run("port").isPresent());
    machine.finds("port", CheckStatus.PASSING, "");
    machine.pass(SimulatedMachine.SECOND);
    assertFalse(machine.run("port").isPresent(), "confirmed, but run again");
  }

  @Test
  void aServiceThatIsCriticalForTooLongIsDeregisteredUntilItsFileChanges() {
    declare(
        new ResultHandling(
            0, 0, 0, Duration.ZERO, Duration.ofMinutes(2), 4096, ResultHandling.Flaps.DEFAULT));
    then(CheckStatus.PASSING);
    then(CheckStatus.CRITICAL);
    machine.pass(60 * SimulatedMachine.SECOND);
    then(CheckStatus.PASSING);
    then(CheckStatus.CRITICAL);
    machine.passAndCommit(100 * SimulatedMachine.SECOND);
    assertTrue(machine.hasService("web"), "a good result must reset the time");
    machine.passAndCommit(21 * SimulatedMachine.SECOND);
    assertFalse(machine.hasService("web"));
    machine.passAndCommit(3600 * SimulatedMachine.SECOND);
    assertFalse(machine.hasService("web"), "it must not return by itself");
    machine.declare("web.json", SimulatedMachine.declares(SimulatedMachine.service("web")));
    assertTrue(machine.hasService("web"));
  }

  @Test
  void aServiceOfTheApiIsDeletedAfterTheCriticalTime() {
    ResultHandling handling =
        new ResultHandling(
            0, 0, 0, Duration.ZERO, Duration.ofMinutes(1), 4096, ResultHandling.Flaps.DEFAULT);
    CheckDefinition check = with(SimulatedMachine.ttl("port", "web"), handling);
    machine.handle(
        new Input.Register(machine.ticket(), SimulatedMachine.service("web", check), false));
    machine.passAndCommit(81 * SimulatedMachine.SECOND);
    assertFalse(machine.hasService("web"));
    assertTrue(machine.stored.contains(new Output.Storing.DropService("web")));
  }

  @Test
  void outputsAreCutAtTheConfiguredSize() {
    declare(new ResultHandling(0, 0, 0, Duration.ZERO, NEVER, 10, ResultHandling.Flaps.DEFAULT));
    machine.finds("port", CheckStatus.PASSING, "0123456789abcdef");
    assertEquals("0123456789 ... (16 bytes)", output());
  }

  @Test
  void checksThatHangDoNotDelayOthers() {
    Declaration hanging =
        new Declaration(
            List.of(),
            IntStream.range(0, 100)
                .mapToObj(i -> SimulatedMachine.script("hangs" + i, ""))
                .toList());
    machine.file("hanging.json", hanging);
    machine.pass(3 * SimulatedMachine.SECOND);
    machine.file("quick.json", SimulatedMachine.declares(SimulatedMachine.script("quick", "")));
    machine.pass(SimulatedMachine.SECOND);
    assertTrue(machine.run("quick").isPresent());
  }
}
