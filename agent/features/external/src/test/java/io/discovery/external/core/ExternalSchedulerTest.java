package io.discovery.external.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalFixture;
import io.discovery.external.part.ExternalService;
import io.discovery.external.part.ExternalState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExternalSchedulerTest extends ExternalFixture {
  private static final long SECOND = 1_000_000_000L;

  private final ExternalScheduler scheduler = new ExternalScheduler();

  private long now;

  /** Lets the leader work while these machines answer. */
  private void pass(int seconds, List<String> answering) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      answering.forEach(each -> scheduler.answered(now, each, Set.of()));
      scheduler.step(now, now / 1_000_000, state, SERVERS).forEach(this::apply);
    }
  }

  private Map<String, Long> loads() {
    return ExternalState.in(state).entries().values().stream()
        .collect(Collectors.groupingBy(ExternalState.Entry::runner, Collectors.counting()));
  }

  @Test
  void checksAreSpreadEvenlyAndThenStay() {
    declare(
        "s1",
        IntStream.range(0, 12).mapToObj(i -> service("db" + i, 1)).toArray(ExternalService[]::new));
    pass(2, SERVERS);
    assertEquals(Map.of("s1", 4L, "s2", 4L, "s3", 4L), loads());
    pass(4, List.of("s1", "s3"));
    assertEquals(Map.of("s1", 6L, "s3", 6L), loads());
    pass(6, SERVERS);
    assertEquals(Map.of("s1", 4L, "s2", 4L, "s3", 4L), loads());

    long index = state.index();
    pass(100, SERVERS);
    assertEquals(index, state.index());
  }

  @Test
  void aCheckThatNobodyCanRunWarnsAfterAMinute() {
    declare("s1", service("db1", 1));
    pass(2, SERVERS);
    report("s1", CheckStatus.PASSING);
    pass(60, List.of());
    assertEquals(CheckStatus.PASSING, status());
    pass(5, List.of());
    assertEquals(CheckStatus.WARNING, status());
  }

  @Test
  void anAgentTakesTheNodeOverAndTheServiceReturnsWhenItHasLeft() {
    declare("s1", service("db1", 1));
    apply(agent("db1"));
    apply(new Command.DeregisterService("db1", "db"));
    pass(10, SERVERS);
    assertEquals(List.of(), ports());

    apply(new Command.DeregisterNode("db1"));
    pass(1, SERVERS);
    assertEquals(List.of(1), ports());
  }

  @Test
  void theDeclarationsOfARemovedServerEndAfterTenMinutes() {
    declare("s1", service("db1", 1));
    apply(new Command.DeregisterNode("s1"));
    pass(600, SERVERS);
    assertEquals(List.of(1), ports());
    pass(1, SERVERS);
    assertEquals(List.of(), ports());
  }

  @Test
  void aDrainOutlastsAChangedDeclarationAndEndsInTime() {
    declare("s1", service("db1", 1));
    Check weight =
        new Check("w", "", CheckStatus.PASSING, "", "", "db", "", List.of(), Check.WEIGHT, 0);
    apply(new ExternalCommands.Intervene("db1", weight, 0, 5000));
    declare("s1", service("db1", 2));
    pass(4, SERVERS);
    assertTrue(InstanceSelection.isOutOfService(state.registry().instances("db").getFirst()));
    pass(1, SERVERS);
    assertFalse(InstanceSelection.isOutOfService(state.registry().instances("db").getFirst()));
  }
}
