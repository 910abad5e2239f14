package io.discovery.web;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The services and nodes of a registry that are not healthy. Only nodes with a failing check or an
 * intervention are looked at closely, so a healthy catalog costs one pass over its checks.
 */
final class HealthSummary {
  /** How bad it is, worst first. */
  enum Status {
    /** A service of which no instance is answered, or a node with a critical check of its own. */
    CRITICAL,
    /** A service that is answered, although some instances are critical. */
    DEGRADED,
    WARNING,
    /** Out of service on purpose: maintenance, a drain, or a Puppet run that has not ended. */
    MAINTENANCE,
    PASSING;

    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A check that contributes to a status.
   *
   * @param instance id of the service that it affects; empty in the problem of a node
   */
  record Cause(String node, String instance, Check check) {}

  /**
   * A service or node that is not healthy.
   *
   * @param instances of the service, or on the node
   * @param answered instances of the service that DNS answers; 0 for a node
   * @param causes the checks that give it this status; not empty
   * @param index of its last change
   */
  record Problem(
      boolean ofNode,
      String name,
      Status status,
      int instances,
      int answered,
      List<Cause> causes,
      long index) {
    /** Whether the problems of nodes say all about this service. */
    boolean isExplainedByNodes() {
      return !ofNode
          && answered > 0
          && causes.stream().allMatch(each -> each.check().serviceId().isEmpty());
    }
  }

  /** By folded name. */
  final SortedMap<String, Problem> nodes = new TreeMap<>();

  final SortedMap<String, Problem> services = new TreeMap<>();

  HealthSummary(Registry registry, boolean onlyPassing) {
    SortedSet<String> affected = new TreeSet<>();
    registry.nodes().forEach((name, node) -> examine(name, node, affected));
    for (String name : affected) {
      registry
          .service(name)
          .ifPresent(
              entry -> examine(entry.name(), entry.index(), registry.instances(name), onlyPassing));
    }
  }

  private void examine(String folded, NodeEntry node, SortedSet<String> affected) {
    List<Cause> own = new ArrayList<>();
    for (Versioned<Check> each : node.checks().values()) {
      Check check = each.value();
      if (HealthTimeline.isNotable(check) && check.serviceId().isEmpty()) {
        own.add(new Cause(node.node().value().name(), "", check));
      } else if (HealthTimeline.isNotable(check)) {
        affected.add(FoldedNames.fold(check.serviceName()));
      }
    }
    if (own.isEmpty()) {
      return;
    }
    for (Versioned<Service> each : node.services().values()) {
      affected.add(FoldedNames.fold(each.value().name()));
    }
    // As for notifications, a failure during maintenance is expected.
    Status status =
        own.stream().anyMatch(each -> statusOf(each.check()) == Status.MAINTENANCE)
            ? Status.MAINTENANCE
            : worst(own);
    String name = node.node().value().name();
    nodes.put(
        folded,
        new Problem(
            true, name, status, node.services().size(), 0, with(status, own), node.index()));
  }

  private void examine(String name, long index, List<Instance> all, boolean onlyPassing) {
    InstanceSelection selection = InstanceSelection.of(all, onlyPassing);
    List<Cause> causes = new ArrayList<>();
    int answered = 0;
    for (Instance instance : all) {
      answered += selection.selects(instance) ? 1 : 0;
      boolean planned = InstanceSelection.isOutOfService(instance);
      for (Versioned<Check> each : instance.checks()) {
        if (HealthTimeline.isNotable(each.value())
            && planned == (statusOf(each.value()) == Status.MAINTENANCE)) {
          causes.add(
              new Cause(
                  instance.node().value().name(), instance.service().value().id(), each.value()));
        }
      }
    }
    if (causes.isEmpty()) {
      return;
    }
    Status worst = worst(causes);
    Status status;
    if (answered == 0 && worst != Status.MAINTENANCE) {
      status = Status.CRITICAL;
    } else {
      status = worst == Status.CRITICAL ? Status.DEGRADED : worst;
    }
    services.put(
        FoldedNames.fold(name),
        new Problem(false, name, status, all.size(), answered, with(worst, causes), index));
  }

  private static Status statusOf(Check check) {
    return switch (check.type()) {
      case Check.MAINTENANCE, Check.ANNOUNCEMENT, Check.WEIGHT -> Status.MAINTENANCE;
      default -> check.status() == CheckStatus.CRITICAL ? Status.CRITICAL : Status.WARNING;
    };
  }

  private static Status worst(List<Cause> causes) {
    return causes.stream()
        .map(each -> statusOf(each.check()))
        .min(Comparator.naturalOrder())
        .orElse(Status.PASSING);
  }

  private static List<Cause> with(Status status, List<Cause> causes) {
    return causes.stream().filter(each -> statusOf(each.check()) == status).toList();
  }

  /**
   * All problems, worst first. A failed node stands for the services that are still answered
   * without it.
   */
  List<Problem> worstFirst() {
    List<Problem> all = new ArrayList<>();
    services.values().stream().filter(each -> !each.isExplainedByNodes()).forEach(all::add);
    all.addAll(nodes.values());
    all.sort(Comparator.comparing(Problem::status));
    return all;
  }
}
