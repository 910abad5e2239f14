package io.discovery.notify;

import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Instance;
import io.discovery.catalog.InstanceSelection;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Service;
import io.discovery.catalog.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the catalog says about the health of machines and instances. */
final class Health {
  private Health() {}

  /**
   * The critical checks that are no decision of an operator or of the agent.
   *
   * @param serviceId empty for the checks of the machine itself
   */
  static List<Check> critical(NodeEntry node, String serviceId) {
    return node.checks().values().stream()
        .map(Versioned::value)
        .filter(check -> check.serviceId().equals(serviceId) && isFailure(check))
        .toList();
  }

  private static boolean isFailure(Check check) {
    return check.status() == CheckStatus.CRITICAL
        && !check.type().equals(Check.MAINTENANCE)
        && !check.type().equals(Check.ANNOUNCEMENT);
  }

  static boolean fails(NodeEntry node) {
    return !critical(node, "").isEmpty() && !isInMaintenance(node);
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
    List<Service> failing = new ArrayList<>();
    for (String id : ids) {
      Versioned<Service> service = node.services().get(id);
      if (service != null && !isOutOfService(node, service)) {
        failing.add(service.value());
      }
    }
    return failing;
  }

  static boolean isOutOfService(NodeEntry node, Versioned<Service> service) {
    String id = service.value().id();
    List<Versioned<Check>> checks =
        node.checks().values().stream()
            .filter(
                each -> each.value().serviceId().isEmpty() || each.value().serviceId().equals(id))
            .toList();
    return InstanceSelection.isOutOfService(new Instance(node.node(), service, checks));
  }

  /**
   * The instances of a service by their state; those that are out of service do not count.
   *
   * @param down instances with a critical check, also one of their machine
   */
  record Count(int down, int answering) {}

  static Count count(Registry registry, String service) {
    int down = 0;
    int answering = 0;
    for (Instance each : registry.instances(service)) {
      if (!InstanceSelection.isOutOfService(each)) {
        down += each.status() == CheckStatus.CRITICAL ? 1 : 0;
        answering += each.status() == CheckStatus.CRITICAL ? 0 : 1;
      }
    }
    return new Count(down, answering);
  }
}
