package io.discovery.rolling.part;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.rolling.part.RollingState.NodeTurns;
import io.discovery.rolling.part.Turn.State;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The state while one log entry changes turns, with the writes that must wake agents. */
final class RollingDraft {
  final Set<Topic> changed;

  /** Whether the cluster has {@link FeatureLevel#GUARDED_CHANGES}. */
  final boolean guarded;

  /** Whether the cluster has {@link FeatureLevel#ROLLOUTS}. */
  final boolean ordered;

  /** The other parts of the state; its turns are those before the change. */
  Snapshot at;

  RollingState next;

  RollingDraft(Snapshot at, Set<Topic> changed) {
    this.at = at;
    this.changed = new HashSet<>(changed);
    guarded = at.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    ordered = at.featureLevel() >= FeatureLevel.ROLLOUTS;
    next = RollingState.in(at);
  }

  void store(String node, long version, List<Turn> turns) {
    List<Turn> before = next.of(node).turns();
    put(node, version, turns.stream().filter(it -> !isVoid(it)).toList());
    noteRepairs(before, turns);
  }

  /** A turn that has changed nothing is no part of the progress. */
  private boolean isVoid(Turn turn) {
    return ordered
        && turn.state() == State.DONE
        && turn.request().run().digest().equals(Turn.Run.UNCHANGED);
  }

  void put(String node, long version, List<Turn> turns) {
    next = next.plus(new NodeTurns(node, version, at.index(), turns));
    changed.add(new RollingState.TurnsOf(node));
  }

  /** Makes the node's agent read its turns again. */
  void wake(String node) {
    NodeTurns own = next.of(node);
    next = next.plus(new NodeTurns(own.node(), own.version(), at.index(), own.turns()));
    changed.add(new RollingState.TurnsOf(own.node()));
  }

  void setAcceptances(BudgetState budgets) {
    if (!budgets.acceptances().equals(next.budgets().acceptances())) {
      next = next.with(budgets);
      next.holding().forEach(this::wake);
    }
  }

  /** Notes the turns of Puppet that lose their slots after a failure, or without any result. */
  void noteRepairs(List<Turn> before, List<Turn> after) {
    for (Turn old : before) {
      Optional<Turn> later =
          after.stream().filter(turn -> turn.request().id().equals(old.request().id())).findFirst();
      State now = later.map(Turn::state).orElse(State.RELEASED);
      boolean accepted = now == State.DONE && !later.orElseThrow().doubts().isEmpty();
      boolean ends =
          old.state() == State.FAILED
              ? now != State.FAILED
              : old.state().holds() && now == State.RELEASED;
      if (ends && !accepted && old.isChange()) {
        for (String service : old.instances().values()) {
          next = next.with(next.budgets().repaired(service, at.clusterTime()));
        }
        next.waiting().forEach(this::wake);
      }
    }
  }
}
