package io.discovery.timeline.core.derive;

import static io.discovery.timeline.core.derive.TestLog.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.notify.part.AlertCommands;
import io.discovery.notify.part.AlertMessage;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silence;
import io.discovery.timeline.core.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncidentEventsTest {
  private final TestLog log = new TestLog(false);

  /** Without members, it closes the incident; with an empty subject, it has no message. */
  private Command decide(String subject, boolean urgent, String... members) {
    List<String> web = List.of("web");
    Incident.LastMessage last = new Incident.LastMessage("down", urgent, 0, 1);
    Incident incident =
        new Incident("i", Incident.Kind.SERVICE, List.of(members), web, List.of(), NOW, last, null);
    return new AlertCommands.Decide(
        AlertState.in(log.state).version(),
        members.length == 0 ? List.of() : List.of(incident),
        members.length == 0 ? List.of("i") : List.of(),
        subject.isEmpty()
            ? List.of()
            : List.of(
                new AlertMessage(subject, "i", "", "", web, 0, 0, subject, "", List.of("ops"))));
  }

  @Test
  void eachMessageIsAnEventWithItsSubjectAndContacts() {
    Command acknowledge =
        new AlertCommands.Acknowledge("web", new Incident.Acknowledgement("bob", "known", 0));
    log.expect(acknowledge);
    log.expect(decide("one", false, "a\tw"), "incident.opened a web i one; message to ops");
    log.expect(acknowledge, "operator.action web incident.acknowledge known");
    log.expect(
        decide("", false, "a\tw", "b\tw"),
        "incident.updated web i it has spread to further machines; no message yet");
    log.expect(decide("all", true, "a\tw", "b\tw"), "incident.escalated web i all; message to ops");
    log.expect(
        new AlertCommands.Delivery("all", "ops", true, new AlertState.Failure("ops", "550", 0)),
        "incident.undelivered web i all has not reached ops, and is given up: 550");
    log.expect(decide("less", false, "b\tw"), "incident.updated web i less; message to ops");
    log.expect(decide("over", false), "incident.closed b web i over; message to ops");
  }

  @Test
  void aPlannedSilenceHasABeginningAndAnEnd_andIsNamedBesideAFailure() {
    Derivation derivation = new Derivation(false);
    Silence silence =
        new Silence(new Silence.Target(Silence.Kind.SERVICE, "web"), "al", "upgrade", 20, 40);
    List<Command> commands =
        List.of(
            new AlertCommands.AddSilence(silence, 0),
            result(CheckStatus.PASSING),
            result(CheckStatus.CRITICAL),
            result(CheckStatus.PASSING),
            result(CheckStatus.CRITICAL));
    List<String> found = new ArrayList<>();
    long now = 1;
    for (Command each : commands) {
      for (Event event : derivation.of(log.entry(each, now))) {
        if (event.text().equals("upgrade")) {
          String name = event.subject().isEmpty() ? event.kind().label() : event.subject();
          found.add(name + " " + (event.millis() - event.durationMillis()));
        }
      }
      now += 11;
    }

    assertEquals(
        List.of("silence.write 1", "incident.silenced 23", "silence.begin 20", "silence.expire 40"),
        found);
  }

  private static Command result(CheckStatus status) {
    return TestLog.register(
        "a", Service.of("web", "web", 80), TestLog.check("c", "web", status, ""));
  }
}
