package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.intervention.Intervention;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Derives the desired catalog entry of this node from the local state, for {@link AntiEntropy}.
 *
 * @param allRead whether all sources of declarations have been read
 */
record DesiredState(
    Services services,
    Checks checks,
    Announcements announcements,
    Interventions interventions,
    BooleanSupplier allRead,
    int outputBytes) {

  /** The desired service, or null if it should not be in the catalog. */
  @Nullable Service service(String id) {
    return services.settled(id);
  }

  /** Whether the service is declared, but not desired yet because it waits for its checks. */
  boolean isSettling(String serviceId) {
    return services.isSettling(serviceId);
  }

  /** The desired check, or null if it should not be in the catalog. */
  @Nullable Check check(String id) {
    String waiting = AnnouncePolicy.serviceOf(id);
    if (waiting != null) {
      return announcements.check(services.settled(waiting));
    }
    Intervention.Key intervention = Intervention.Key.ofCheck(id);
    if (intervention != null) {
      return interventions.check(intervention, services.settled(intervention.serviceId()));
    }
    CheckState state = checks.get(id);
    if (state == null) {
      return null;
    }
    String serviceId = state.definition.serviceId();
    Service service = services.settled(serviceId);
    return serviceId.isEmpty() || service != null ? state.shown(service, outputBytes) : null;
  }

  /** Ids of the checks of a service, including those that the agent created for it. */
  Set<String> checksOf(String serviceId) {
    Set<String> all = new HashSet<>(services.checksOf(serviceId));
    if (announcements.isWaiting(serviceId)) {
      all.add(AnnouncePolicy.checkId(serviceId));
    }
    all.addAll(interventions.checksOf(serviceId));
    return all;
  }

  /** All items that should be in the catalog. */
  Set<SyncItem> all() {
    Set<SyncItem> all = new HashSet<>();
    services.ids().forEach(id -> all.add(new SyncItem.OfService(id)));
    announcements
        .waiting()
        .forEach(id -> all.add(new SyncItem.OfCheck(AnnouncePolicy.checkId(id))));
    checks.ids().forEach(id -> all.add(new SyncItem.OfCheck(id)));
    for (Intervention one : interventions.view()) {
      all.add(new SyncItem.OfCheck(one.key().checkId()));
    }
    return all;
  }

  /** Whether all declarations have been read. Only then may other entries be deregistered. */
  boolean complete() {
    return allRead.getAsBoolean();
  }

  /** Whether the item should be in the catalog. This is always true for the node. */
  boolean has(SyncItem subject) {
    return switch (subject) {
      case SyncItem.OfNode _ -> true;
      case SyncItem.OfService s -> service(s.id()) != null;
      case SyncItem.OfCheck c -> check(c.id()) != null;
    };
  }
}
