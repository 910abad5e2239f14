package io.discovery.notify.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.rolling.part.RollingPart;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No notification is lost or written twice. */
class AlertStateTest {
  private static final Incident.Acknowledgement KNOWN =
      new Incident.Acknowledgement("ann", "known", 5);

  private final History history = new History(new AlertPart(), new RollingPart());

  private static Incident incident(Incident.Kind kind) {
    return new Incident(
        "i",
        kind,
        List.of("n1"),
        List.of("web"),
        List.of("ops"),
        1,
        new Incident.LastMessage("down", true, 2, 3),
        null);
  }

  private static AlertMessage message(String id, String... contacts) {
    return new AlertMessage(
        id, "i", "problem", "urgent", List.of("web"), 1, 2, "subject", "text", List.of(contacts));
  }

  private AlertState state() {
    return AlertState.in(history.now());
  }

  /** Applies the command as read from the log; returns whether it took effect. */
  private boolean apply(Command command) {
    assertEquals(command, History.readBack(command, new AlertPart(), new RollingPart()));
    return history.apply(command).result() instanceof Command.Result.Done;
  }

  private void open(Incident.Kind kind, AlertMessage... messages) {
    assertTrue(
        apply(
            new AlertCommands.Decide(
                state().version(), List.of(incident(kind)), List.of(), List.of(messages))));
  }

  private void failDelivery(String contact, String text, long millis) {
    assertTrue(
        apply(
            new AlertCommands.Delivery(
                "m", contact, false, new AlertState.Failure(contact, text, millis))));
  }

  @Test
  void aDecisionOnAnOldVersionChangesNothing() {
    open(Incident.Kind.SERVICE, message("m", "ops"));
    AlertState before = state();
    assertFalse(apply(new AlertCommands.Decide(0, List.of(), List.of("i"), before.outbox())));
    assertEquals(before, state());
  }

  @Test
  void aMessageWaitsUntilEveryContactHasIt() {
    open(Incident.Kind.SERVICE, message("m", "ops", "dev"), message("nobody"), message("n", "ops"));
    assertEquals(2, state().outbox().size());
    failDelivery("dev", "timeout", 1);
    assertTrue(apply(new AlertCommands.Delivery("m", "ops", true, null)));
    assertEquals(List.of(message("m", "dev"), message("n", "ops")), state().outbox());
    assertTrue(apply(new AlertCommands.Delivery("m", "dev", true, null)));
    assertEquals(List.of(message("n", "ops")), state().outbox());
    assertTrue(state().failures().isEmpty());
  }

  @Test
  void aFailureKeepsItsBeginningAndTheOldestIsDroppedAtTheLimit() {
    for (int i = 0; i <= AlertState.MAX_FAILURES; i++) {
      failDelivery("c" + i, "timeout", i);
    }
    failDelivery("c1", "refused", 999);
    assertEquals(AlertState.MAX_FAILURES, state().failures().size());
    assertFalse(state().failures().containsKey("c0"));
    assertEquals(new AlertState.Failure("c1", "refused", 1), state().failures().get("c1"));
  }

  @ParameterizedTest
  @CsvSource({
    "SERVICE, WEB, true",
    "SERVICE, n1, false",
    "MACHINES, N1, true",
    "MACHINES, n2, false"
  })
  void anIncidentIsAcknowledgedByItsServiceOrMachine(
      Incident.Kind kind, String name, boolean found) {
    open(kind);
    assertEquals(found, apply(new AlertCommands.Acknowledge(name, KNOWN)));
    assertEquals(found ? incident(kind).with(KNOWN) : incident(kind), state().incidents().get("i"));
  }

  @Test
  void aSnapshotKeepsIncidentsMessagesAndFailures() {
    open(Incident.Kind.SERVICE, message("m", "ops"), message("a", "dev"));
    assertTrue(apply(new AlertCommands.Acknowledge("web", KNOWN)));
    failDelivery("ops", "timeout", 7);
    assertEquals(state(), AlertState.in(History.readBack(history.now())));
  }
}
