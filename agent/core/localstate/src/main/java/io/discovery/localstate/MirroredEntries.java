package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.registry.Service;
import java.util.function.Consumer;

/**
 * The services of this node that the leader copies from Consul. The agent leaves such a service and
 * its checks alone until it has registered the service itself. So nothing is missing in DNS while
 * Puppet still writes the definitions, or while a program still registers with Consul.
 */
record MirroredEntries(DesiredState desired, CatalogState catalog) {
  /** Whether the item belongs to the mirror, and so must stay although it is not declared. */
  boolean keeps(SyncItem subject) {
    String id = serviceOf(subject);
    return isMarked(id) && !desired.has(subject) && !isRegistered(id);
  }

  /** Whether the item is a remainder of a service that the agent has taken over. */
  boolean isReplaced(SyncItem subject) {
    String id = serviceOf(subject);
    return isMarked(id) && isRegistered(id);
  }

  /** Passes on the checks of a service that the agent has just taken over. */
  void remainders(SyncItem registered, Consumer<SyncItem> to) {
    if (registered instanceof SyncItem.OfService service && isReplaced(service)) {
      catalog.each(each -> {
        if (each instanceof SyncItem.OfCheck && serviceOf(each).equals(service.id())) {
          to.accept(each);
        }
      });
    }
  }

  private boolean isMarked(String serviceId) {
    return !serviceId.isEmpty() && Mirrored.markerOn(catalog.entry(), serviceId) != null;
  }

  private boolean isRegistered(String serviceId) {
    Service declared = desired.service(serviceId);
    return declared != null && catalog.isSynced(declared);
  }

  private String serviceOf(SyncItem subject) {
    return switch (subject) {
      case SyncItem.OfNode _ -> "";
      case SyncItem.OfService s -> s.id();
      case SyncItem.OfCheck c -> {
        Check check = catalog.check(c.id());
        yield check == null ? "" : check.serviceId();
      }
    };
  }
}
