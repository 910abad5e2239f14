package io.discovery.rolling.part;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.expected.ExpectedChange;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps turns and budgets current when a node stops, fails, is removed or returns. */
final class NodeDepartures {
  private final RollingDraft draft;

  NodeDepartures(RollingDraft draft) {
    this.draft = draft;
  }

  void followNode(String node) {
    NodeEntry entry = draft.at.registry().findNode(node);
    draft.next =
        draft.next.with(draft.next.budgets().following(node, entry, draft.at.clusterTime()));
    followDeparture(node);
    if (entry == null) {
      dropTurns(node);
    } else if (draft.at.featureLevel() >= FeatureLevel.REPAIRS) {
      addInstances(entry);
    }
  }

  /** An agent that returns may declare a turn before it registers the instances of that turn. */
  private void addInstances(NodeEntry node) {
    RollingState.NodeTurns own = draft.next.of(node.node().value().name());
    List<Turn> turns = own.turns().stream().map(turn -> withInstances(node, turn)).toList();
    if (!turns.equals(own.turns())) {
      draft.store(own.node(), own.version(), turns);
    }
  }

  private Turn withInstances(NodeEntry node, Turn turn) {
    return !turn.state().holds()
            || turn.instances().keySet().containsAll(turn.request().serviceIds())
        ? turn
        : new Turn(
            turn.request(),
            TurnGrants.instances(draft.at, node, turn.request(), turn.instances()),
            turn.queued(),
            turn.sinceMillis(),
            turn.admission());
  }

  /** The new agent does not know the turns of the old one, so it would never end them. */
  void followReinstallation(String node, Snapshot before) {
    NodeEntry old = before.registry().findNode(node);
    NodeEntry entry = draft.at.registry().findNode(node);
    if (old != null
        && entry != null
        && entry.node().value().isReinstallationOf(old.node().value())
        && draft.at.featureLevel() >= FeatureLevel.REINSTALLATIONS) {
      dropTurns(node);
    }
  }

  private void dropTurns(String node) {
    if (draft.next.nodes().containsKey(node)) {
      draft.noteRepairs(draft.next.of(node).turns(), List.of());
      draft.next = draft.next.minus(node, draft.at.index());
      draft.changed.add(new RollingState.TurnsOf(node));
    }
  }

  void followDeparture(String node) {
    if (draft.ordered) {
      draft.next = draft.next.with(Departures.following(draft.at.with(draft.next), node));
    }
  }

  /** Notes the machines that have failed before an upgrade or a restore. */
  void followDepartures(String service) {
    draft.at.registry().service(service).stream()
        .flatMap(it -> it.instances().stream())
        .map(InstanceKey::node)
        .filter(node -> Departures.hasFailed(draft.at.registry().findNode(node)))
        .forEach(this::followDeparture);
  }

  Command.Result stop(String name) {
    NodeEntry node = draft.at.registry().findNode(name);
    if (node == null) {
      return Command.Result.CONFLICT;
    }
    if (draft.at.featureLevel() >= FeatureLevel.EXPECTED) {
      draft.next.budgets().departures().keySet().forEach(this::followDeparture);
      draft.at = ExpectedChange.stopping(draft.at, name);
      return Command.Result.DONE;
    }
    SortedMap<String, String> instances = new TreeMap<>();
    node.services().forEach((id, service) -> instances.put(id, service.value().name()));
    BudgetState.Stopped stopped =
        new BudgetState.Stopped(
            node.node().value().name(), instances, draft.at.clusterTime(), false);
    draft.next =
        draft.next.with(draft.next.budgets().withoutExpired(draft.at.clusterTime()).plus(stopped));

    return Command.Result.DONE;
  }
}
