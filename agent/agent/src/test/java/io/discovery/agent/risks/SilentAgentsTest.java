package io.discovery.agent.risks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.Apply;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The leader's view of four nodes, in virtual time. */
class SilentAgentsTest {
  private final SilentAgents agents = new SilentAgents("consul", () -> Set.of("balancer"));
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
  private long now;

  SilentAgentsTest() {
    register("calls", CheckStatus.PASSING, 1);
    register("silent", CheckStatus.PASSING, 1);
    register("dead", CheckStatus.CRITICAL, 1);
    register("mirrored", CheckStatus.PASSING, Check.NO_DEFINITION);
  }

  private void register(String node, CheckStatus gossip, long digest) {
    List<Check> checks =
        List.of(
            check(Check.SERF_HEALTH, gossip, Check.NO_DEFINITION),
            check("disk", CheckStatus.PASSING, digest));
    state =
        Apply.apply(
                state,
                state.index() + 1,
                0,
                new Command.Register(
                    Node.ofAgent(node, "id-" + node, "10.0.0.1"), false, List.of(), checks))
            .next();
  }

  private static Check check(String id, CheckStatus status, long digest) {
    return new Check(id, id, status, "", "", "", "", List.of(), "", digest);
  }

  private List<String> after(int seconds, boolean leads, String... heard) {
    List<String> found = List.of();
    for (int i = 0; i < seconds; i++) {
      now += TimeUnit.SECONDS.toNanos(1);
      found = agents.step(now, leads, state, () -> Set.of(heard));
    }
    return found;
  }

  @Test
  void aLivingAgentWithChecksIsReportedAfterAMinuteWithoutACall() {
    assertEquals(List.of(), after(45, true, "id-calls"));
    assertEquals(List.of("silent"), after(20, true, "id-calls"));
    assertEquals(List.of(), after(15, true, "calls", "silent"));
  }

  @Test
  void aMemberWithoutChecksIsReportedToo() {
    register("balancer", CheckStatus.PASSING, Check.NO_DEFINITION);
    assertEquals(List.of("balancer"), after(70, true, "calls", "silent"));
  }

  @Test
  void aNewLeaderBeginsAnew() {
    assertEquals(List.of("silent"), after(70, true, "calls"));
    assertEquals(List.of(), after(1, false));
    assertEquals(List.of(), after(45, true, "calls"));
  }
}
