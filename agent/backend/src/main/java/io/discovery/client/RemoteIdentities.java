package io.discovery.client;

import io.discovery.acl.AccessSettings;
import io.discovery.acl.Credential;
import io.discovery.acl.Identity;
import io.discovery.acl.Permissions;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.forwarding.AccessCodec;
import io.discovery.backend.forwarding.AgentAccess;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The identities of a client agent, which asks a server for them and caches the answers. One call
 * always waits for the next change of policies or tokens, which empties the cache. Without servers
 * the cache stays as it is.
 */
final class RemoteIdentities implements IdentitySource {
  /** Timeout of the waiting call, ms. The server answers after half of it. */
  private static final int FOLLOW_MILLIS = 120_000;

  private static final int RESOLVE_MILLIS = 5_000;

  private record Known(AgentAccess access, Identity self, Map<Credential, Identity> cache) {}

  private final Scheduler scheduler;
  private final ServerClient servers;
  private final RemoteCatalog.Access local;
  private final AgentTokens tokens;
  private final Permissions ownNode;
  private final LongSupplier age;
  private final BooleanSupplier serverIsCurrent;
  private final Runnable visibilityChanged;
  private volatile Known known;
  private @Nullable CompletableFuture<ServerClient.Answer> waiting;

  /**
   * @param age see {@link #ageMillis}
   * @param visibilityChanged runs when servers may show this agent other parts of the catalog than
   *     before
   */
  RemoteIdentities(
      Scheduler scheduler,
      ServerClient servers,
      String node,
      RemoteCatalog.Access local,
      LongSupplier age,
      BooleanSupplier serverIsCurrent,
      Runnable visibilityChanged) {
    this.scheduler = scheduler;
    this.servers = servers;
    this.age = age;
    this.serverIsCurrent = serverIsCurrent;
    this.visibilityChanged = visibilityChanged;
    this.local = local;
    tokens = local.tokens();
    ownNode = new Permissions.OwnNode(node);
    // Until a server has answered, local clients are limited only by what servers check themselves.
    AgentAccess assumed =
        new AgentAccess(0, local.settings(), Identity.TRUSTED, Identity.UNKNOWN, Set.of());
    known = new Known(assumed, Identity.TRUSTED.plus(ownNode), new ConcurrentHashMap<>());
  }

  /**
   * Starts the waiting call if there is none.
   *
   * @param again whether to replace the call in progress, because the server or this agent's tokens
   *     have changed
   */
  synchronized void resume(boolean again) {
    CompletableFuture<ServerClient.Answer> before = waiting;
    if (before == null || again) {
      follow(0);
      if (before != null) {
        before.cancel(false);
      }
    }
  }

  private void follow(long seen) {
    // Another server may have other settings at the same index, so a lost call is not repeated as
    // it is.
    CompletableFuture<ServerClient.Answer> call =
        call(AccessCodec.follow(tokens.forDns(), seen), FOLLOW_MILLIS, /* idempotent= */ seen == 0);
    waiting = call;
    var _ =
        call.whenComplete(
            (answer, _) -> followed(call, seen, answer == null ? null : answer.reply()));
  }

  private CompletableFuture<ServerClient.Answer> call(
      byte[] question, int millis, boolean idempotent) {
    return servers.call(
        new Call(Call.Method.AUTHORIZE, "", millis, question),
        idempotent,
        ServerClient.Wait.BRIEFLY);
  }

  @SuppressWarnings("ReferenceEquality") // whether it is still the current call
  private synchronized void followed(
      CompletableFuture<ServerClient.Answer> call, long seen, @Nullable Reply reply) {
    if (call != waiting) {
      return;
    }
    waiting = null;
    if (reply == null) {
      if (seen > 0) {
        follow(0);
      }
    } else if (reply.isDone()) {
      AgentAccess next = AccessCodec.decodeAccess(reply.body());
      // A server that is behind would bring back a revoked token. It is asked again later.
      if (next.index() >= known.access().index() || serverIsCurrent.getAsBoolean()) {
        adopt(next);
        follow(next.index());
      }
    }
  }

  private void adopt(AgentAccess next) {
    AgentAccess before = known.access();
    local.servers().accept(next.servers());
    if (next.equals(before)) {
      return;
    }
    // A permissive server counts an agent without proof; its local clients need not be counted as
    // well.
    Identity agent = next.agent().isKnown() ? next.agent() : Identity.TRUSTED;
    known = new Known(next, agent.plus(ownNode), new ConcurrentHashMap<>());
    if (!visibility(next).equals(visibility(before))) {
      visibilityChanged.run();
    }
  }

  private static Permissions visibility(AgentAccess access) {
    return access.settings().acls() ? access.agent().withAcls() : Permissions.BuiltIn.ALL;
  }

  @Override
  public AccessSettings settings() {
    AccessSettings ofServers = known.access().settings();
    Boolean own = local.enforcing();
    return own == null ? ofServers : ofServers.withEnforcing(own);
  }

  @Override
  public Identity self() {
    return known.self();
  }

  @Override
  public @Nullable Identity dns() {
    AgentAccess access = known.access();
    return access.index() == 0 ? null : access.dns();
  }

  @Override
  public @Nullable Identity find(Credential credential) {
    Identity cached = known.cache().get(credential);
    return cached == null || scheduler.millis() < cached.expiresAt() ? cached : Identity.UNKNOWN;
  }

  @Override
  public CompletionStage<Identity> fetch(Credential credential) {
    // If policies change in the meantime, the answer goes into the cache that is no longer used.
    Map<Credential, Identity> cache = known.cache();
    return call(AccessCodec.resolve(credential), RESOLVE_MILLIS, /* idempotent= */ true)
        .thenApply(answer -> {
          if (!answer.reply().isDone()) {
            throw new CommandFailure(CommandFailure.Kind.NO_SERVER, answer.reply());
          }
          Identity identity = AccessCodec.decodeIdentity(answer.reply().body());
          if (cache.size() >= MAX_CACHED) {
            cache.clear();
          }
          if (identity.isKnown()) {
            cache.put(credential, identity);
          }
          return identity;
        });
  }

  @Override
  public long ageMillis() {
    return age.getAsLong();
  }
}
