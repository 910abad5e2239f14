package io.discovery.agent.dns;

import io.discovery.acl.Emptied;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.fleet.LookupSink;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.catalog.values.Versioned;
import io.discovery.dns.Distances;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads each topic from its source: this datacenter, another one, or the disk. What the token of
 * DNS may not read is hidden; a prepared query with a token is filtered by that one. Any thread.
 */
public final class AgentDnsCatalog implements DnsCatalog {
  /** Filtered topics that are kept; clients can invent any number of names. */
  private static final int MAX_VIEWS = 5_120;

  /**
   * A filtered topic. Encoded answers stay valid as long as the same object is returned.
   *
   * @param source weak, because the view of a rare name must not keep an old catalog in memory
   * @param onRead records a read if the token sees nothing of it
   */
  private record View(
      WeakReference<Registry> source,
      @Nullable Versioned<PreparedQuery> query,
      Permissions permissions,
      Registry visible,
      Runnable onRead) {}

  private record Reports(AccessControl access, Topic except) {}

  private final AnswerSources local;
  private final Datacenters others;
  private final IdentitySource identities;
  private final Supplier<Distances> distances;
  private final @Nullable StoredAnswers stored;
  private final Map<Topic, View> views = new ConcurrentHashMap<>();
  private volatile LookupSink lookups = LookupSink.NONE;
  private volatile @Nullable Reports reports;

  /**
   * @param stored null if only confirmed data may be answered
   */
  public AgentDnsCatalog(
      AnswerSources local,
      Datacenters others,
      IdentitySource identities,
      Supplier<Distances> distances,
      @Nullable StoredAnswers stored) {
    this.local = local;
    this.others = others;
    this.identities = identities;
    this.distances = distances;
    this.stored = stored;
  }

  /**
   * Reports the reads that permissions leave empty. The servers' own service does not count: every
   * query reads it, even one for a recursor.
   */
  public void reportTo(AccessControl access, String serverService) {
    reports = new Reports(access, new Topic.OfService(serverService));
  }

  private @Nullable AccessControl reportsOf(Topic topic) {
    Reports to = reports;
    return to == null || to.except().equals(topic) ? null : to.access();
  }

  /** Returns the catalog for zone transfers: a secondary would keep unconfirmed data. */
  public AgentDnsCatalog withoutDisk() {
    return new AgentDnsCatalog(local, others, identities, distances, null);
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    if (stored != null) {
      stored.release();
    }
    Snapshot view = inMemory(topic);
    Registry found = view == null ? null : visible(view, topic);
    Snapshot old = found == null ? onDisk(topic) : null;
    return old == null ? found : old.registry();
  }

  @Override
  public @Nullable QueryState queries(Topic topic) {
    Snapshot view = inMemory(topic);
    if (view != null) {
      return topic instanceof Topic.Remote ? view.queries() : local.queriesOf(view);
    }
    Snapshot old = onDisk(topic);
    return old == null ? null : old.queries();
  }

  private @Nullable Snapshot inMemory(Topic topic) {
    if (!(topic instanceof Topic.Remote remote)) {
      return local.viewForDns(topic);
    }
    CatalogAccess catalog = others.catalog(remote.datacenter());
    PublishedState known = catalog == null ? null : catalog.published(List.of(remote.topic()));
    return known == null ? null : known.snapshot();
  }

  private @Nullable Snapshot onDisk(Topic topic) {
    return stored == null ? null : stored.view(topic);
  }

  private @Nullable Registry visible(Snapshot view, Topic topic) {
    Registry source = view.registry();
    if (topic instanceof Topic.OfQuery named) {
      return instances(source, named, local.queriesOf(view));
    }
    if (!identities.settings().acls()) {
      return source;
    }
    Identity token = identities.dns();
    if (token == null) {
      return null;
    }
    if (!token.isKnown()) {
      // A revoked token is a failure, as over HTTP. Resolvers would cache "no such name".
      AccessControl access = reportsOf(topic);
      Requirement lacking = access == null ? null : Visibility.lacking(topic, token.withAcls());
      if (access != null && lacking != null) {
        access.recordEmptyAnswer(AccessControl.DNS, lacking);
      }
      return null;
    }
    Registry known = filtered(source, topic, null, token.withAcls());
    return known != null ? known : filter(source, topic, null, token.withAcls(), topic);
  }

  private @Nullable Registry instances(Registry source, Topic.OfQuery topic, QueryState queries) {
    // The query may have changed since the caller has read it.
    Versioned<PreparedQuery> query = queries.ofLabels(topic.name());
    if (query == null || !query.value().hasToken()) {
      return null;
    }
    Permissions permissions = identities.ofQuery(query.value());
    Registry known = filtered(source, topic, query, permissions);
    if (known != null) {
      return known;
    }
    String service = Objects.requireNonNull(queries.resolve(topic.name())).selection().service();
    return filter(source, topic, query, permissions, new Topic.OfService(service));
  }

  /** Returns null if the topic must be filtered again. */
  @SuppressWarnings("ReferenceEquality") // catalog values are the same objects until they change
  private @Nullable Registry filtered(
      Registry source, Topic topic, @Nullable Versioned<PreparedQuery> query, Permissions granted) {
    if (granted.readsRegistry()) {
      return source;
    }
    View view = views.get(topic);
    return view != null
            && view.source().refersTo(source)
            && view.query() == query
            && view.permissions().equals(granted)
        ? read(view)
        : null;
  }

  private static Registry read(View view) {
    view.onRead().run();
    return view.visible();
  }

  private Registry filter(
      Registry source,
      Topic topic,
      @Nullable Versioned<PreparedQuery> query,
      Permissions granted,
      Topic content) {
    Registry visible =
        FilteredState.of(
            source, content, (resource, name) -> granted.allows(Requirement.read(resource, name)));
    if (views.size() >= MAX_VIEWS) {
      views.clear();
    }
    AccessControl access = reportsOf(topic);
    Runnable onRead =
        access == null
            ? () -> {}
            : access.recorder(
                query == null ? AccessControl.DNS : AccessControl.QUERY,
                Visibility.lacking(topic, granted),
                Emptied.of(source, content, granted));
    View view = new View(new WeakReference<>(source), query, granted, visible, onRead);
    views.put(topic, view);
    return read(view);
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    CompletionStage<?> fetched = fromServers(topic);
    return stored != null && topic instanceof Topic.Subscribable own
        ? stored.unlessFetched(own, fetched.toCompletableFuture())
        : fetched;
  }

  private CompletionStage<?> fromServers(Topic topic) {
    if (identities.settings().acls() && identities.dns() == null) {
      // Resolvers would cache "no such name", but repeat a query that has failed.
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "the agent does not know yet which ACL permissions apply to DNS queries"));
    }
    if (!(topic instanceof Topic.Remote remote)) {
      return local.fetchForDns(topic);
    }
    CatalogAccess catalog = others.catalog(remote.datacenter());
    return catalog == null
        ? CompletableFuture.failedFuture(
            new IllegalStateException("the datacenter " + remote.datacenter() + " was removed"))
        : catalog.fetch(List.of(remote.topic()));
  }

  @Override
  public List<KnownDatacenter> datacenters() {
    return others.nearestFirst();
  }

  @Override
  public boolean knowsDatacenters() {
    return others.areKnown();
  }

  /** Notes the services that DNS is asked for. */
  public void noteLookupsIn(LookupSink sink) {
    lookups = sink;
  }

  @Override
  public LookupSink lookups() {
    return lookups;
  }

  @Override
  public Distances distances() {
    return distances.get();
  }

  @Override
  public Completeness completeness() {
    return local.choice().completeness();
  }
}
