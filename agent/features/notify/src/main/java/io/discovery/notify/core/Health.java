package io.discovery.notify.core;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What the catalog says about the health of machines and instances. */
final class Health {
  private Health() {}

  /** The machine's own critical checks that are no decision of an operator. */
  static List<Check> critical(NodeEntry node) {
    return node.checks().values().stream()
        .map(Versioned::value)
        .filter(it -> it.serviceId().isEmpty() && isFailure(it, /* onlyPassing= */ false))
        .toList();
  }

  private static boolean isFailure(Check check, boolean onlyPassing) {
    return !check.isPlanned() && !InstanceSelection.isHealthy(check.status(), onlyPassing);
  }

  static boolean fails(NodeEntry node) {
    return !critical(node).isEmpty() && !isInMaintenance(node);
  }

  static boolean isUnreachable(NodeEntry node) {
    Versioned<Check> gossip = node.checks().get(Check.SERF_HEALTH);
    return gossip != null && gossip.value().status() == CheckStatus.CRITICAL;
  }

  static boolean isInMaintenance(NodeEntry node) {
    return node.checks().values().stream()
        .map(Versioned::value)
        .anyMatch(c ->
            c.serviceId().isEmpty()
                && c.type().equals(Check.MAINTENANCE)
                && c.status() == CheckStatus.CRITICAL);
  }

  /** The instances of a machine by their ids. */
  static Map<String, Instance> instances(NodeEntry node) {
    Map<String, List<Versioned<Check>>> byService =
        node.checks().values().stream()
            .collect(Collectors.groupingBy(each -> each.value().serviceId()));
    Map<String, Instance> instances = new TreeMap<>();
    node.services()
        .forEach((id, service) -> {
          List<Versioned<Check>> checks = new ArrayList<>(byService.getOrDefault("", List.of()));
          checks.addAll(byService.getOrDefault(id, List.of()));
          instances.put(id, new Instance(node.node(), service, checks));
        });
    return instances;
  }

  /** The checks by which an instance fails, without those by which its machine does. */
  static List<Check> failures(Instance instance, boolean onlyPassing) {
    return instance.checks().stream()
        .map(Versioned::value)
        .filter(it -> isFailure(it, onlyPassing))
        .filter(it -> !it.serviceId().isEmpty() || it.status() != CheckStatus.CRITICAL)
        .toList();
  }
}
