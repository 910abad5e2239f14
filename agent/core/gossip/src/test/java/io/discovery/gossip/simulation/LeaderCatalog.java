package io.discovery.gossip.simulation;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.leader.ContactReport;
import io.discovery.catalog.leader.Evidence;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.catalog.leader.Reconciliation;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.gossip.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The catalog that a leader derives from its members, and from the agents that still call it. */
final class LeaderCatalog {
  /** A server counts an agent as heard for this time after its last call. */
  private static final long HEARD_NANOS = 3_500 * World.MILLISECOND;

  private static final int SAMPLE = 5;

  /** A planted bug for each of the three rules. */
  enum Bug {
    NONE,
    BELIEVES_GOSSIP,
    NEVER_FORGETS_A_CALLER,
    HIDES_THE_OUTAGE
  }

  private final World world;
  private final Bug bug;
  private final Machine leader;
  private final HealthTrust trust = new HealthTrust(Duration.ofDays(3), "consul");
  private Snapshot state;

  LeaderCatalog(World world, Machine leader, Snapshot state, Bug bug) {
    this.world = world;
    this.leader = leader;
    this.state = state;
    this.bug = bug;
  }

  Snapshot state() {
    return state;
  }

  void step() {
    List<Reconciliation.Agent> agents = members().stream().map(LeaderCatalog::agent).toList();
    var input = new Reconciliation.Input(true, state, leader.name(), agents, true);
    HealthTrust.Output output = trust.step(world.now(), input, Evidence.NONE);
    while (output.question() != null) {
      Boolean probe = output.question() == Evidence.Question.ISOLATION ? isIsolated() : null;
      output =
          trust.step(
              world.now(),
              input,
              new Evidence(new ContactReport(callers(), Map.of(), Set.of()), probe));
    }
    for (Command each : output.commands()) {
      state = Apply.apply(state, state.index() + 1, 0, each).next();
    }
  }

  private List<Member> members() {
    return Objects.requireNonNull(leader.core).members();
  }

  private static Reconciliation.Agent agent(Member member) {
    return new Reconciliation.Agent(
        member.name(),
        member.tags().getOrDefault(Member.ID, ""),
        "192.0.2.1",
        member.status() == Member.Status.FAILED
            ? Reconciliation.MemberStatus.FAILED
            : Reconciliation.MemberStatus.ALIVE);
  }

  private Set<String> callers() {
    return world.machines.stream()
        .filter(this::isHeard)
        .map(Machine::name)
        .collect(Collectors.toSet());
  }

  private boolean isHeard(Machine machine) {
    return switch (bug) {
      case BELIEVES_GOSSIP -> false;
      case NEVER_FORGETS_A_CALLER -> true;
      case NONE, HIDES_THE_OUTAGE ->
          machine.isRunning() || world.now() - machine.stoppedAt < HEARD_NANOS;
    };
  }

  private boolean isIsolated() {
    List<Machine> others = new ArrayList<>();
    members().stream()
        .filter(each -> each.status() == Member.Status.ALIVE)
        .forEach(each -> others.add(world.find(each.endpoint())));
    others.remove(leader);
    Collections.shuffle(others, world.random);
    return !others.isEmpty()
        && others.stream()
            .limit(SAMPLE)
            .noneMatch(each -> each.isRunning() && world.network.isConnected(leader, each));
  }

  boolean isInDns(Machine machine) {
    NodeEntry node = state.registry().findNode(machine.name());
    return node != null
        && node.checks().values().stream()
            .allMatch(each -> each.value().status() == CheckStatus.PASSING);
  }

  boolean reportsRisk() {
    return bug != Bug.HIDES_THE_OUTAGE
        && state.registry().nodes().values().stream().anyMatch(SerfHealth::isWithoutGossip);
  }
}
