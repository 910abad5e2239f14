package io.discovery.backend;

import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Reachability;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The other datacenters, as this agent knows them. Any thread; all methods return at once. */
public interface Datacenters {
  /** Returns them by round-trip time; the same object until something in it changes. */
  List<KnownDatacenter> nearestFirst();

  /** Returns false on a client agent until a server has listed them. */
  default boolean areKnown() {
    return true;
  }

  /** Returns whether a datacenter is reachable, and why not; null if it is unknown. */
  @Nullable Reachability reach(String datacenter);

  /**
   * Returns the nodes and services of another datacenter, or null if it is unknown. This catalog
   * accepts no commands, and holds one topic for each read: {@link CatalogAccess#fetch} starts to
   * follow the topic, and {@link CatalogAccess#published(List)} then returns it from memory, until
   * it is older than {@code dns_config.max_stale}. A fetch fails at once while the datacenter is
   * unreachable.
   */
  @Nullable CatalogAccess catalog(String datacenter);
}
