package io.discovery.catalog.mirror;

import static io.discovery.catalog.registry.CheckStatus.CRITICAL;
import static io.discovery.catalog.registry.CheckStatus.PASSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The commands of the mirror, applied to a catalog. */
class MirrorTest {
  private static final Duration HANDOVER = Duration.ofMinutes(1);
  private static final Node NODE = Node.ofAgent("n", "its-id", "10.0.0.1");
  private static final Node BY_HAND = Node.ofAgent("n", "", "10.0.0.1");
  private static final Check ALIVE = check(Check.SERF_HEALTH, "", PASSING);

  private final Map<String, ConsulNode> consul = new HashMap<>();
  private Mirror mirror = new Mirror();
  private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
  private long now;

  private static Check check(String id, String service, CheckStatus status) {
    return new Check(id, id, status, "", "", service, "", List.of(), "", 0);
  }

  private static List<Service> services(String... names) {
    return Stream.of(names).map(name -> Service.of(name, name, 80)).toList();
  }

  private void consulHas(List<Service> services, Check... checks) {
    consul.put("n", new ConsulNode(NODE, services, List.of(checks)));
    follow();
  }

  private List<Command> plan(Registry registry) {
    return mirror.follow(now, registry, consul, HANDOVER);
  }

  private void follow() {
    settle(this::plan);
  }

  private void settle(Function<Registry, List<Command>> plan) {
    for (int step = 0; step < 3; step++) {
      plan.apply(state.registry()).forEach(this::apply);
    }
    assertEquals(List.of(), plan.apply(state.registry()));
  }

  private void apply(Command command) {
    state = Samples.after(state, command);
  }

  private void agentRegisters(List<Service> services, Check... checks) {
    apply(new Command.Register(NODE, false, services, List.of(checks)));
  }

  private NodeEntry node() {
    return state.registry().node("n").orElseThrow();
  }

  private CheckStatus status(String service) {
    return state.registry().instances(service).getFirst().status();
  }

  @Test
  void aCopyIsMarkedAndDoesNotLookLikeTheNodeOfAnAgent() {
    consulHas(services("web", "consul"), ALIVE, check("http", "web", PASSING));
    assertEquals("", node().node().value().id());
    assertEquals(Set.of("web"), node().services().keySet());
    assertEquals(Set.of("consulMirror", "consulMirror:web", "http"), node().checks().keySet());
    assertEquals(
        Map.of("source", "consul"),
        state.registry().instances("web").getFirst().service().value().meta());
  }

  @Test
  void failuresAndRemovalsAreFollowedAtOnce() {
    consulHas(services("web", "db"), ALIVE, check("http", "web", CRITICAL));
    assertEquals(CRITICAL, status("web"));
    consulHas(services("web"), ALIVE);
    assertEquals(PASSING, status("web"));
    assertEquals(Set.of("web"), node().services().keySet());
    consulHas(services("web"), check(Check.SERF_HEALTH, "", CRITICAL));
    assertEquals(CRITICAL, status("web"));
  }

  @Test
  void moreChecksAreRemovedThanATransactionHolds() {
    List<Check> checks = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      checks.add(check("c" + i, "web", CRITICAL));
    }
    consulHas(services("web"), checks.toArray(Check[]::new));
    consulHas(services("web"));
    assertEquals(PASSING, status("web"));
  }

  @Test
  void anAgentThatHasLeftIsKeptForTheHandoverUnderEachLeader() {
    consulHas(services("web"), ALIVE);
    consul.clear();
    follow();
    now += HANDOVER.toNanos() - 1;
    mirror = new Mirror();
    follow();
    now += HANDOVER.toNanos() - 1;
    follow();
    assertEquals(PASSING, status("web"));
    assertTrue(mirror.isWaiting());
    now++;
    follow();
    assertEquals(Map.of(), state.registry().nodes());
    assertFalse(mirror.isWaiting());
  }

  @Test
  void aNodeWithoutAnAgentIsRemovedAtOnce() {
    consulHas(services("nfs"));
    consul.clear();
    follow();
    assertEquals(Map.of(), state.registry().nodes());
  }

  @Test
  void consulsChecksOfANodeDoNotAffectTheServicesOfOurAgent() {
    agentRegisters(services("web"), ALIVE, check("same", "web", PASSING));
    consulHas(services("web", "db"), ALIVE, check("disk", "", CRITICAL));
    assertEquals(List.of(PASSING, CRITICAL), List.of(status("web"), status("db")));
    consulHas(services("web", "db"), ALIVE, check("same", "db", CRITICAL));
    assertEquals(List.of(PASSING, CRITICAL), List.of(status("web"), status("db")));
    consulHas(services("web", "db"), ALIVE);
    assertEquals(PASSING, status("db"));
    assertEquals(NODE, node().node().value());
  }

  @Test
  void lateCommandsDoNotOverwriteWhatAnAgentHasTakenOver() {
    consulHas(services("web"), ALIVE, check("http", "web", PASSING));
    consul.put(
        "n",
        new ConsulNode(
            NODE,
            services("web"),
            List.of(check(Check.SERF_HEALTH, "", CRITICAL), check("http", "web", CRITICAL))));
    List<Command> late = new ArrayList<>(plan(state.registry()));
    late.addAll(Mirror.remove(state.registry()));
    agentRegisters(services("web"), ALIVE);
    NodeEntry taken = node();
    late.forEach(this::apply);
    follow();
    assertEquals(taken, node());
  }

  @Test
  void aNodeThatWasRegisteredByHandIsLeftAlone() {
    apply(new Command.Register(BY_HAND, false, services("nfs"), List.of()));
    NodeEntry before = node();
    consulHas(services("nfs", "smb"), check("ping", "", CRITICAL));
    settle(Mirror::remove);
    assertEquals(before, node());
  }

  @Test
  void switchingOffRemovesOnlyWhatIsMirrored() {
    agentRegisters(services("web"), ALIVE);
    consul.put("other", new ConsulNode(Node.ofAgent("other", "", "::1"), services("x"), List.of()));
    consulHas(services("web", "db"), ALIVE, check("sql", "db", PASSING));
    settle(Mirror::remove);
    assertEquals(Set.of("n"), state.registry().nodes().keySet());
    assertEquals(Set.of("web"), node().services().keySet());
    assertEquals(Set.of(Check.SERF_HEALTH), node().checks().keySet());
  }

  @Test
  void theFirstTimeOfAnOutageStaysUntilConsulIsReadAgain() {
    consulHas(services("web"), ALIVE);
    settle(registry -> Mirror.outdate(registry, 5_000));
    settle(registry -> Mirror.outdate(registry, 9_000));
    assertEquals(
        new Mirror.Summary(2, 1, OptionalLong.of(5_000)), Mirror.summary(state.registry()));
    assertEquals(PASSING, status("web"));
    follow();
    assertEquals(OptionalLong.empty(), Mirror.summary(state.registry()).outdatedSince());
  }

  @Test
  void aSourceThatTheServiceAlreadyHasIsKept() {
    Map<String, String> meta = Map.of(Mirrored.SOURCE, "git");
    assertEquals(meta, Mirrored.withSource(new TreeMap<>(meta)));
  }
}
