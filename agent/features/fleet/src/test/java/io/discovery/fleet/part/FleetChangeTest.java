package io.discovery.fleet.part;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.rolling.part.RollingPart;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetChangeTest {
  private static final long NOW = 1_800_000_000;
  private static final long DAY = 86_400;

  private Snapshot state =
      History.beginning(FeatureLevel.FLEET, new FleetPart(), new RollingPart());
  private long now = NOW;

  private ApplyResult apply(Command command) {
    if (command instanceof FleetCommands report) {
      assertEquals(report, FleetCodec.decode(FleetCodec.encode(report)));
    }
    ApplyResult applied = Apply.apply(state, state.index() + 1, now * 1000, command);
    state = applied.next();
    return applied;
  }

  private void register(String node) {
    apply(
        new Command.Register(
            Node.ofAgent(node, node, "192.0.2.1"),
            false,
            List.of(Service.of("web", "web", 80)),
            List.of()));
  }

  private FleetCommands.ReportPuppet run(
      String version, PuppetRun.Outcome outcome, boolean held, long pending) {
    PuppetRun run =
        new PuppetRun(now - 30, now - 5, version, "production", 1, 0, pending, outcome, held, "");
    return new FleetCommands.ReportPuppet(
        "A",
        new PuppetStatus(run, "", 3600),
        List.of(new ResourceChange("File[/a]", "Web", ResourceChange.Effect.CHANGED)),
        now);
  }

  private ApplyResult lookUp(String node, Stream<ServiceLookup> lookups) {
    return apply(
        new FleetCommands.ReportLookups(
            node, lookups.map(each -> new LastLookup(each, now)).toList(), false, now));
  }

  private ApplyResult lookUp(String node, String... services) {
    return lookUp(
        node,
        Stream.of(services).map(each -> new ServiceLookup(each, "", ServiceLookup.Via.DNS, "")));
  }

  private List<String> services(String node) {
    return FleetState.in(state).of(node).lookups().all().stream()
        .map(it -> it.lookup().service())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "APPLIED, false, 1, new",
    "FAILED, false, 0, new",
    "NOOP, false, 0, new",
    "HELD, true, 1, old",
    "FAILED, true, 1, old",
    "NOOP, false, 1, old",
    "NO_CATALOG, false, 0, old"
  })
  void aMachineKeepsItsVersionUntilARunTakesEffect(
      PuppetRun.Outcome outcome, boolean held, long pending, String expected) {
    register("a");
    apply(run("old", PuppetRun.Outcome.APPLIED, false, 0));
    apply(run("new", outcome, held, pending));
    assertEquals(
        expected, Objects.requireNonNull(FleetState.in(state).of("a").applied()).version());
  }

  @Test
  void aRunIsNewOnceAlsoAcrossARebootAndASnapshot() {
    register("a");
    FleetCommands.ReportPuppet report =
        run("x".repeat(999) + "\nabc", PuppetRun.Outcome.APPLIED, false, 0);
    assertTrue(FleetChange.isNewRun(state, report));
    assertEquals(Set.of(), apply(report).changed());
    lookUp("a", "web");
    apply(new Command.DeregisterNode("a"));
    register("a");
    apply(new FleetCommands.ReportPuppet("a", new PuppetStatus(null, null, 1), List.of(), now));

    assertEquals(FleetState.in(state), FleetState.in(History.readBack(state)));
    assertFalse(FleetChange.isNewRun(History.readBack(state), report));
    assertEquals(List.of("web"), services("a"));
  }

  @Test
  void theTimesOfARunDoNotDependOnTheMachinesClock() {
    FleetCommands.ReportPuppet report = run("v", PuppetRun.Outcome.APPLIED, false, 0);
    assertEquals(69_000, report.startedMillis(100_000));
    assertEquals(95_000, report.endedMillis(100_000));
  }

  @Test
  void lookupsAndRemovedMachinesAreKeptForMoreThanAMonth() {
    for (String node : List.of("a", "b", "c")) {
      assertEquals(Command.Result.CONFLICT, lookUp(node, "web").result());
      register(node);
      lookUp(node, "Web");
    }
    apply(new Command.DeregisterNode("a"));
    apply(new Command.DeregisterNode("c"));
    now += 34 * DAY;
    lookUp("b", "db");
    assertEquals(List.of("web"), services("a"));
    assertEquals(List.of("web", "db"), services("b"));

    now += 2 * DAY;
    lookUp("b");
    assertEquals(Set.of("b"), FleetState.in(state).machines().keySet());
    assertEquals(List.of("db"), services("b"));
    assertEquals(0, FleetState.in(state).of("b").lookups().dropped());
  }

  @Test
  void inventedNamesDoNotDisplaceAService() {
    register("a");
    lookUp("a", "web");
    now++;
    lookUp("a", IntStream.range(0, 700).mapToObj(i -> "x" + i).toArray(String[]::new));
    assertEquals(1 + LookupHistory.MAX_UNKNOWN, services("a").size());
    assertTrue(services("a").contains("web"));
    assertEquals(now, FleetState.in(state).of("a").lookups().dropped());
  }

  @Test
  void aFullStateStaysBoundedAndForgetsRemovedMachinesFirst() {
    for (int i = 0; i < 100; i++) {
      String node = "n" + i / 5;
      String prefix = "c".repeat(240) + i + "-";
      register(node);
      lookUp(
          node,
          IntStream.range(0, 750)
              .mapToObj(c -> new ServiceLookup("web", "", ServiceLookup.Via.PUPPET, prefix + c)));
    }
    assertTrue(
        FleetState.in(state).bytes() < FleetChange.MAX_BYTES + 20 * FleetChange.RESERVED_BYTES);
    assertFalse(services("n19").isEmpty());

    apply(new Command.DeregisterNode("n0"));
    lookUp("n19", "web");
    assertEquals(List.of(), services("n0"));
  }
}
