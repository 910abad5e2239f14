package io.discovery.agent;

import io.discovery.agent.dns.DnsCatalog;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import io.discovery.raft.ReadConsistency;
import io.discovery.server.LeaderTopics;
import io.discovery.server.ServerCluster;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of a server for DNS. After a start the server does not know yet whether its log is up
 * to date. An early "no such service" would be cached by resolvers, so queries wait until the
 * server has caught up with its cluster once. From then on it always answers, and while it lags,
 * with the leader's data. Any thread.
 */
final class ServerDnsSource implements DnsCatalog {
  private final CatalogAccess catalog;
  private final ServerCluster cluster;
  private volatile @Nullable LeaderTopics leader;
  private volatile boolean caughtUp;
  private @Nullable CompletableFuture<@Nullable Void> pending;

  ServerDnsSource(CatalogAccess catalog, ServerCluster cluster) {
    this.cluster = cluster;
    this.catalog = catalog;
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    boolean confirmed = caughtUp;
    Snapshot own = catalog.published().snapshot();
    LeaderTopics topics =
        leader != null || cluster.relay().isLagging() ? leaderWhileLagging() : null;
    Snapshot newer =
        topics != null && topic instanceof Topic.Subscribable followed
            ? topics.view(followed)
            : null;
    if (newer != null && newer.index() >= own.index()) {
      return newer.registry();
    }
    return confirmed || topics != null ? own.registry() : null;
  }

  private synchronized @Nullable LeaderTopics leaderWhileLagging() {
    LeaderTopics topics = leader;
    // Before it has caught up once, it does not know the permissions of DNS either.
    boolean lagging = cluster.relay().isLagging() && catalog.hasCaughtUp();
    if (lagging && topics == null) {
      leader = new LeaderTopics(cluster.relay(), cluster.connections(), catalog);
    } else if (!lagging && topics != null) {
      topics.close();
      leader = null;
    }
    return leader;
  }

  /** All waiting queries share one request. */
  @Override
  public CompletableFuture<@Nullable Void> fetch(Topic topic) {
    CompletableFuture<@Nullable Void> request;
    synchronized (this) {
      request = pending;
      if (request == null || request.isCompletedExceptionally()) {
        request =
            catalog
                .current(ReadConsistency.LEASE)
                .<@Nullable Void>thenApply(
                    _ -> {
                      caughtUp = true;
                      return null;
                    })
                .toCompletableFuture();
        pending = request;
      }
    }
    return request.copy();
  }
}
