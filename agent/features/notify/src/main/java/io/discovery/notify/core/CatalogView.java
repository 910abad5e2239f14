package io.discovery.notify.core;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.rolling.part.RollingState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  private final boolean onlyPassing;
  private final Map<String, ServiceHealth> services = new HashMap<>();

  /** By node, so that the checks of a machine are read once, not for each service and step. */
  private final Map<String, Map<String, Instance>> instancesOn = new HashMap<>();

  /**
   * @param onlyPassing whether DNS leaves out instances with a warning
   */
  CatalogView(Snapshot state, boolean onlyPassing) {
    this.onlyPassing = onlyPassing;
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
    return next.registry() == state.registry()
            && next.expected() == state.expected()
            && RollingState.in(next) == RollingState.in(state)
        ? this
        : new CatalogView(next, onlyPassing);
  }

  Map<String, NodeEntry> nodes() {
    return nodes;
  }

  /** One of the absences on a machine that is not registered; null for any other machine. */
  @Nullable Absence absence(String node) {
    return absentMachines.get(node);
  }

  /** Whether the machine is absent, or was stopped without leaving, as a server is. */
  boolean isShutDown(String node) {
    // Before that level, nothing but its time ends a stop.
    long ended = state.featureLevel() < FeatureLevel.STOPPED_SERVERS ? state.clusterTime() : 0;
    return absence(node) != null
        || (state.expected().plan(node).stopsUntil() > ended
            && SerfHealth.hasFailed(nodes.get(node)));
  }

  /** Whether the machine is shut down, or may have been while no server could record that. */
  boolean mayBeRebooting(String node) {
    return isShutDown(node) || SerfHealth.of(nodes.get(node)) == SerfHealth.UNSEEN;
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
    Instance instance = instancesOn(name).get(serviceId);
    return instance != null && !InstanceSelection.isOutOfService(instance);
  }

  private Map<String, Instance> instancesOn(String name) {
    NodeEntry node = nodes.get(name);
    return node == null ? Map.of() : instancesOn.computeIfAbsent(name, _ -> Health.instances(node));
  }

  /** See {@link Health#failures}. */
  List<Check> failures(String name, String serviceId) {
    Instance instance = instancesOn(name).get(serviceId);
    return instance == null
        ? List.of()
        : Health.failures(instance, isOnlyPassing(instance.service().value().name()));
  }

  /** The services of the machine that are in service, and fail for a reason of their own. */
  List<Service> failingServices(String name) {
    return instancesOn(name).values().stream()
        .map(each -> each.service().value())
        .filter(each -> !failures(name, each.id()).isEmpty() && isInService(name, each.id()))
        .toList();
  }

  /** No client looks up the services that only hold checks, so their warnings stay warnings. */
  private boolean isOnlyPassing(String service) {
    return onlyPassing && MachineService.of(service).isEmpty();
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
    return health(service).state() == ServiceHealth.State.DOWN
        && MachineService.of(service).isEmpty();
  }

  ServiceHealth health(String service) {
    return services.computeIfAbsent(
        FoldedNames.fold(service), name -> ServiceHealth.of(state, name, isOnlyPassing(name)));
  }
}
