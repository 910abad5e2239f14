package io.discovery.backend.access;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.catalog.Command;
import io.discovery.catalog.acl.AclToken;
import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.UUID;

/**
 * Creates the token of {@code acl.tokens.initial_management} whenever a leader's term begins
 * without it, as Consul does.
 */
public final class InitialManagementToken {
  private static final Duration RETRY = Duration.ofMillis(100);

  private InitialManagementToken() {}

  /** Returns the task, which has not started yet. */
  public static LeaderTask task(CatalogAccess catalog, Leadership leadership, String secret) {
    return new LeaderTask("initial-token", catalog, leadership, _ -> ensure(catalog, secret));
  }

  private static Duration ensure(CatalogAccess catalog, String secret) {
    if (catalog.published().snapshot().acl().tokenByHash(AclToken.hash(secret)) != null) {
      return Loop.UNTIL_WOKEN;
    }
    Command create =
        Command.initialManagement(UUID.randomUUID().toString(), secret, System.currentTimeMillis());
    return catalog
        .submit(create)
        .handle((_, failure) -> failure == null ? Loop.UNTIL_WOKEN : RETRY)
        .toCompletableFuture()
        .join();
  }
}
