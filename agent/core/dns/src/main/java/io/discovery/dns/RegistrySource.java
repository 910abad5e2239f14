package io.discovery.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the data for answers: the whole registry, or the part that belongs to a topic. */
@FunctionalInterface
public interface RegistrySource {
  /**
   * The newest registry that contains the whole topic; null if the topic is not available yet.
   * Returns the same object until something in it changes. Does not block.
   */
  @Nullable Registry registry(Topic topic);

  /**
   * The other datacenters, the nearest first. Only their topics may be requested as {@link
   * Topic.Remote}. Returns the same object until something in it changes.
   */
  default List<KnownDatacenter> datacenters() {
    return List.of();
  }

  /**
   * Whether a datacenter that {@link #datacenters} lacks does not exist. A client agent learns them
   * from a server.
   */
  default boolean knowsDatacenters() {
    return true;
  }

  /**
   * The newest prepared queries that contain a {@link Topic.OfQuery}, which may be {@link
   * Topic.Remote}; null if it is not available yet. Returns the same object until it changes.
   */
  default @Nullable QueryState queries(Topic topic) {
    return QueryState.EMPTY;
  }

  /** Takes the services that are asked for. */
  default LookupSink lookups() {
    return LookupSink.NONE;
  }

  /** Whether the registries of this datacenter have all its names. */
  default Completeness completeness() {
    return Completeness.COMPLETE;
  }

  /** The distances between nodes. Returns the same object until they change. */
  default Distances distances() {
    return Distances.NONE;
  }
}
