package io.discovery.rolling.part;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
import io.discovery.rolling.part.Turn.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses the waiting turns that get their slots, in the order of their requests. A turn gets all
 * its slots or none, so no two turns wait for each other.
 */
final class TurnGrants {
  private final Snapshot at;
  private final Map<String, RestartBudget> budgets = new HashMap<>();

  /** A turn with the name of its node. */
  record OnNode(String node, Turn turn) {}

  private TurnGrants(Snapshot at) {
    this.at = at;
  }

  /** Returns the granted turns, as they are to be stored. */
  static List<OnNode> of(Snapshot at) {
    return new TurnGrants(at).grant();
  }

  /**
   * The names of the services of a turn, by the ids of their instances.
   *
   * @param known from earlier declarations
   */
  static SortedMap<String, String> instances(
      Snapshot at, NodeEntry node, Turn.Request request, Map<String, String> known) {
    SortedMap<String, String> names = new TreeMap<>(known);
    // A turn that renames a service must keep the slot of the name that the other machines have.
    boolean keeps = at.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    for (String id : request.reboot() ? node.services().keySet() : request.serviceIds()) {
      Versioned<Service> service = node.services().get(id);
      if (service != null && !(keeps && names.containsKey(id))) {
        names.put(id, service.value().name());
      }
    }
    if (at.featureLevel() >= FeatureLevel.REPAIRS) {
      // After a boot, the turn may arrive before its instance is registered again.
      at.expected().absencesOn(node.node().value().name()).stream()
          .map(Absence::service)
          .filter(it -> request.serviceIds().contains(it.id()))
          .forEach(it -> names.putIfAbsent(it.id(), it.name()));
    }
    return names;
  }

  private List<OnNode> grant() {
    List<OnNode> queue = new ArrayList<>();
    for (String name : RollingState.in(at).waiting()) {
      RollingState.NodeTurns own = RollingState.in(at).of(name);
      own.turns().stream()
          .filter(turn -> turn.state() == State.WAITING)
          .forEach(turn -> queue.add(new OnNode(name, turn)));
    }
    queue.sort(Comparator.comparingLong(waiter -> waiter.turn().queued()));
    boolean guarded = at.featureLevel() >= FeatureLevel.GUARDED_CHANGES;
    List<OnNode> granted = new ArrayList<>();
    for (OnNode waiter : queue) {
      NodeEntry node = Invariant.present(at.registry().findNode(waiter.node()), "node of a turn");
      String name = node.node().value().name();
      Turn old = waiter.turn();
      Turn held =
          new Turn(
              old.request().in(State.HELD),
              instances(at, node, old.request(), old.instances()),
              old.queued(),
              at.clusterTime(),
              old.admission());
      List<RestartBudget> needed = held.instances().values().stream().map(this::budget).toList();
      if (needed.stream().allMatch(budget -> budget.admits(name, held))) {
        List<String> exempt =
            needed.stream().flatMap(it -> it.exempt(name, held).stream()).distinct().toList();
        needed.forEach(budget -> budget.hold(name, held));
        granted.add(new OnNode(name, guarded ? held.exempting(exempt) : held));
      }
    }
    return granted;
  }

  private RestartBudget budget(String service) {
    return budgets.computeIfAbsent(FoldedNames.fold(service), _ -> new RestartBudget(at, service));
  }
}
