package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.intervention.Intervention;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Derives the desired catalog entry from the current local state. */
final class DesiredStateReader implements DesiredState {
  private final Services services;
  private final Checks checks;
  private final Announcements announcements;
  private final Interventions interventions;
  private final BooleanSupplier complete;
  private final int outputBytes;

  /**
   * @param complete whether all sources of declarations have been read
   */
  DesiredStateReader(
      Services services,
      Checks checks,
      Announcements announcements,
      Interventions interventions,
      BooleanSupplier complete,
      int outputBytes) {
    this.outputBytes = outputBytes;
    this.services = services;
    this.checks = checks;
    this.announcements = announcements;
    this.interventions = interventions;
    this.complete = complete;
  }

  @Override
  public @Nullable Service service(String id) {
    return services.settled(id);
  }

  @Override
  public boolean isSettling(String serviceId) {
    return services.isSettling(serviceId);
  }

  @Override
  public @Nullable Check check(String id) {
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

  @Override
  public Set<String> checksOf(String serviceId) {
    Set<String> all = new HashSet<>(services.checksOf(serviceId));
    if (announcements.isWaiting(serviceId)) {
      all.add(AnnouncePolicy.checkId(serviceId));
    }
    all.addAll(interventions.checksOf(serviceId));
    return all;
  }

  @Override
  public Set<SyncItem> all() {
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

  @Override
  public boolean complete() {
    return complete.getAsBoolean();
  }
}
