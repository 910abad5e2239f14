package io.discovery.timeline.core.derive;

import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.MapDiff;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What one entry has changed on one node. */
final class NodeDiff {
  /** A check that differs; null where it does not exist. */
  record CheckDiff(@Nullable Check before, @Nullable Check after) {
    Check latest() {
      return after != null ? after : Objects.requireNonNull(before);
    }

    /** False if only its texts differ, as in most entries. */
    boolean affectsSelection() {
      return before == null
          || after == null
          || before.status() != after.status()
          || !before.type().equals(after.type())
          || !before.serviceId().equals(after.serviceId());
    }
  }

  final @Nullable NodeEntry before;
  final @Nullable NodeEntry after;
  final List<CheckDiff> checks = new ArrayList<>();

  /** Ids of the instances that may have entered or left DNS. */
  final Set<String> instances = new HashSet<>();

  private NodeDiff(@Nullable NodeEntry before, @Nullable NodeEntry after) {
    this.before = before;
    this.after = after;
  }

  /** The changed nodes, ordered by name. */
  static List<NodeDiff> of(AppliedEntry entry) {
    Registry before = entry.before().registry();
    Registry after = entry.after().registry();
    SortedSet<String> names = new TreeSet<>();
    for (Topic topic : entry.changed()) {
      if (topic instanceof Topic.OfNode node) {
        names.add(node.name());
      } else if (topic instanceof Topic.Everything) {
        MapDiff.between(before.nodes(), after.nodes(), (name, _, _) -> names.add(name));
      }
    }
    List<NodeDiff> all = new ArrayList<>();
    for (String name : names) {
      NodeDiff node = new NodeDiff(before.findNode(name), after.findNode(name));
      if (node.before != null || node.after != null) {
        node.compare(entry.command());
        all.add(node);
      }
    }
    return all;
  }

  String name() {
    return (after != null ? after : Objects.requireNonNull(before)).node().value().name();
  }

  private void compare(@Nullable Command command) {
    // A node may have thousands of services, so only those of a registration are compared.
    if (command instanceof Command.Register c
        && before != null
        && after != null
        && c.node().name().equals(name())) {
      for (Service each : c.services()) {
        compareService(
            each.id(), before.services().get(each.id()), after.services().get(each.id()));
      }
      Set<String> seen = new HashSet<>();
      for (Check each : c.checks()) {
        if (seen.add(each.id())) {
          compareCheck(before.checks().get(each.id()), after.checks().get(each.id()));
        }
      }
    } else {
      MapDiff.between(servicesOf(before), servicesOf(after), this::compareService);
      MapDiff.between(checksOf(before), checksOf(after), (_, was, now) -> compareCheck(was, now));
    }
    // The empty id is that of a check of the whole node.
    if (instances.contains("")) {
      instances.addAll(servicesOf(after).keySet());
    }
  }

  private void compareService(
      String id, @Nullable Versioned<Service> was, @Nullable Versioned<Service> now) {
    if (!Objects.equals(value(was), value(now))) {
      instances.add(id);
    }
  }

  private void compareCheck(@Nullable Versioned<Check> was, @Nullable Versioned<Check> now) {
    CheckDiff check = new CheckDiff(value(was), value(now));
    if (Objects.equals(check.before(), check.after())) {
      return;
    }
    checks.add(check);
    if (check.affectsSelection()) {
      instances.add(check.latest().serviceId());
      if (was != null) {
        instances.add(was.value().serviceId());
      }
    }
  }

  /** The instances with these ids that a node has, by id. Looks at its checks only once. */
  static Map<String, Instance> instancesOf(@Nullable NodeEntry node, Set<String> ids) {
    if (node == null || !hasAny(node, ids)) {
      return Map.of();
    }
    Map<String, List<Versioned<Check>>> byInstance = new HashMap<>();
    for (Versioned<Check> check : node.checks().values()) {
      String id = check.value().serviceId();
      if (id.isEmpty() || ids.contains(id)) {
        byInstance.computeIfAbsent(id, _ -> new ArrayList<>()).add(check);
      }
    }
    Map<String, Instance> found = new HashMap<>();
    for (String id : ids) {
      Versioned<Service> service = node.services().get(id);
      if (service != null) {
        List<Versioned<Check>> all = new ArrayList<>(byInstance.getOrDefault("", List.of()));
        all.addAll(byInstance.getOrDefault(id, List.of()));
        found.put(id, new Instance(node.node(), service, all));
      }
    }
    return found;
  }

  private static boolean hasAny(NodeEntry node, Set<String> services) {
    for (String id : services) {
      if (node.services().containsKey(id)) {
        return true;
      }
    }
    return false;
  }

  private static SortedMap<String, Versioned<Service>> servicesOf(@Nullable NodeEntry node) {
    return node == null ? Collections.emptySortedMap() : node.services();
  }

  private static SortedMap<String, Versioned<Check>> checksOf(@Nullable NodeEntry node) {
    return node == null ? Collections.emptySortedMap() : node.checks();
  }

  private static <T> @Nullable T value(@Nullable Versioned<T> entry) {
    return entry == null ? null : entry.value();
  }
}
