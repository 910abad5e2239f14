package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderRetry;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.sessions.Renewals;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Renews sessions for the clients of this server. Only the leader counts the time of sessions, so
 * the renewal goes to the leader: this server or another one.
 */
public final class SessionRenewals implements Renewals {
  private static final String RENEWED = "renewed";
  private static final String GONE = "gone";

  private final LeaderProxy proxy;
  private final CatalogAccess catalog;
  private final Renewals local;
  private final LeaderRetry retry;

  /**
   * @param local renews sessions while this server is the leader
   * @param retry retries while there is no leader
   */
  public SessionRenewals(
      LeaderProxy proxy, CatalogAccess catalog, Renewals local, LeaderRetry retry) {
    this.proxy = proxy;
    this.catalog = catalog;
    this.local = local;
    this.retry = retry;
  }

  @Override
  public CompletionStage<Optional<Versioned<Session>>> renew(String id) {
    return retry.run(timeout -> attempt(id, timeout));
  }

  private CompletionStage<Optional<Versioned<Session>>> attempt(String id, int timeoutMillis) {
    UUID leader = proxy.id();
    if (leader == null) {
      return CompletableFuture.failedStage(CommandFailure.noLeader());
    }
    if (leader.equals(proxy.self())) {
      return local.renew(id);
    }
    Call call = new Call(Call.Method.RENEW, "", timeoutMillis, id.getBytes(StandardCharsets.UTF_8));
    return proxy
        .call(leader, call)
        // A renewal may be repeated, so it also waits for the successor of a leader that has died.
        .exceptionally(_ -> Reply.NO_LEADER)
        .thenCompose(LeaderCalls::done)
        .thenCompose(reply -> session(id, reply));
  }

  /**
   * Returns the session from this server's catalog once the catalog is as new as the leader's was.
   */
  private CompletionStage<Optional<Versioned<Session>>> session(String id, Reply reply) {
    return reply.text().equals(GONE)
        ? CompletableFuture.completedStage(Optional.empty())
        : catalog
            .current(ReadConsistency.LEASE)
            .thenApply(_ -> catalog.published().snapshot().sessions().get(id));
  }

  /** Renews a session for another server, which takes this server for the leader. */
  public static CompletionStage<Reply> renewed(Renewals local, byte[] id) {
    return local
        .renew(new String(id, StandardCharsets.UTF_8))
        .handle((session, failure) ->
            failure == null
                ? Reply.of(Reply.Status.DONE, session.isPresent() ? RENEWED : GONE)
                : LeaderCalls.reply(null, failure));
  }
}
