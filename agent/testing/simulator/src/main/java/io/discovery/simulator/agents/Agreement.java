package io.discovery.simulator.agents;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.LocalView;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares a node in the catalog with the view of its agent.
 *
 * @param view the agent's view
 * @param foreign matches entries of other tools, which may exist although the agent does not have
 *     them
 */
record Agreement(NodeEntry entry, LocalView view, Predicate<Versioned<?>> foreign) {
  /** The first difference; empty if there is none. */
  String firstDifference(Node node, SortedMap<String, Service> declared) {
    SortedMap<String, Service> services = remaining(entry.services(), view.services().keySet());
    SortedMap<String, Check> checks = remaining(entry.checks(), view.checks().keySet());
    checks.remove(Check.SERF_HEALTH);
    String found = difference("declared", declared, services);
    found = found.isEmpty() ? difference("known to the agent", view.services(), services) : found;
    found = found.isEmpty() ? difference("known to the agent", view.checks(), checks) : found;
    if (found.isEmpty() && !node.equals(entry.node().value())) {
      return "the catalog has another node: " + entry.node().value();
    }
    return found;
  }

  private <T> SortedMap<String, T> remaining(
      SortedMap<String, Versioned<T>> all, Set<String> known) {
    SortedMap<String, T> remaining = new TreeMap<>();
    all.forEach((id, each) -> {
      if (known.contains(id) || !foreign.test(each)) {
        remaining.put(id, each.value());
      }
    });
    return remaining;
  }

  private static String difference(
      String where, SortedMap<String, ?> here, SortedMap<String, ?> there) {
    Set<String> ids = new TreeSet<>(here.keySet());
    ids.addAll(there.keySet());
    for (String id : ids) {
      if (!Objects.equals(here.get(id), there.get(id))) {
        return "%s is %s: %s, in the catalog: %s".formatted(where, id, here.get(id), there.get(id));
      }
    }
    return "";
  }
}
