package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Apply;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which agents stay when gossip gives them up, with the leader's reconciliation on a real catalog.
 */
class GossipOutageTest {
  private static final List<String> ALL = List.of("a", "b", "c", "d");

  private final Set<String> failed = new HashSet<>();
  private final Set<String> left = new HashSet<>();
  private final Set<String> heard = new HashSet<>(ALL);
  private List<String> members = ALL;
  private Reconciliation reconciliation = new Reconciliation(Duration.ofDays(3));
  private GossipOutage outage = new GossipOutage();
  private Snapshot state = Snapshot.EMPTY;
  private boolean isolated;
  private long now;

  /** Returns the nodes that were critical at any of these steps. */
  private Set<String> criticalWithin(int seconds) {
    Set<String> critical = new HashSet<>();
    for (int i = 0; i < seconds; i++) {
      now += GossipOutage.STEP_NANOS;
      List<Agent> agents =
          members.stream().map(name -> new Agent(name, "", "192.0.2.1", status(name))).toList();
      Reconciliation.Input input = new Reconciliation.Input(true, state, "d", agents, true);
      for (Command each :
          outage.reconcile(now, reconciliation, input, () -> heard, () -> isolated).commands()) {
        apply(each);
      }
      ALL.stream()
          .filter(
              name -> Reconciliation.health(state.registry().findNode(name)) != CheckStatus.PASSING)
          .forEach(critical::add);
    }
    return critical;
  }

  private MemberStatus status(String name) {
    if (left.contains(name)) {
      return MemberStatus.LEFT;
    }
    return failed.contains(name) ? MemberStatus.FAILED : MemberStatus.ALIVE;
  }

  private void apply(Command command) {
    state = Apply.apply(state, state.index() + 1, 0, command).next();
  }

  /** Registers a node anew, as its agent does after a clean shutdown. */
  private void boot(String name, Check... checks) {
    apply(new Command.DeregisterNode(name));
    Node node = Node.ofAgent(name, new UUID(1, name.hashCode()).toString(), "192.0.2.1");
    apply(new Command.Register(node, false, List.of(), List.of(checks)));
  }

  @BeforeEach
  void join() {
    assertEquals(Set.of(), criticalWithin(1));
  }

  private void blockGossip() {
    isolated = true;
    for (String each : List.of("a", "b", "c")) {
      failed.add(each);
      assertEquals(Set.of(), criticalWithin(10));
    }
  }

  @Test
  void allStayFromTheFirstFailureToTheLastReturn() {
    blockGossip();
    isolated = false;
    for (String each : ALL) {
      failed.remove(each);
      assertEquals(Set.of(), criticalWithin(10));
    }
    assertTrue(state.registry().nodes().values().stream().noneMatch(GossipOutage::isKept));
    assertFalse(outage.isActive());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 60})
  void oneUnreachableMachineLeavesAtOnceAndReturnsIfItWasTheFirstOfMany(int seconds) {
    failed.add("a");
    assertEquals(Set.of("a"), criticalWithin(1));
    assertEquals(Set.of("a"), criticalWithin(seconds));
    failed.add("b");
    assertEquals(Set.of(), criticalWithin(60));
  }

  @Test
  void aDeadRackLeavesAtOnceAndIsNotBackBeforeItHasJoined() {
    isolated = true;
    failed.addAll(List.of("a", "b", "c"));
    heard.removeAll(failed);
    assertEquals(failed, criticalWithin(1));
    heard.addAll(failed);
    var _ = criticalWithin(10);
    assertEquals(failed, criticalWithin(1));
  }

  @Test
  void aMachineThatDiesMeanwhileLeavesButNoneThatChangesItsServer() {
    blockGossip();
    heard.removeAll(List.of("a", "b"));
    assertEquals(Set.of(), criticalWithin(3));
    heard.add("b");
    assertEquals(Set.of("a"), criticalWithin(4));
  }

  @Test
  void aRestartedLeaderWithoutMembersKeepsThem() {
    blockGossip();
    reconciliation = new Reconciliation(Duration.ofDays(3));
    outage = new GossipOutage();
    members = List.of("d");
    assertEquals(Set.of(), criticalWithin(100));
  }

  /** Gossip has given up the first agent, and has not come to the others yet. */
  private void beginOutage() {
    isolated = true;
    failed.add("a");
    assertEquals(Set.of(), criticalWithin(2));
  }

  @Test
  void machinesThatDieBeforeIsolatedGossipProbesThemLeaveUntilTheyCallAgain() {
    beginOutage();
    heard.remove("b");
    assertEquals(Set.of(), criticalWithin(5));
    assertEquals(Set.of("b"), criticalWithin(2));
    heard.remove("c");
    assertEquals(Set.of("b", "c"), criticalWithin(7));
    heard.addAll(ALL);
    assertEquals(Set.of(), criticalWithin(1));
  }

  @Test
  void aNewLeaderWaitsForAnAgentThatOnlyItsOwnGossipHasGivenUp() {
    beginOutage();
    reconciliation = new Reconciliation(Duration.ofDays(3));
    outage = new GossipOutage();
    failed.addAll(List.of("b", "c"));
    heard.removeAll(List.of("b", "c"));
    assertEquals(Set.of(), criticalWithin(3));
    heard.add("b");
    assertEquals(Set.of("c"), criticalWithin(4));
  }

  @Test
  void aMachineThatRebootsCleanlyIsBackAtOnce() {
    blockGossip();
    heard.remove("b");
    apply(new Command.DeregisterNode("b"));
    assertEquals(Set.of("b"), criticalWithin(10));
    heard.add("b");
    boot("b");
    assertEquals(Set.of(), criticalWithin(30));
  }

  @Test
  void aMachineThatLeftBeforeTheOutageStaysWhileItCalls() {
    beginOutage();
    left.add("b");
    boot("b");
    assertEquals(Set.of(), criticalWithin(30));
    heard.remove("b");
    assertEquals(Set.of(), criticalWithin(3));
    assertEquals(Set.of("b"), criticalWithin(4));
  }

  @Test
  void aNewMachineThatCannotJoinStaysWhileItCalls() {
    reconciliation = new Reconciliation(Duration.ofDays(3));
    members = List.of("b", "c", "d");
    boot(
        "a",
        new Check(
            Risk.GOSSIP.checkId(), "risk", CheckStatus.WARNING, "", "", "", "", List.of(), "", 0));
    assertEquals(Set.of(), criticalWithin(100));
    heard.remove("a");
    assertEquals(Set.of("a"), criticalWithin(7));
  }

  @Test
  void manyThatFallSilentAtOnceStay() {
    beginOutage();
    heard.removeAll(List.of("b", "c"));
    assertEquals(Set.of(), criticalWithin(30));
  }

  @Test
  void aSilentAgentStaysIfGossipWorksAgain() {
    beginOutage();
    isolated = false;
    heard.remove("b");
    assertEquals(Set.of(), criticalWithin(30));
  }

  @Test
  void theNextLeaderDoesNotBringBackADeadMachine() {
    beginOutage();
    heard.remove("b");
    assertEquals(Set.of("b"), criticalWithin(7));
    reconciliation = new Reconciliation(Duration.ofDays(3));
    outage = new GossipOutage();
    assertEquals(Set.of("b"), criticalWithin(1));
  }

  @Test
  void gossipAloneDecidesAgainAMinuteAfterTheOutage() {
    beginOutage();
    heard.remove("b");
    failed.clear();
    assertEquals(Set.of("b"), criticalWithin(60));
    assertTrue(outage.isActive());
    assertEquals(Set.of(), criticalWithin(1));
    assertFalse(outage.isActive());
  }
}
