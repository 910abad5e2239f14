package io.discovery.notify.core;

import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the catalog says about the health of machines and instances. */
final class Health {
  private Health() {}

  /**
   * The critical checks that are no decision of an operator or of the agent. The key is the id of
   * their service, or empty for the machine itself.
   */
  static Map<String, List<Check>> critical(NodeEntry node) {
    return node.checks().values().stream()
        .map(Versioned::value)
        .filter(Health::isFailure)
        .collect(Collectors.groupingBy(Check::serviceId));
  }

  private static boolean isFailure(Check check) {
    return check.status() == CheckStatus.CRITICAL
        && !check.type().equals(Check.MAINTENANCE)
        && !check.type().equals(Check.ANNOUNCEMENT);
  }

  static boolean fails(NodeEntry node) {
    return critical(node).containsKey("") && !isInMaintenance(node);
  }

  static boolean isUnreachable(NodeEntry node) {
    Versioned<Check> gossip = node.checks().get(Check.SERF_HEALTH);
    return gossip != null && gossip.value().status() == CheckStatus.CRITICAL;
  }

  static boolean isInMaintenance(NodeEntry node) {
    return node.checks().values().stream()
        .map(Versioned::value)
        .anyMatch(
            c ->
                c.serviceId().isEmpty()
                    && c.type().equals(Check.MAINTENANCE)
                    && c.status() == CheckStatus.CRITICAL);
  }

  /** The services of the machine with a critical check of their own, unless out of service. */
  static List<Service> failingServices(NodeEntry node) {
    SortedSet<String> ids = new TreeSet<>();
    for (Versioned<Check> each : node.checks().values()) {
      if (isFailure(each.value())) {
        ids.add(each.value().serviceId());
      }
    }
    if (!ids.isEmpty()) {
      ids.removeAll(outOfService(node));
    }
    List<Service> failing = new ArrayList<>();
    for (String id : ids) {
      Versioned<Service> service = node.services().get(id);
      if (service != null) {
        failing.add(service.value());
      }
    }
    return failing;
  }

  /** The ids of the machine's services that an operator or the agent keeps out of service. */
  static Set<String> outOfService(NodeEntry node) {
    Map<String, List<Versioned<Check>>> byService =
        node.checks().values().stream()
            .collect(Collectors.groupingBy(each -> each.value().serviceId()));
    Set<String> ids = new HashSet<>();
    for (Versioned<Service> service : node.services().values()) {
      String id = service.value().id();
      List<Versioned<Check>> checks = new ArrayList<>(byService.getOrDefault("", List.of()));
      checks.addAll(byService.getOrDefault(id, List.of()));
      if (InstanceSelection.isOutOfService(new Instance(node.node(), service, checks))) {
        ids.add(id);
      }
    }
    return ids;
  }
}
