package io.discovery.agent.dns;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.dns.Distances;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds what prepared queries need to the catalog of DNS. The instances of a query with a token are
 * filtered by that token instead of the token of DNS. Any thread.
 */
public final class QueryDnsCatalog implements DnsCatalog {
  /** Filtered topics that are kept; clients can invent any number of names of a template. */
  private static final int MAX_VIEWS = 1_024;

  /** The instances that a token may read, and what they were selected from. */
  private record View(
      WeakReference<Registry> source,
      Versioned<PreparedQuery> query,
      Permissions permissions,
      Registry visible) {}

  private final DnsCatalog whole;
  private final DnsCatalog filtered;
  private final CatalogAccess catalog;
  private final Datacenters datacenters;
  private final IdentitySource identities;
  private final Supplier<Distances> distances;
  private final Map<Topic, View> views = new ConcurrentHashMap<>();

  /**
   * @param whole the nodes and services of all datacenters, without a filter
   */
  public QueryDnsCatalog(
      DnsCatalog whole,
      CatalogAccess catalog,
      Datacenters datacenters,
      IdentitySource identities,
      Supplier<Distances> distances) {
    this.whole = whole;
    this.filtered = new FilteredDnsCatalog(whole, identities);
    this.catalog = catalog;
    this.datacenters = datacenters;
    this.identities = identities;
    this.distances = distances;
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    return topic instanceof Topic.OfQuery query ? instances(query) : filtered.registry(topic);
  }

  @SuppressWarnings("ReferenceEquality") // catalog values are the same objects until they change
  private @Nullable Registry instances(Topic.OfQuery topic) {
    QueryState queries = queries(topic);
    Registry source = whole.registry(topic);
    if (queries == null || source == null) {
      return null;
    }
    // The query may have changed since the caller has read it.
    Versioned<PreparedQuery> stored = queries.ofLabels(topic.name());
    if (stored == null || !stored.value().hasToken()) {
      return null;
    }
    Permissions permissions = identities.ofQuery(stored.value());
    if (permissions.readsRegistry()) {
      return source;
    }
    View view = views.get(topic);
    if (view == null
        || view.source().get() != source
        || view.query() != stored
        || !view.permissions().equals(permissions)) {
      PreparedQuery query = Objects.requireNonNull(queries.resolve(topic.name()));
      Registry visible =
          FilteredState.of(
              source,
              new Topic.OfService(query.selection().service()),
              (resource, name) -> permissions.allows(Requirement.read(resource, name)));
      view = new View(new WeakReference<>(source), stored, permissions, visible);
      if (views.size() >= MAX_VIEWS) {
        views.clear();
      }
      views.put(topic, view);
    }
    return view.visible();
  }

  @Override
  public @Nullable QueryState queries(Topic topic) {
    // That catalog knows whether the data may be used yet, and still.
    if (whole.registry(topic) == null) {
      return null;
    }
    CatalogAccess holder = catalog;
    Topic held = topic;
    if (topic instanceof Topic.Remote remote) {
      holder = datacenters.catalog(remote.datacenter());
      held = remote.topic();
    }
    PublishedState published = holder == null ? null : holder.published(List.of(held));
    return published == null ? null : published.snapshot().queries();
  }

  @Override
  public Distances distances() {
    return distances.get();
  }

  @Override
  public List<KnownDatacenter> datacenters() {
    return filtered.datacenters();
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    return filtered.fetch(topic);
  }
}
