package io.discovery.catalog.leader;

import io.discovery.catalog.leader.Evidence.Question;
import io.discovery.catalog.leader.Reconciliation.Agent;
import io.discovery.catalog.leader.Reconciliation.Input;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the leader sees in one step of {@link HealthTrust}, and what it must still find out. */
final class Observation {
  /** If more than a tenth of the agents are silent, the fault is a server's or the network's. */
  private static final int FEW_SHARE = 10;

  final long now;
  final Input input;
  final Registry registry;
  final ContactReport contacts;
  final List<Agent> alive;

  /** Set if the evidence does not suffice. The step is then repeated with the answer. */
  @Nullable Question question;

  private final Evidence evidence;

  Observation(long now, Input input, Evidence evidence) {
    this.now = now;
    this.input = input;
    this.evidence = evidence;
    registry = input.snapshot().registry();
    contacts = evidence.contacts() == null ? ContactReport.NONE : evidence.contacts();
    alive = input.agents().stream().filter(it -> it.memberStatus() == MemberStatus.ALIVE).toList();
  }

  boolean hasContacts() {
    return evidence.contacts() != null;
  }

  /** A time that grows with the datacenter, because all agents of a server reconnect at once. */
  long grace(Duration base, Duration perNode) {
    return base.toNanos() + registry.nodes().size() * perNode.toNanos();
  }

  boolean areFew(long agents) {
    return agents <= Math.max(1, alive.size() / FEW_SHARE);
  }

  /** Returns the answer, or asks for it. */
  boolean askIsolated() {
    Boolean isolated = evidence.isolated();
    if (isolated == null) {
      question = Question.ISOLATION;
    }
    return isolated != null && isolated;
  }

  boolean hasCalled(Agent agent) {
    return contacts.hasCalled(agent.name(), agent.id());
  }

  boolean hasCalled(String name) {
    NodeEntry node = registry.findNode(name);
    return node != null && contacts.hasCalled(name, node.node().value().id());
  }

  static Set<String> names(List<Agent> agents) {
    return agents.stream().map(each -> FoldedNames.fold(each.name())).collect(Collectors.toSet());
  }
}
