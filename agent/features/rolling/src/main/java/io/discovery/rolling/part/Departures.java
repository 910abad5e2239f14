package io.discovery.rolling.part;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides for how long the instances of a failed or stopped machine count as unavailable. Nothing
 * tells a destroyed machine from one that reboots, except the time and a replacement.
 */
public final class Departures {
  /** As long as a reboot in a turn may take by default, ms. */
  static final long AWAITED_MILLIS = 15 * 60_000L;

  private Departures() {}

  /**
   * A machine that has failed or was stopped.
   *
   * @param sizes how many instances each of its services had at that cluster time, by folded name
   */
  public record Departure(long sinceMillis, SortedMap<String, Integer> sizes) {
    public Departure {
      sizes = Collections.unmodifiableSortedMap(new TreeMap<>(sizes));
    }
  }

  /** Whether gossip has given up the node's agent. */
  static boolean hasFailed(@Nullable NodeEntry node) {
    Versioned<Check> agent = node == null ? null : node.checks().get(Check.SERF_HEALTH);
    return agent != null && agent.value().status() == CheckStatus.CRITICAL;
  }

  /** Whether a machine is away, or may have gone with these changes. */
  static boolean mayChange(Snapshot at, Set<Topic> changed) {
    for (Topic topic : changed) {
      if (topic instanceof Topic.OfNode(String name)
          && (at.registry().findNode(name) == null || hasFailed(at.registry().findNode(name)))) {
        return true;
      }
    }
    BudgetState budgets = RollingState.in(at).budgets();
    return !budgets.stopped().isEmpty() || !budgets.departures().isEmpty();
  }

  /** Notes that the node of this folded name has gone away, or forgets it. */
  static BudgetState following(Snapshot at, String name) {
    BudgetState budgets = RollingState.in(at).budgets();
    NodeEntry node = at.registry().findNode(name);
    List<String> services =
        node != null && hasFailed(node)
            ? node.services().values().stream().map(it -> it.value().name()).toList()
            : stoppedOn(at, name);
    if (services.isEmpty()) {
      return budgets.withDepartures(budgets.departures().minus(name));
    }
    if (budgets.departures().containsKey(name)) {
      return budgets;
    }
    SortedMap<String, Integer> sizes = new TreeMap<>();
    services.forEach(service -> sizes.put(FoldedNames.fold(service), size(at, service)));
    return budgets.withDepartures(
        budgets.departures().plus(name, new Departure(at.clusterTime(), sizes)));
  }

  /**
   * The folded names of the machines that a service no longer waits for. Each instance by which the
   * service has grown since replaces one of them.
   */
  static Set<String> gone(Snapshot state, String service, long now) {
    String key = FoldedNames.fold(service);
    List<Map.Entry<String, Departure>> all =
        RollingState.in(state).budgets().departures().entrySet().stream()
            .filter(it -> it.getValue().sizes().containsKey(key))
            .sorted(Comparator.comparingLong(it -> -it.getValue().sinceMillis()))
            .toList();
    Set<String> gone = new HashSet<>();
    int size = all.isEmpty() ? 0 : size(state, service);
    for (Map.Entry<String, Departure> each : all) {
      boolean replaced = size > each.getValue().sizes().getOrDefault(key, size);
      size -= replaced ? 1 : 0;
      if (replaced || now - each.getValue().sinceMillis() >= AWAITED_MILLIS) {
        gone.add(each.getKey());
      }
    }
    return gone;
  }

  private static int size(Snapshot state, String service) {
    return state.registry().service(service).map(it -> it.instances().size()).orElse(0)
        + stopped(state, service).size();
  }

  /** The instances of a service whose agents were stopped, with the names of their nodes. */
  static Map<InstanceKey, String> stopped(Snapshot state, String service) {
    Map<InstanceKey, String> found = new TreeMap<>();
    for (BudgetState.Stopped each : RollingState.in(state).budgets().stopped().values()) {
      if (each.left() && !each.isExpired(state.clusterTime())) {
        RestartBudget.keys(service, each.node(), each.instances())
            .forEach(key -> found.put(key, each.node()));
      }
    }
    Expectations.stopped(state, service).forEach(it -> found.put(it.key(), it.node().name()));
    return found;
  }

  private static List<String> stoppedOn(Snapshot state, String node) {
    return Expectations.stoppedOn(state, node).stream().map(it -> it.service().name()).toList();
  }
}
