package io.discovery.agent.dns;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Adds the topics of other datacenters to the catalog of this one. Any thread. */
public record AllDatacentersCatalog(DnsCatalog local, Datacenters others) implements DnsCatalog {
  @Override
  public @Nullable Registry registry(Topic topic) {
    if (!(topic instanceof Topic.Remote remote)) {
      return local.registry(topic);
    }
    CatalogAccess catalog = others.catalog(remote.datacenter());
    PublishedState known = catalog == null ? null : catalog.published(List.of(remote.topic()));
    return known == null ? null : known.snapshot().registry();
  }

  @Override
  public List<KnownDatacenter> datacenters() {
    return others.nearestFirst();
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    if (!(topic instanceof Topic.Remote remote)) {
      return local.fetch(topic);
    }
    CatalogAccess catalog = others.catalog(remote.datacenter());
    return catalog == null
        ? CompletableFuture.failedFuture(
            new IllegalStateException("the datacenter " + remote.datacenter() + " was removed"))
        : catalog.fetch(List.of(remote.topic()));
  }
}
