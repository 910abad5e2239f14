package io.discovery.notify.core;

import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.Expectations;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The registered machines and instances of one snapshot, and the absent ones as if they had a
 * critical check. So every rule that waits for a recovery also waits for their return. Names are
 * folded. Belongs to one thread.
 */
final class CatalogView {
  /** Id of the check of an absent machine, and type of all checks that this view adds. */
  static final String ABSENT = "_absent";

  private final Snapshot state;
  private final Map<String, NodeEntry> nodes;
  private final Map<String, Absence> absentMachines = new HashMap<>();
  private final Map<String, List<Absence>> absentByService = new HashMap<>();
  private final Map<String, Count> counts = new HashMap<>();

  // By node, so that the checks of a machine are read once, not for each service and step.
  private final Map<String, Set<String>> outOfService = new HashMap<>();
  private final Map<String, Map<String, List<Check>>> critical = new HashMap<>();

  /**
   * The instances of a service by their state; those that are out of service do not count.
   *
   * @param downOn the machine of each instance that is absent or has a critical check
   */
  record Count(List<String> downOn, int absent, int answering) {
    int down() {
      return downOn.size();
    }

    int all() {
      return down() + answering;
    }
  }

  CatalogView(Snapshot state) {
    this.state = state;
    PSortedMap<String, NodeEntry> all = state.registry().nodes();
    for (Absence each : Expectations.absent(state)) {
      String name = FoldedNames.fold(each.node().name());
      if (!state.registry().nodes().containsKey(name)) {
        absentMachines.put(name, each);
      }
      all = all.plus(name, with(all.get(name), each));
      absentByService
          .computeIfAbsent(FoldedNames.fold(each.service().name()), _ -> new ArrayList<>())
          .add(each);
    }
    nodes = all;
  }

  private static NodeEntry with(@Nullable NodeEntry node, Absence absence) {
    String id = absence.service().id();
    PSortedMap<String, Versioned<Service>> services =
        node == null ? TreePMap.empty() : node.services();
    PSortedMap<String, Versioned<Check>> checks =
        node == null ? TreePMap.singleton(ABSENT, critical("", ABSENT, "")) : node.checks();
    String notes =
        String.join(
            "\n",
            absence.checks().stream()
                .filter(it -> it.serviceId().equals(id))
                .map(Check::notes)
                .toList());
    String type = absence.inMaintenance() ? Check.MAINTENANCE : ABSENT;
    return new NodeEntry(
        new Versioned<>(absence.node(), 0, 0),
        services.plus(id, new Versioned<>(absence.service(), 0, 0)),
        checks.plus(ABSENT + ":" + id, critical(id, type, notes)),
        0,
        null,
        0);
  }

  private static Versioned<Check> critical(String serviceId, String type, String notes) {
    return new Versioned<>(
        new Check(ABSENT, "", CheckStatus.CRITICAL, notes, "", serviceId, "", List.of(), type, 0),
        0,
        0);
  }

  /** This view if it is still right for the snapshot, or else a new one. */
  @SuppressWarnings("ReferenceEquality") // an unchanged part is the same object
  CatalogView at(Snapshot next) {
    return next.registry() == state.registry() && next.expected() == state.expected()
        ? this
        : new CatalogView(next);
  }

  Map<String, NodeEntry> nodes() {
    return nodes;
  }

  /** One of the absences on a machine that is not registered; null for any other machine. */
  @Nullable Absence absence(String node) {
    return absentMachines.get(node);
  }

  /** For how long a machine has been absent at least, ms. */
  long absentFor(String node) {
    Absence absence = absence(node);
    return absence == null ? 0 : Math.max(0, state.clusterTime() - absence.sinceMillis());
  }

  /**
   * The names of the services of a machine that are in service for clients, as they are spelled.
   */
  List<String> servicesOn(String name) {
    NodeEntry node = nodes.get(name);
    if (node == null) {
      return List.of();
    }
    return node.services().values().stream()
        .filter(each -> isInService(name, each.value().id()))
        .map(each -> each.value().name())
        .filter(each -> MachineService.of(each).isEmpty())
        .toList();
  }

  /** Whether the instance exists, and is neither in maintenance nor drained. */
  boolean isInService(String name, String serviceId) {
    NodeEntry node = nodes.get(name);
    return node != null
        && node.services().containsKey(serviceId)
        && !outOfService.computeIfAbsent(name, _ -> Health.outOfService(node)).contains(serviceId);
  }

  /** See {@link Health#critical}. */
  List<Check> criticalChecks(NodeEntry node, String serviceId) {
    return critical
        .computeIfAbsent(node.node().value().name(), _ -> Health.critical(node))
        .getOrDefault(serviceId, List.of());
  }

  /** Whether the service has a registered or an absent instance. */
  boolean has(String service) {
    return state.registry().services().containsKey(service) || absentByService.containsKey(service);
  }

  /** The instances of a service, in any case of its name. */
  List<Service> instances(String service) {
    return Stream.concat(
            state.registry().instances(service).stream().map(each -> each.service().value()),
            absentByService.getOrDefault(FoldedNames.fold(service), List.of()).stream()
                .map(Absence::service))
        .toList();
  }

  /** Whether clients of the service find no working instance, although there should be one. */
  boolean isUnanswered(String service) {
    Count count = count(service);
    return count.answering() == 0 && count.down() > 0 && MachineService.of(service).isEmpty();
  }

  Count count(String service) {
    return counts.computeIfAbsent(FoldedNames.fold(service), this::counted);
  }

  private Count counted(String service) {
    List<String> down = new ArrayList<>();
    absentByService.getOrDefault(service, List.of()).stream()
        .filter(each -> !each.inMaintenance())
        .forEach(each -> down.add(each.node().name()));
    int absent = down.size();
    int answering = 0;
    for (Instance each : state.registry().instances(service)) {
      if (InstanceSelection.isOutOfService(each)) {
        continue;
      }
      if (each.status() == CheckStatus.CRITICAL) {
        down.add(each.node().value().name());
      } else {
        answering++;
      }
    }
    return new Count(down, absent, answering);
  }
}
