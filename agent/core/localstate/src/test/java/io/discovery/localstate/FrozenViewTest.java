package io.discovery.localstate;

import static io.discovery.localstate.SimulatedMachine.SECOND;
import static io.discovery.localstate.SimulatedMachine.declares;
import static io.discovery.localstate.SimulatedMachine.service;
import static io.discovery.localstate.SimulatedMachine.tcp;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.Declaration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server whose disk hangs: its writes reach the leader, but it never sees them. */
class FrozenViewTest {
  private final SimulatedMachine m = SimulatedMachine.ready(Duration.ofSeconds(1));

  private void applyUnseen() {
    while (!m.submitted.isEmpty()) {
      Output.Submission next = m.submitted.remove();
      m.take(new Input.Settled(next.number(), m.outcome(m.apply(next.command()))));
    }
  }

  private CheckStatus inCatalogAfterResults(CheckStatus status) {
    for (int i = 0; i < 30; i++) {
      m.pass(SECOND);
      if (!m.running.isEmpty()) {
        m.ends("web_tcp", status, "output");
      }
      applyUnseen();
    }
    return m.catalog.registry().instances("web").getFirst().status();
  }

  @Test
  void aReturnToTheStatusOfTheViewIsWritten() {
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.finds("web_tcp", CheckStatus.PASSING, "output");
    m.commit();
    assertEquals(CheckStatus.CRITICAL, inCatalogAfterResults(CheckStatus.CRITICAL));
    assertEquals(CheckStatus.PASSING, inCatalogAfterResults(CheckStatus.PASSING));
  }

  @Test
  void whatTheViewNeverHadIsRemovedAgain() {
    m.declare("web.json", declares(service("web", tcp("web_tcp", "web"))));
    m.file(
        "more.json",
        new Declaration(List.of(service("db")), List.of(SimulatedMachine.ttl("disk", ""))));
    assertEquals(CheckStatus.CRITICAL, inCatalogAfterResults(CheckStatus.PASSING));
    assertEquals(1, m.catalog.registry().instances("db").size());
    m.remove("more.json");
    assertEquals(CheckStatus.PASSING, inCatalogAfterResults(CheckStatus.PASSING));
    assertEquals(List.of(), m.catalog.registry().instances("db"));
  }

  @Test
  void aServiceThatIsDeclaredAgainStaysWhileItWaitsForItsChecks() {
    m.file("db.json", declares(service("db")));
    while (m.submitted.isEmpty()) {
      m.pass(SECOND / 10);
    }
    applyUnseen();
    m.pass(AntiEntropy.TIMEOUT - SECOND / 5);
    m.remove("db.json");
    m.file("db.json", declares(service("db")));
    for (int i = 0; i < 30; i++) {
      m.pass(SECOND / 10);
      applyUnseen();
      assertEquals(1, m.catalog.registry().instances("db").size());
    }
  }
}
