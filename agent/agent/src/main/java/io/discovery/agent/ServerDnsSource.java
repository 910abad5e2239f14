package io.discovery.agent;

import io.discovery.agent.dns.DnsCatalog;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import io.discovery.raft.ReadConsistency;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of a server for DNS. After a start the server does not know yet whether its log is up
 * to date. An early "no such service" would be cached by resolvers, so queries wait until the
 * server has caught up with its cluster once. From then on it always answers. Any thread.
 */
final class ServerDnsSource implements DnsCatalog {
  private final CatalogAccess catalog;
  private volatile boolean caughtUp;
  private @Nullable CompletableFuture<@Nullable Void> pending;

  ServerDnsSource(CatalogAccess catalog) {
    this.catalog = catalog;
  }

  @Override
  public @Nullable Registry registry(Topic topic) {
    return caughtUp ? catalog.published().snapshot().registry() : null;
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
