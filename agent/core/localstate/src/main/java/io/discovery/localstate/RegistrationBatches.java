package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.definition.AnnouncePolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Combines registrations into few commands. */
final class RegistrationBatches {
  private final AntiEntropy sync;
  private final DesiredState desired;
  private final CatalogState catalog;
  private final StepContext step;
  private final List<Service> services = new ArrayList<>();
  private final List<Check> checks = new ArrayList<>();
  private final Set<SyncItem> subjects = new HashSet<>();
  private int units;

  RegistrationBatches(AntiEntropy sync, DesiredState desired, StepContext step) {
    this.sync = sync;
    this.desired = desired;
    this.catalog = sync.catalog();
    this.step = step;
  }

  void fill() {
    for (SyncItem subject : sync.dirty()) {
      if (sync.isFull()) {
        break;
      }
      if (!subjects.contains(subject) && !sync.busy(subject)) {
        add(subject);
      }
      if (subjects.size() >= AntiEntropy.MAX_BATCH) {
        flush();
      }
    }
    if (!subjects.isEmpty()) {
      flush();
    }
  }

  private void add(SyncItem subject) {
    if (sync.isSynced(subject)) {
      sync.onSynced(subject, step);
      return;
    }
    if (sync.pauseOnConflict(subject, step.now)) {
      return;
    }
    boolean single = sync.clearSeparate(subject);
    if (single && !subjects.isEmpty()) {
      flush();
    }
    switch (subject) {
      case SyncItem.OfNode _ -> take(subject);
      case SyncItem.OfService s -> addService(s);
      case SyncItem.OfCheck c -> addCheck(c);
    }
    if (single && !subjects.isEmpty()) {
      flush();
    }
  }

  private void addService(SyncItem.OfService subject) {
    Service expected = desired.service(subject.id());
    boolean isNew = catalog.service(subject.id()) == null;
    if (expected == null
        || (isNew ? anyCheckInFlight(subject.id()) : announcementInFlight(subject.id()))) {
      return;
    }
    take(subject);
    services.add(catalog.withCatalogTags(expected));
    for (String id : desired.checksOf(subject.id())) {
      SyncItem.OfCheck with = new SyncItem.OfCheck(id);
      Check check = desired.check(id);
      boolean free = isNew || !sync.busy(with);
      if (check != null && free && !catalog.isSynced(check) && !subjects.contains(with)) {
        sync.endPause(with);
        include(with);
        checks.add(check);
      }
    }
  }

  /**
   * Whether a command for a check of the service is in flight. A new service must wait for it,
   * because without the check it would be healthy.
   */
  private boolean anyCheckInFlight(String serviceId) {
    return desired.checksOf(serviceId).stream()
        .anyMatch(id -> sync.isInFlight(new SyncItem.OfCheck(id)));
  }

  private boolean announcementInFlight(String serviceId) {
    String announcement = AnnouncePolicy.checkId(serviceId);
    return desired.check(announcement) != null && sync.busy(new SyncItem.OfCheck(announcement));
  }

  private void addCheck(SyncItem.OfCheck subject) {
    Check expected = desired.check(subject.id());
    if (expected != null && isRegistered(expected.serviceId())) {
      take(subject);
      checks.add(expected);
    }
  }

  /**
   * Whether the service of a check is in the catalog; otherwise the catalog would refuse the check.
   * A service whose change a reservation refuses must not stay healthy for ever.
   */
  private boolean isRegistered(String serviceId) {
    SyncItem service = new SyncItem.OfService(serviceId);
    return serviceId.isEmpty()
        || subjects.contains(service)
        || (catalog.service(serviceId) != null
            && (!sync.busy(service) || sync.isReserved(service)));
  }

  private void take(SyncItem subject) {
    units++;
    include(subject);
  }

  private void include(SyncItem subject) {
    subjects.add(subject);
    sync.unmark(subject);
  }

  private void flush() {
    if (sync.isFull()) {
      subjects.forEach(sync::mark);
    } else {
      sync.register(services, checks, subjects, units, step);
    }
    services.clear();
    checks.clear();
    subjects.clear();
    units = 0;
  }
}
