package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.Keys;
import io.discovery.localstate.definition.CheckDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates the reports about services. It remembers the owners of declared and recently removed
 * instances, and does not change the local state.
 */
final class ServiceReporter {
  /**
   * Maximum number of removed instances that are remembered; users ask only about recent changes.
   */
  static final int MAX_GONE = 256;

  private record Departure(Service service, Owner owner, long at) {}

  private final Ownership ownership;
  private final Services services;
  private final Checks checks;
  private final AntiEntropy antiEntropy;
  private final Map<String, Owner> owners = new HashMap<>();

  /** Removed instances by id, the earliest first. */
  private final Map<String, Departure> gone = new LinkedHashMap<>();

  ServiceReporter(Ownership ownership, Services services, Checks checks, AntiEntropy antiEntropy) {
    this.ownership = ownership;
    this.services = services;
    this.checks = checks;
    this.antiEntropy = antiEntropy;
  }

  void declared(Owned<Service> owned) {
    owners.put(owned.value().id(), owned.owner());
    gone.remove(owned.value().id());
  }

  void undeclared(String id, long now) {
    Service service = services.get(id);
    Owner owner = owners.remove(id);
    if (service != null && owner != null) {
      gone.remove(id);
      gone.put(id, new Departure(service, owner, now));
      if (gone.size() > MAX_GONE) {
        gone.remove(gone.keySet().iterator().next());
      }
    }
  }

  /**
   * Reports on the services with this name, ignoring case.
   *
   * @param shown the checks as the agent shows them
   * @param pending ids of the checks whose service is not declared
   */
  ServiceReport reportOn(
      String name, SortedMap<String, Check> shown, Set<String> pending, long now) {
    String folded = FoldedNames.fold(name);
    List<ServiceReport.Declared> declared = new ArrayList<>();
    for (String id : new TreeSet<>(owners.keySet())) {
      Service service = services.get(id);
      if (service != null && FoldedNames.fold(service.name()).equals(folded)) {
        declared.add(declared(service, shown, now));
      }
    }
    List<ServiceReport.Gone> departed = new ArrayList<>();
    for (Departure each : gone.values()) {
      if (FoldedNames.fold(each.service().name()).equals(folded)) {
        String id = each.service().id();
        departed.addFirst(
            new ServiceReport.Gone(
                each.service(),
                each.owner(),
                ownership.isOverridden(id),
                ownership.failedCheck(id),
                now - each.at()));
      }
    }
    List<ServiceReport.Stray> strays =
        pending.stream()
            .flatMap(id -> stray(id).stream())
            .filter(stray -> declared.stream().anyMatch(each -> mayBeMeant(each.service(), stray)))
            .toList();
    return new ServiceReport(declared, departed, strays);
  }

  /** Describes a pending check, unless its service was deregistered on purpose. */
  Optional<ServiceReport.Stray> stray(String checkId) {
    Owned<CheckDefinition> check = ownership.check(checkId);
    return check != null
            && check.owner() instanceof Owner.File(String path)
            && !ownership.isOverridden(check.value().serviceId())
        ? Optional.of(new ServiceReport.Stray(checkId, check.value().serviceId(), path))
        : Optional.empty();
  }

  private boolean mayBeMeant(Service service, ServiceReport.Stray stray) {
    return services.checksOf(service.id()).isEmpty()
        || Keys.distance(stray.serviceId(), service.id()) <= 1
        || FoldedNames.fold(stray.serviceId()).equals(FoldedNames.fold(service.name()));
  }

  private ServiceReport.Declared declared(
      Service service, SortedMap<String, Check> shown, long now) {
    String id = service.id();
    List<ServiceReport.Measured> measuredChecks = new ArrayList<>();
    for (Check check : shown.values()) {
      if (check.serviceId().isEmpty() || check.serviceId().equals(id)) {
        measuredChecks.add(measured(check, checks.get(check.id()), now));
      }
    }
    ServiceReport.SyncStatus syncStatus = syncStatus(id);
    CommandOutcome.Refused refusal = antiEntropy.states().refusal(new SyncItem.OfService(id));
    for (ServiceReport.Measured each : measuredChecks) {
      if (refusal == null && syncStatus == ServiceReport.SyncStatus.REGISTERED) {
        refusal = antiEntropy.states().refusal(new SyncItem.OfCheck(each.check().id()));
      }
    }
    String problem = syncStatus == ServiceReport.SyncStatus.KEPT ? problem(id) : "";
    return new ServiceReport.Declared(
        service,
        owners.getOrDefault(id, new Owner.Agent()),
        syncStatus,
        refusal == null ? problem : "the catalog refused it: " + refusal.why(),
        refusal == null ? null : refusal.code(),
        measuredChecks);
  }

  private ServiceReport.Measured measured(Check check, @Nullable CheckState state, long now) {
    Owned<CheckDefinition> owned = ownership.check(check.id());
    String file = owned != null && owned.owner() instanceof Owner.File owner ? owner.path() : "";
    return state == null
        ? ServiceReport.Measured.unknown(check, file)
        : new ServiceReport.Measured(
            check,
            state.definition.kind(),
            file,
            age(state.changedAt, now),
            state.inherited,
            age(state.resultAt, now),
            state.flapping.now(),
            state.isStarting(now));
  }

  private static long age(long at, long now) {
    return at == Long.MIN_VALUE ? ServiceReport.UNKNOWN : now - at;
  }

  private ServiceReport.SyncStatus syncStatus(String id) {
    if (antiEntropy.catalog().service(id) != null) {
      return ServiceReport.SyncStatus.REGISTERED;
    }
    if (services.isSettling(id)) {
      return ServiceReport.SyncStatus.SETTLING;
    }
    return problem(id).isEmpty()
        ? ServiceReport.SyncStatus.IN_PROGRESS
        : ServiceReport.SyncStatus.KEPT;
  }

  private String problem(String id) {
    String problem = antiEntropy.problem(new SyncItem.OfService(id));
    return problem == null ? "" : problem;
  }
}
