package io.discovery.agent.dns;

import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Hides from DNS what its token may not read. Without a leader the last known policies hold. Any
 * thread.
 */
public final class FilteredDnsCatalog implements DnsCatalog {
  /** Filtered topics that are kept; clients can invent any number of names. */
  private static final int MAX_VIEWS = 4_096;

  /**
   * A filtered topic. Encoded answers stay valid as long as the same object is returned.
   *
   * @param source weak, because the view of a rare name must not keep an old catalog in memory
   */
  private record View(WeakReference<Registry> source, Permissions permissions, Registry visible) {}

  private final DnsCatalog whole;
  private final IdentitySource identities;
  private final Map<Topic, View> views = new ConcurrentHashMap<>();

  /** Filters a catalog. */
  public FilteredDnsCatalog(DnsCatalog whole, IdentitySource identities) {
    this.whole = whole;
    this.identities = identities;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a registry is the same object until it changes
  public @Nullable Registry registry(Topic topic) {
    Registry source = whole.registry(topic);
    if (source == null || !identities.settings().acls()) {
      return source;
    }
    Identity token = identities.dns();
    if (token == null) {
      return null;
    }
    Permissions permissions = token.withAcls();
    if (permissions.readsRegistry()) {
      return source;
    }
    View view = views.get(topic);
    if (view == null || view.source().get() != source || !view.permissions().equals(permissions)) {
      view =
          new View(
              new WeakReference<>(source),
              permissions,
              FilteredState.of(
                  source,
                  topic,
                  (resource, name) -> permissions.allows(Requirement.read(resource, name))));
      if (views.size() >= MAX_VIEWS) {
        views.clear();
      }
      views.put(topic, view);
    }
    return view.visible();
  }

  @Override
  public List<KnownDatacenter> datacenters() {
    return whole.datacenters();
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    // Resolvers would cache "no such name", but repeat a query that has failed.
    return identities.settings().acls() && identities.dns() == null
        ? CompletableFuture.failedFuture(
            new IllegalStateException(
                "the agent does not know yet which ACL permissions apply to DNS queries"))
        : whole.fetch(topic);
  }
}
