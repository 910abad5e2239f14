package io.discovery.agent.members;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.GossipKeys;
import io.discovery.raft.ReadConsistency;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.serf.Gossip;
import io.discovery.server.GossipAdmission;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Admits agents to the gossip of a server, and gives them the keys. Any thread; returns at once.
 */
@SuppressWarnings("UndefinedEquals") // a CompletableFuture is equal only to itself
public final class KeyDistributor implements GossipAdmission {
  /** Limit of waiting calls: more than one for each client agent that a server accepts. */
  private static final int MAX_WAITING = 16_384;

  private final CatalogAccess catalog;
  private final Gossip gossip;

  /** Waiting calls, each with the version that its agent has. */
  private final Map<CompletableFuture<Reply>, Long> waiting = new ConcurrentHashMap<>();

  /** Creates it for the catalog and the gossip of this server. */
  public KeyDistributor(CatalogAccess catalog, Gossip gossip) {
    this.catalog = catalog;
    this.gossip = gossip;
  }

  @Override
  public void invite(InetAddress address) {
    gossip.known().invite(address);
  }

  @Override
  public void offered(byte[] keys) {
    if (keys.length > 0 && gossip.encryption().keys().version() == 0) {
      gossip.encryption().offer(GossipKeys.decode(keys));
    }
  }

  @Override
  public CompletionStage<Reply> keys(Call call) {
    GossipKeys keys = newest();
    if (call.method() == Call.Method.INTRODUCE) {
      return reply(keys).now();
    }
    if (call.body().length != Long.BYTES) {
      return Reply.refused("invalid version of gossip keys").now();
    }
    long held = ByteBuffer.wrap(call.body()).getLong();
    if (held < keys.version()) {
      return reply(keys).now();
    }
    if (held > keys.version()) {
      // This server lags behind, or the agent has the keys of a cluster that was replaced.
      return catalog
          .current(ReadConsistency.LEASE)
          .handle((_, failure) ->
              failure == null
                  ? reply(catalog.published().snapshot().gossipKeys())
                  : Reply.NO_LEADER);
    }
    if (!gossip.encryption().isManaged() || waiting.size() >= MAX_WAITING) {
      return Reply.of(
              Reply.Status.BUSY,
              "cannot watch the gossip keys: this server does not manage them, or too many agents"
                  + " are watching already")
          .now();
    }
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    waiting.put(answer, held);
    var _ = answer.whenComplete((_, _) -> waiting.remove(answer));
    return answer.completeOnTimeout(reply(keys), call.timeoutMillis() / 2, TimeUnit.MILLISECONDS);
  }

  /** After a start the stored keys are newer until the log has been applied. */
  private GossipKeys newest() {
    GossipKeys replicated = catalog.published().snapshot().gossipKeys();
    GossipKeys used = gossip.encryption().keys();
    return replicated.version() >= used.version() ? replicated : used;
  }

  /**
   * Answers the calls of agents whose keys are outdated.
   *
   * @param isolated whether this server may miss changes, so that agents should ask another one
   */
  void publish(boolean isolated) {
    GossipKeys keys = newest();
    waiting.forEach((answer, held) -> {
      if (held < keys.version()) {
        answer.complete(reply(keys));
      } else if (isolated) {
        answer.complete(Reply.NO_LEADER);
      }
    });
  }

  private static Reply reply(GossipKeys keys) {
    return Reply.done(keys.encode());
  }

  @Override
  public boolean knows(InetAddress address) {
    return gossip.known().contains(address);
  }

  @Override
  public boolean hasFailed(String name, InetAddress address) {
    return gossip.known().isFailedMember(name, address);
  }

  @Override
  public CompletionStage<OptionalLong> stranger(
      InetSocketAddress client, InetSocketAddress server) {
    return gossip.stranger(client, server);
  }
}
