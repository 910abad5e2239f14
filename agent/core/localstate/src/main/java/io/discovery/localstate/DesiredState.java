package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The desired catalog entry of this node, for {@link AntiEntropy}. */
interface DesiredState {
  /** The desired service, or null if it should not be in the catalog. */
  @Nullable Service service(String id);

  /** Whether the service is declared, but not desired yet because it waits for its checks. */
  boolean isSettling(String serviceId);

  /** The desired check, or null if it should not be in the catalog. */
  @Nullable Check check(String id);

  /** Whether the item should be in the catalog. This is always true for the node. */
  default boolean has(SyncItem subject) {
    return switch (subject) {
      case SyncItem.OfNode _ -> true;
      case SyncItem.OfService s -> service(s.id()) != null;
      case SyncItem.OfCheck c -> check(c.id()) != null;
    };
  }

  /** Ids of the checks of a service, including those that the agent created for it. */
  Set<String> checksOf(String serviceId);

  /** All items that should be in the catalog. */
  Set<SyncItem> all();

  /** Whether all declarations have been read. Only then may other entries be deregistered. */
  boolean complete();
}
