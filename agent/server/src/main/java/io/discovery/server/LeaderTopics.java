package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.RemoteResponse;
import io.discovery.backend.topics.PollCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Follows topics at the leader, as a client agent would, for the DNS of a server that lags. Any
 * thread.
 */
public final class LeaderTopics implements AutoCloseable {
  /** Short, because nothing else ends a poll at a leader that was replaced, ms. */
  private static final int CALL_MILLIS = 5_000;

  private static final int MAX_FETCHES = 64;

  private final RelayServer relay;
  private final PeerConnections connections;
  private final CatalogAccess catalog;
  private final Executor thread = Threads.pool("leader-topics", 1, Threads.UNBOUNDED);
  private final TopicFollower follower =
      new TopicFollower(Scheduler.SYSTEM, Scope.LOCAL, thread, this::send, () -> true);
  private final Semaphore fetches = new Semaphore(MAX_FETCHES);

  public LeaderTopics(RelayServer relay, PeerConnections connections, CatalogAccess catalog) {
    this.relay = relay;
    this.connections = connections;
    this.catalog = catalog;
  }

  /**
   * Returns the leader's view of a topic. If it has not arrived yet, requests it and returns null.
   */
  public @Nullable Snapshot view(Topic.Subscribable topic) {
    Snapshot view = follower.viewForDns(topic);
    if (view == null && fetches.tryAcquire()) {
      var _ = follower.fetchForDns(topic).whenComplete((_, _) -> fetches.release());
    }
    return view;
  }

  private CompletableFuture<List<Update>> send(Poll poll) {
    String leader =
        catalog.published().knownLeader() ? catalog.published().leader() : relay.address();
    if (leader.isEmpty() || !relay.isLagging()) {
      return CompletableFuture.failedFuture(CommandFailure.noLeader());
    }
    Function<Call, CompletableFuture<Reply>> server =
        call -> connections.call(leader, call).toCompletableFuture();
    return server
        .apply(new Call(Call.Method.POLL_LOCAL, "", CALL_MILLIS, PollCodec.encode("", poll)))
        .thenCompose(LeaderCalls::done)
        .thenCompose(
            reply ->
                PollCodec.decodeAnswer(reply.body())
                    .whole(ticket -> new RemoteResponse(server, CALL_MILLIS, ticket)));
  }

  @Override
  public void close() {
    thread.execute(() -> follower.close("this server has caught up"));
  }
}
