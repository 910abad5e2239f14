package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.Input;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.leader.Reconciliation.Output;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of agents that join, fail, leave and are forgotten. */
class ReconciliationTest {
  private static final long SECOND = 1_000_000_000;
  private static final Duration RECONNECT = Duration.ofDays(3);

  private final Map<String, Agent> members = new TreeMap<>();
  private Reconciliation leader = new Reconciliation(RECONNECT);
  private Snapshot now = Snapshot.EMPTY;
  private long clock;

  ReconciliationTest() {
    member("s1", MemberStatus.ALIVE);
    settle();
  }

  private void member(String name, MemberStatus memberStatus) {
    member(name, "id-" + name, memberStatus);
  }

  private void member(String name, String id, MemberStatus memberStatus) {
    members.put(name, new Agent(name, id, "10.0.0.1", memberStatus));
  }

  private void apply(Command command) {
    now = Samples.after(now, command);
  }

  private Output step(boolean leads) {
    return leader.step(clock, new Input(leads, now, "s1", List.copyOf(members.values()), true));
  }

  /** Runs steps until the leader proposes nothing more; returns the number of its commands. */
  private int settle() {
    int proposed = 0;
    for (List<Command> some = step(true).commands(); !some.isEmpty(); ) {
      some.forEach(this::apply);
      proposed += some.size();
      assertTrue(proposed < 1_000, () -> "it never ends: " + members);
      some = step(true).commands();
    }
    return proposed;
  }

  /** The agent of this node registers the node and a service. */
  private void registers(String name, String id) {
    Node node = new Node(name, id, "10.0.0.1", new TreeMap<>(), new TreeMap<>(Map.of("rack", "r")));
    apply(new Command.Register(node, false, List.of(Service.of("web", "web", 80)), List.of()));
  }

  private String shown(String name) {
    return now.registry().node(name).map(ReconciliationTest::shown).orElse("no node");
  }

  private static String shown(NodeEntry node) {
    var health = node.checks().get(Check.SERF_HEALTH);
    String shown =
        health == null ? "unknown" : health.value().status() + ": " + health.value().output();
    return shown + ", services " + node.services().keySet();
  }

  @Test
  void aJoiningAgentGetsAPassingNodeAndNothingIsWrittenTwice() {
    member("web1", MemberStatus.ALIVE);
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services []", shown("web1"));
    Node node = now.registry().node("web1").orElseThrow().node().value();
    assertEquals(Node.ofAgent("web1", "id-web1", "10.0.0.1"), node);
    assertEquals(new Output(List.of(), clock + Reconciliation.INTERVAL_NANOS), step(true));
  }

  @Test
  void dataThatAnAgentRegistersOnItsNodeIsKept() {
    registers("web1", "id-web1");
    member("web1", MemberStatus.ALIVE);
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
    Node node = now.registry().node("web1").orElseThrow().node().value();
    assertEquals(Map.of("rack", "r"), node.meta());
  }

  @Test
  void aFailedAgentKeepsItsServicesAndIsCriticalUntilItReturns() {
    member("web1", MemberStatus.ALIVE);
    registers("web1", "id-web1");
    settle();
    member("web1", MemberStatus.FAILED);
    assertEquals(1, settle());
    assertEquals("CRITICAL: Agent not live or unreachable, services [web]", shown("web1"));
    member("web1", MemberStatus.ALIVE);
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCrashedAgentIsCriticalUntilItHasWrittenItsStatuses(boolean writes) {
    member("web1", MemberStatus.ALIVE);
    registers("web1", "id-web1");
    settle();
    member("web1", MemberStatus.FAILED);
    settle();
    members.put("web1", new Agent("web1", "id-web1", "10.0.0.1", MemberStatus.ALIVE, true));
    assertEquals(new Output(List.of(), clock + Reconciliation.RESTART_NANOS), step(true));
    if (writes) {
      member("web1", MemberStatus.ALIVE);
    } else {
      clock += Reconciliation.RESTART_NANOS;
    }
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
  }

  @Test
  void aRestartingAgentStaysPassingForHalfAMinute() {
    member("web1", MemberStatus.ALIVE);
    registers("web1", "id-web1");
    settle();
    String healthy = shown("web1");
    for (int restarts = 0; restarts < 2; restarts++) {
      member("web1", MemberStatus.RESTARTING);
      assertEquals(new Output(List.of(), clock + Reconciliation.RESTART_NANOS), step(true));
      clock += Reconciliation.RESTART_NANOS - 1;
      assertEquals(new Output(List.of(), clock + 1), step(true));
      member("web1", MemberStatus.ALIVE);
      assertEquals(0, settle(), "it is back in time");
    }
    assertEquals(healthy, shown("web1"));
    member("web1", MemberStatus.RESTARTING);
    assertEquals(0, settle());
    clock += Reconciliation.RESTART_NANOS;
    assertEquals(1, settle());
    assertEquals("CRITICAL: Agent not live or unreachable, services [web]", shown("web1"));
    member("web1", MemberStatus.ALIVE);
    assertEquals(1, settle());
    assertEquals(healthy, shown("web1"));
  }

  @Test
  void aNewLeaderDoesNotGiveARestartingAgentMoreTime() {
    member("web1", MemberStatus.ALIVE);
    registers("web1", "id-web1");
    settle();
    member("web1", MemberStatus.RESTARTING);
    Output _ = step(false);
    clock += Reconciliation.RESTART_NANOS;
    assertEquals(1, settle());
  }

  @Test
  void theNodeOfAnAgentThatLeavesOrIsForgottenIsRemoved() {
    for (String each : List.of("web1", "web2")) {
      member(each, MemberStatus.ALIVE);
      registers(each, "id-" + each);
    }
    settle();
    member("web1", MemberStatus.LEFT);
    members.remove("web2");
    assertEquals(2, settle());
    assertEquals("no node", shown("web1"));
    assertEquals("no node", shown("web2"));
    assertTrue(now.registry().service("web").isEmpty());
    registers("web1", "id-web1");
    assertEquals(new Output(List.of(), clock + Reconciliation.GOSSIP_LAG_NANOS), step(true));
    clock += Reconciliation.GOSSIP_LAG_NANOS;
    assertEquals(1, settle(), "a late registration by the removed agent");
    registers("web1", "id-web1");
    assertEquals(1, settle(), "the leader waits only once");
    assertEquals("no node", shown("web1"));
  }

  @Test
  void whatAnAgentWritesBeforeItLeavesOrJoinsIsNotUndone() {
    member("web1", MemberStatus.ALIVE);
    settle();
    for (int restarts = 0; restarts < 2; restarts++) {
      apply(new Command.DeregisterNode("web1"));
      assertEquals(0, settle());
      member("web1", MemberStatus.LEFT);
      assertEquals(0, settle());
      clock += 60 * SECOND;
      registers("web1", "id-web1");
      assertEquals(0, settle());
      member("web1", MemberStatus.ALIVE);
      assertEquals(1, settle());
      assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
    }
  }

  @Test
  void theRemovedNodeOfAnAgentThatStaysIsRegisteredAgain() {
    member("web1", MemberStatus.ALIVE);
    settle();
    apply(new Command.DeregisterNode("s1"));
    apply(new Command.DeregisterNode("web1"));
    assertEquals(1, settle(), "the leader's own");
    clock += Reconciliation.GOSSIP_LAG_NANOS;
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services []", shown("web1"));
  }

  @Test
  void nodesWithoutAnAgentAreNotChanged() {
    registers("router", "");
    assertEquals(0, settle());
    member("web1", MemberStatus.LEFT);
    registers("web1", "");
    assertEquals(0, settle(), "a client has registered the name of an agent that had left");
    clock += RECONNECT.toNanos();
    assertEquals(0, settle());
  }

  @Test
  void theLeaderNeverRemovesItsOwnNode() {
    member("s1", MemberStatus.LEFT);
    assertEquals(0, settle());
  }

  @Test
  void afterARestartALeaderWaitsForAMissingAgentWhileNewMembersAppear() {
    member("last", MemberStatus.ALIVE);
    registers("last", "id-last");
    settle();
    leader = new Reconciliation(RECONNECT);
    members.remove("last");
    long longest = clock + Reconciliation.DISCOVERY_NANOS;
    for (int i = 1; clock < longest; i++) {
      member("web" + i, MemberStatus.ALIVE);
      settle();
      assertEquals("PASSING: Agent alive and reachable, services [web]", shown("last"));
      clock += Reconciliation.NO_NEW_MEMBER_NANOS - 1;
    }
    settle();
    assertEquals("CRITICAL: Agent not live or unreachable, services [web]", shown("last"));
  }

  @Test
  void afterARestartALeaderGivesAgentsTimeToReappear() {
    for (String each : List.of("web1", "web2")) {
      member(each, MemberStatus.ALIVE);
      registers(each, "id-" + each);
    }
    settle();
    leader = new Reconciliation(RECONNECT);
    Agent back = members.remove("web1");
    members.remove("web2");
    assertEquals(new Output(List.of(), clock + Reconciliation.NO_NEW_MEMBER_NANOS), step(true));
    members.put("web1", back);
    step(true);
    clock += Reconciliation.NO_NEW_MEMBER_NANOS;
    assertEquals(1, settle());
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
    assertEquals("CRITICAL: Agent not live or unreachable, services [web]", shown("web2"));
    assertEquals(SerfHealth.UNSEEN, SerfHealth.of(now.registry().findNode("web2")));
    clock += RECONNECT.toNanos();
    assertEquals(1, settle());
    assertEquals("no node", shown("web2"));
  }

  @Test
  void aFollowerProposesNothingButRemembersMembersForItsOwnTerm() {
    member("web1", MemberStatus.ALIVE);
    settle();
    leader = new Reconciliation(RECONNECT);
    assertEquals(List.of(), step(false).commands());
    members.remove("web1");
    member("web2", MemberStatus.ALIVE);
    assertEquals(List.of(), step(false).commands());
    assertEquals(2, settle());
    assertEquals("no node", shown("web1"));
  }

  @Test
  void aLeaderWithAnIncompleteMemberListChangesNoMissingAgent() {
    registers("web1", "id-web1");
    member("web1", MemberStatus.ALIVE);
    settle();
    clock += RECONNECT.toNanos();
    Agent self = new Agent("s1", "id-s1", "10.0.0.1", MemberStatus.ALIVE);
    Input alone = new Input(true, now, "s1", List.of(self), false);
    assertEquals(List.of(), leader.step(clock, alone).commands());
  }

  @Test
  void aRenamedAgentHasOneNode() {
    for (MemberStatus before : List.of(MemberStatus.FAILED, MemberStatus.RESTARTING)) {
      String name = "new after " + before;
      member("old", "machine", MemberStatus.ALIVE);
      settle();
      member("old", "machine", before);
      member(name, "machine", MemberStatus.ALIVE);
      assertEquals(2, settle());
      assertEquals("no node", shown("old"));
      assertEquals("PASSING: Agent alive and reachable, services []", shown(name));
      members.remove(name);
      settle();
    }
  }

  @Test
  void sessionsEndWhenAnotherMachineTakesTheNameOfTheirNode() {
    member("web1", MemberStatus.ALIVE);
    settle();
    apply(new Command.SessionCreate(Samples.session("lock", "web1", Check.SERF_HEALTH)));
    assertEquals(1, now.sessions().all().size());
    member("web1", "another", MemberStatus.ALIVE);
    registers("web1", "another");
    assertEquals(2, settle());
    assertEquals(0, now.sessions().all().size());
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
  }

  @Test
  void anotherMachineDoesNotReviveTheServicesOfACertificatesNode() {
    member("web1", MemberStatus.ALIVE);
    registers("web1", "id-web1");
    now = now.withFeatureLevel(FeatureLevel.OWNERS);
    apply(new Command.OwnerSet("web1", "", "web1.lan", false));
    settle();
    member("web1", "another", MemberStatus.ALIVE);
    settle();
    clock += 2 * Reconciliation.RESTART_NANOS;
    settle();
    assertTrue(shown("web1").startsWith("CRITICAL"), shown("web1"));
    // Only the owner's certificate can write the id, as after a new installation.
    registers("web1", "another");
    settle();
    assertEquals("PASSING: Agent alive and reachable, services [web]", shown("web1"));
  }

  @Test
  void failedAgentsAreHandledBeforeJoiningOnes() {
    member("web1", MemberStatus.ALIVE);
    settle();
    for (int i = 0; i < 1_000; i++) {
      member("a" + i, MemberStatus.ALIVE);
    }
    member("web1", MemberStatus.FAILED);
    List<Command> first = step(true).commands();
    assertEquals(Reconciliation.MAX_AT_ONCE, first.size());
    Command.Register failure = (Command.Register) first.getFirst();
    assertEquals("web1", failure.node().name());
    assertEquals(CheckStatus.CRITICAL, failure.checks().getFirst().status());
  }

  @Test
  void namesThatDifferOnlyInCaseAreOneNodeWhichIsPassingIfEitherAgentIsAlive() {
    member("Web1", MemberStatus.FAILED);
    member("web1", MemberStatus.ALIVE);
    settle();
    assertEquals("PASSING: Agent alive and reachable, services []", shown("WEB1"));
    assertEquals(60 * SECOND, step(true).wakeAt() - clock);
  }
}
