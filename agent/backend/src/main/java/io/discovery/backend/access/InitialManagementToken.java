package io.discovery.backend.access;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AclToken;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Creates the token of {@code acl.tokens.initial_management} whenever a leader's term begins
 * without it, as Consul does.
 */
public final class InitialManagementToken implements AutoCloseable {
  private static final long RETRY_MILLIS = 100;

  private final CatalogAccess catalog;
  private final String secret;
  private volatile boolean closed;

  /** Creates it; {@link #ensure} starts it. */
  public InitialManagementToken(CatalogAccess catalog, String secret) {
    this.catalog = catalog;
    this.secret = secret;
  }

  /** Creates the token as soon as the cluster can; does not block. */
  public void ensure() {
    Snapshot state = catalog.published().snapshot();
    Executor later = CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS);
    if (closed) {
      return;
    }
    if (state.acl().tokenByHash(AclToken.hash(secret)) != null) {
      ensureInNextTerm(state, later);
      return;
    }
    Command create =
        Command.initialManagement(UUID.randomUUID().toString(), secret, System.currentTimeMillis());
    var _ =
        catalog
            .submit(create)
            .whenComplete(
                (_, failure) -> {
                  if (failure == null) {
                    ensureInNextTerm(catalog.published().snapshot(), later);
                  } else {
                    later.execute(this::ensure);
                  }
                });
  }

  private void ensureInNextTerm(Snapshot state, Executor later) {
    Topic leader = new Topic.Leader();
    var _ = catalog.watch(leader, state.indexOf(leader), () -> later.execute(this::ensure));
  }

  @Override
  public void close() {
    closed = true;
  }
}
