package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.raft.ReadConsistency;
import io.discovery.server.replica.RaftOutcomes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether this server is the leader. {@link #leads} returns what the server assumes. {@link
 * #confirmed} is certain: a linearizable read succeeded while this server was the leader in the
 * same term before and after it.
 *
 * @param address address of this server, as in {@link PublishedState#leader}
 */
public record ConfirmedLeadership(CatalogAccess catalog, String address) implements Leadership {
  @Override
  public boolean leads(PublishedState published) {
    return published.leader().equals(address);
  }

  @Override
  public CompletionStage<@Nullable Void> confirmed(PublishedState published) {
    return leads(published)
        ? catalog.current(ReadConsistency.LEASE).thenCompose(_ -> checkSameTerm(published))
        : noLeader();
  }

  private CompletionStage<@Nullable Void> checkSameTerm(PublishedState before) {
    PublishedState now = catalog.published();
    return leads(now) && now.term() == before.term()
        ? CompletableFuture.completedStage(null)
        : noLeader();
  }

  private static CompletionStage<@Nullable Void> noLeader() {
    return CompletableFuture.failedStage(RaftOutcomes.noLeader());
  }
}
