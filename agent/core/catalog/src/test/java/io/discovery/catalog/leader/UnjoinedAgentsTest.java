package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The health of a node that gossip has never reached. */
class UnjoinedAgentsTest {
  private HealthTrust trust = new HealthTrust(Duration.ofDays(3), "consul");
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
  private long now;

  private void apply(Command command) {
    state = Samples.after(state, command);
  }

  private void register(Check... checks) {
    Node node = Node.ofAgent("a", new UUID(1, 1).toString(), "192.0.2.1");
    apply(new Command.Register(node, false, List.of(), List.of(checks)));
  }

  private @Nullable SerfHealth healthAfter(int seconds, String... callers) {
    ContactReport report = new ContactReport(Set.of(callers), Map.of(), Set.of());
    for (int i = 0; i < seconds; i++) {
      now += HealthTrust.STEP_NANOS;
      Reconciliation.Input input = new Reconciliation.Input(true, state, "d", List.of(), true);
      HealthTrust.Output output = trust.step(now, input, Evidence.NONE);
      if (output.question() != null) {
        output = trust.step(now, input, new Evidence(report, false));
      }
      output.commands().forEach(this::apply);
    }
    return SerfHealth.of(state.registry().findNode("a"));
  }

  @Test
  void anAgentIsOutWhileItIsSilentAlsoUnderTheNextLeader() {
    register();
    assertNull(healthAfter(200, "a"));
    assertNull(healthAfter(40));
    assertEquals(SerfHealth.UNHEARD, healthAfter(40));
    trust = new HealthTrust(Duration.ofDays(3), "consul");
    assertEquals(SerfHealth.UNHEARD, healthAfter(20));
    assertNull(healthAfter(1, "a"));
  }

  @Test
  void itsChecksShowAnAgentThatThisLeaderHasNeverHeard() {
    register(new Check("c", "c", CheckStatus.PASSING, "", "", "", "", List.of(), "tcp", 1));
    assertEquals(SerfHealth.UNHEARD, healthAfter(80));
  }

  @Test
  void aNodeWithoutAnAgentNeedNotCall() {
    register();
    assertNull(healthAfter(200));
  }
}
