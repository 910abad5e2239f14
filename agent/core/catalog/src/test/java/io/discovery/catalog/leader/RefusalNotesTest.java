package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A machine that has failed and is refused a connection, and one whose updates are refused. */
class RefusalNotesTest {
  private final AgentContacts contacts = new AgentContacts();
  private final HealthTrust trust = new HealthTrust(Duration.ofDays(3), "consul");
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
  private long now;

  private List<String> notesAfter(int seconds, MemberStatus first, boolean refused) {
    List<Agent> agents =
        List.of(
            new Agent("a", "", "192.0.2.1", first),
            new Agent("b", "", "192.0.2.2", MemberStatus.ALIVE));
    UUID second = new UUID(0, 2);
    for (int i = 0; i < seconds; i++) {
      now += HealthTrust.STEP_NANOS;
      contacts.called(now, second, "b", false, state.registry());
      if (refused) {
        contacts.refusedAt(now, "192.0.2.1", i % 2 == 0 ? "revoked" : "other", state.registry());
        Command update = new Command.DeregisterCheck("b", Check.SERF_HEALTH);
        contacts.refused(now, second, "b", update, "no token", state.registry());
      }
      var input = new Reconciliation.Input(true, state, "server", agents, true);
      var evidence = new Evidence(contacts.report(now, "server", 0), false);
      for (Command each : trust.step(now, input, evidence).commands()) {
        state = Samples.after(state, each);
      }
    }
    return state.registry().nodes().values().stream()
        .flatMap(node -> node.checks().values().stream())
        .map(check -> SerfHealth.refusal(check.value()))
        .toList();
  }

  @Test
  void theReasonIsNotedOnce_andStaysAsLongAsTheRefusal() {
    assertEquals(List.of("", ""), notesAfter(1, MemberStatus.ALIVE, false));
    assertEquals(List.of("revoked", "no token"), notesAfter(32, MemberStatus.FAILED, true));
    long index = state.index();
    var _ = notesAfter(60, MemberStatus.FAILED, true);
    assertEquals(index, state.index());
    assertEquals(List.of("", ""), notesAfter(62, MemberStatus.FAILED, false));
  }
}
