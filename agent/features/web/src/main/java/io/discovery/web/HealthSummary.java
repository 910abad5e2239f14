package io.discovery.web;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceState;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The services and nodes that are not healthy, including absent ones. Only nodes with a failing
 * check or an intervention are looked at closely, so a healthy catalog costs one pass over its
 * checks.
 */
final class HealthSummary {
  /** Id of the check that stands for an absence. The catalog does not have it. */
  static final String ABSENT = "_absent";

  /** How bad it is, worst first. */
  enum Status {
    /** A service of which no instance works, or a node with a critical check of its own. */
    CRITICAL,
    /** A service that is answered, although some instances are down. */
    DEGRADED,
    WARNING,
    /** The client may not read it. Only an entry of the {@link ProblemList} has this status. */
    UNKNOWN,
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
   * @param absence null if the check is a registered one
   */
  record Cause(String node, String instance, Check check, @Nullable Absence absence) {
    Cause(String node, String instance, Check check) {
      this(node, instance, check, null);
    }

    static Cause of(Absence absence, String instance) {
      String notes =
          absence.checks().stream().map(Check::notes).distinct().collect(Collectors.joining(" "));
      String type = absence.inMaintenance() ? Check.MAINTENANCE : "";
      String output = "the machine " + absence.cause().text();
      Check check =
          new Check(
              ABSENT,
              "Absent",
              CheckStatus.CRITICAL,
              notes,
              output,
              "",
              "",
              List.of(),
              type,
              Check.NO_DEFINITION);
      return new Cause(absence.node().name(), instance, check, absence);
    }
  }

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
          && status != Status.CRITICAL
          && causes.stream().allMatch(each -> each.check().serviceId().isEmpty());
    }
  }

  /** By folded name. */
  final SortedMap<String, Problem> nodes = new TreeMap<>();

  final SortedMap<String, Problem> services = new TreeMap<>();

  /** The status of each machine that is not healthy, also if only a service on it is not. */
  final SortedMap<String, Status> machines = new TreeMap<>();

  HealthSummary(Snapshot state, boolean onlyPassing) {

    Registry registry = state.registry();
    List<Absence> absent = Expectations.absent(state);
    long changed = state.indexOf(new Topic.Expected());
    Map<String, List<Absence>> byService =
        absent.stream().collect(Collectors.groupingBy(it -> FoldedNames.fold(it.service().name())));
    SortedSet<String> affected = new TreeSet<>(byService.keySet());
    registry.nodes().forEach((name, node) -> examine(name, node, affected));
    absent.stream()
        .filter(each -> !registry.nodes().containsKey(each.key().node()))
        .collect(Collectors.groupingBy(each -> each.key().node()))
        .forEach((name, all) -> nodes.put(name, ofAbsentNode(all, changed)));
    nodes.forEach((name, problem) -> machines.put(name, problem.status()));
    for (String name : affected) {
      List<Absence> gone = byService.getOrDefault(name, List.of());
      ServiceEntry entry = registry.services().get(name);
      if (entry != null) {
        examine(entry.name(), entry.index(), ServiceHealth.of(state, name, onlyPassing));
      } else if (!gone.isEmpty()) {
        examine(
            gone.getFirst().service().name(), changed, ServiceHealth.of(state, name, onlyPassing));
      }
    }
  }

  private static Problem ofAbsentNode(List<Absence> all, long index) {
    List<Cause> causes = all.stream().map(each -> Cause.of(each, "")).toList();
    Status status = worst(causes);
    Cause first = with(status, causes).getFirst();
    return new Problem(true, first.node(), status, all.size(), 0, List.of(first), index);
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

  private void examine(String name, long index, ServiceHealth health) {
    List<Cause> causes = new ArrayList<>();
    for (ServiceHealth.Member member : health.members()) {
      List<Cause> own = causes(member);
      own.forEach(this::noteHost);
      if (health.down() == 0 || member.state().isDown()) {
        causes.addAll(health.down() == 0 ? own : with(worst(own), own));
      }
    }
    if (causes.isEmpty()) {
      return;
    }
    Status status =
        switch (health.state()) {
          case DOWN -> Status.CRITICAL;
          case DEGRADED -> Status.DEGRADED;
          case WARNING -> Status.WARNING;
          case OUT_OF_SERVICE, PASSING -> Status.MAINTENANCE;
        };
    services.put(
        FoldedNames.fold(name),
        new Problem(
            false,
            name,
            status,
            health.members().size(),
            health.answered(),
            health.down() == 0 ? with(worst(causes), causes) : causes,
            index));
  }

  /** The failures of an instance that is out of service are expected, and so no causes. */
  private static List<Cause> causes(ServiceHealth.Member member) {
    String id = member.instance().service().value().id();
    Absence absence = member.absence();
    if (absence != null) {
      return List.of(Cause.of(absence, id));
    }
    List<Cause> notable =
        member.instance().checks().stream()
            .map(Versioned::value)
            .filter(HealthTimeline::isNotable)
            .map(check -> new Cause(member.node(), id, check))
            .toList();
    boolean planned = member.state() == InstanceState.OUT_OF_SERVICE;
    return notable.stream().filter(each -> each.check().isPlanned() == planned).toList();
  }

  private void noteHost(Cause cause) {
    Status status = statusOf(cause.check());
    if (status != Status.MAINTENANCE) {
      machines.merge(
          FoldedNames.fold(cause.node()),
          status == Status.CRITICAL ? Status.DEGRADED : status,
          BinaryOperator.minBy(Comparator.naturalOrder()));
    }
  }

  static Status statusOf(Check check) {
    if (check.isPlanned()) {
      return Status.MAINTENANCE;
    }
    return check.status() == CheckStatus.CRITICAL ? Status.CRITICAL : Status.WARNING;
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
