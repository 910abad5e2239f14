package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.PublishedState;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.backend.forwarding.RemoteResponse;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.backend.topics.PollCodec;
import io.discovery.backend.topics.TopicFollower;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.queries.QueryState;
import io.discovery.federation.Poll;
import io.discovery.federation.Scope;
import io.discovery.federation.Update;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.RelayChoice;
import io.discovery.federation.source.Source;
import io.discovery.federation.source.SourceChoice;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.Calls;
import io.discovery.rpc.Reply;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.ServerStatus;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.replica.ReplicatedCatalog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link SourceChoice} of a server to its replica and to the other servers. Only DNS
 * and the agent's own writes use the leader's topics or a relay: requests of clients would be
 * checked against outdated permissions. Any thread.
 */
public final class ReplicaSources implements AnswerSources, AutoCloseable {
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final int STATE_MILLIS = 1_000;

  /** Far longer than the time between two reports of a process that runs. */
  private static final long PAUSE_NANOS = STEP.multipliedBy(5).toNanos();

  /** Short, because nothing else ends a poll at a leader that was replaced, ms. */
  private static final int CALL_MILLIS = 5_000;

  /** Most topics that are being requested; clients can invent any number of names. */
  private static final int MAX_FETCHES = 64;

  private final Scheduler scheduler;
  private final LongSupplier clock;
  private final Calls servers;
  private final Executor thread;
  private final ReplicatedCatalog catalog;
  private final SourceChoice choice;
  private final Semaphore fetches = new Semaphore(MAX_FETCHES);

  /** Exists while this server lags. Guarded by this. */
  private @Nullable TopicFollower follower;

  /** Whether the last report had no leader. Guarded by this. */
  private boolean hadNoLeader;

  /** Guarded by this. */
  private long reportedAt = Scheduler.NEVER;

  /** Since when a leader that has returned is asked to confirm the replica. */
  private volatile long unconfirmedSince = Scheduler.NEVER;

  private volatile CompletableFuture<?> ownStatuses = CompletableFuture.completedFuture(null);
  private volatile boolean closed;
  private @Nullable CompletableFuture<?> confirmation;

  /**
   * @param thread runs one task at a time; only used while this server lags
   */
  public ReplicaSources(
      Scheduler scheduler,
      Calls servers,
      Executor thread,
      ReplicatedCatalog catalog,
      Duration maxStale) {
    this.scheduler = scheduler;
    this.servers = servers;
    this.thread = thread;
    this.catalog = catalog;
    clock = scheduler::nanos;
    choice = new SourceChoice(scheduler.nanos(), Source.REPLICA, maxStale);
  }

  /**
   * Keeps DNS from the replica while that has this machine's statuses from before a crash. The wait
   * is brief, because the write may be refused.
   */
  public void awaitOwnStatuses(CompletionStage<?> written) {
    CompletableFuture<?> done = written.toCompletableFuture().copy();
    ownStatuses = done;
    var _ = catalog.caughtUp().thenRun(() -> scheduler.after(STEP, () -> done.complete(null)));
  }

  public void start() {
    scheduler.after(STEP, this::step);
  }

  private void step() {
    if (closed) {
      return;
    }
    report();
    var _ = followerWhileLagging();
    Consensus<?> log = catalog.log();
    if (log != null && choice.relays().searchesRelay(scheduler.nanos(), hasLeader())) {
      var _ = searchRelay(log).whenComplete((_, _) -> start());
    } else {
      start();
    }
  }

  private void report() {
    Consensus<?> log = catalog.log();
    if (log != null && catalog.hasCaughtUp()) {
      confirmAfterOutage(log.status());
      // After a pause, a leader that was replaced still takes itself for one.
      boolean led =
          log.status().soleVoter() || (log.status().leads() ? log.holdsLease() : hasLeader());
      choice.replicaReported(
          scheduler.nanos(),
          new SourceChoice.Report(led, isLagging(), catalog.lastContactMillis(), Long.MAX_VALUE),
          lag(log));
    }
  }

  /**
   * Heartbeats do not tell how much the others have committed meanwhile. After a pause of this
   * process, they may have waited in a socket since its beginning.
   */
  private synchronized void confirmAfterOutage(Status status) {
    long now = scheduler.nanos();
    boolean led = status.soleVoter() || status.leader() != null;
    boolean paused = reportedAt != Scheduler.NEVER && now - reportedAt > PAUSE_NANOS;
    if (led && (hadNoLeader || paused) && unconfirmedSince == Scheduler.NEVER) {
      unconfirmedSince = now;
      var _ = catalog.caughtUp().thenRun(() -> unconfirmedSince = Scheduler.NEVER);
    }
    hadNoLeader = !led;
    reportedAt = now;
  }

  private long lag(Consensus<?> log) {
    long since = unconfirmedSince;
    return since == Scheduler.NEVER || !hasLeader()
        ? log.lagNanos()
        : Math.max(log.lagNanos(), scheduler.nanos() - since + 1);
  }

  private CompletableFuture<?> searchRelay(Consensus<?> log) {
    Map<String, CompletableFuture<Boolean>> asked = new LinkedHashMap<>();
    for (Member each : log.status().configuration().members()) {
      if (!each.id().equals(log.identity().server()) && !each.address().isEmpty()) {
        asked.put(each.address(), isCurrent(each.address()));
      }
    }
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .thenRun(() -> {
          asked.values().removeIf(current -> !current.resultNow());
          choice.relays().relayFound(scheduler.nanos(), List.copyOf(asked.keySet()));
        });
  }

  private CompletableFuture<Boolean> isCurrent(String server) {
    CompletableFuture<Boolean> current =
        servers
            .call(server, new Call(Call.Method.SERVER_STATE, "", STATE_MILLIS, new byte[0]))
            .toCompletableFuture()
            .thenCompose(LeaderCalls::done)
            .thenApply(reply -> Wire.parse("state", ServerStatus::parseFrom, reply.body()))
            .thenApply(state -> !state.getLeader().isEmpty() && !state.getLagging());
    return scheduler.orTimeout(current, Duration.ofMillis(STATE_MILLIS)).exceptionally(_ -> false);
  }

  private boolean hasLeader() {
    Consensus<?> log = catalog.log();
    return log != null && log.status().leader() != null;
  }

  /** See {@link RelayChoice#isLagging}. */
  public boolean isLagging() {
    Consensus<?> log = catalog.log();
    if (log == null) {
      return false;
    }
    Status status = log.status();
    return choice
        .relays()
        .isLagging(status.leader() != null, lag(log), status.writable() || status.soleVoter());
  }

  /** See {@link RelayChoice#relayDuration}. */
  public Duration relayDuration() {
    return choice.relays().relayDuration(scheduler.nanos(), hasLeader());
  }

  /** See {@link SourceChoice#uptimeMillis}. */
  long uptimeMillis() {
    return choice.uptimeMillis(scheduler.nanos());
  }

  /** See {@link SourceChoice#otherHistorySeen}. */
  public void otherHistorySeen() {
    choice.otherHistorySeen(scheduler.nanos());
  }

  /** Submits a command of this server's own agent. */
  public CompletionStage<CatalogAccess.Applied> submit(Command command) {
    String relay = choice.relays().relay(hasLeader());
    return relay.isEmpty()
        ? catalog.submit(command)
        : servers
            .call(
                relay,
                new Call(Call.Method.RELAY, "", CALL_MILLIS, CommandCodec.encode(0, command)))
            .handle(LeaderCalls::outcome)
            .thenCompose(outcome -> outcome);
  }

  @Override
  public SourceChoice choice() {
    return choice;
  }

  @Override
  public Freshness freshness() {
    report();
    return choice.freshness(scheduler.nanos());
  }

  @Override
  public @Nullable Snapshot viewForDns(Topic topic) {
    // Until then the replica may be days old, and so may the permissions of DNS.
    return catalog.hasCaughtUp() && ownStatuses.isDone()
        ? choice.choose(catalog.published().snapshot(), followed(topic), clock)
        : null;
  }

  /** Followed topics lack the tokens of their queries. */
  @Override
  public QueryState queriesOf(Snapshot view) {
    return catalog.published().snapshot().queries();
  }

  /** If the topic has not arrived yet, requests it and returns null. */
  private @Nullable Snapshot followed(Topic topic) {
    TopicFollower topics = isLagging() ? followerWhileLagging() : null;
    if (topics == null || !(topic instanceof Topic.Subscribable)) {
      return null;
    }
    Snapshot view = topics.viewForDns(topic);
    if (view == null && fetches.tryAcquire()) {
      var _ = topics.fetchForDns(topic).whenComplete((_, _) -> fetches.release());
    }
    return view;
  }

  private synchronized @Nullable TopicFollower followerWhileLagging() {
    TopicFollower topics = follower;
    boolean lagging = !closed && isLagging();
    if (lagging && topics == null) {
      follower = new TopicFollower(scheduler, Scope.LOCAL, thread, this::send, () -> true);
    } else if (!lagging && topics != null) {
      thread.execute(() -> topics.close("this server has caught up"));
      follower = null;
    }
    return follower;
  }

  private CompletableFuture<List<Update>> send(Poll poll) {
    PublishedState own = catalog.published();
    String address = own.knownLeader() ? own.leader() : choice.relays().relay(hasLeader());
    if (address.isEmpty()) {
      return CompletableFuture.failedFuture(CommandFailure.noLeader());
    }
    Function<Call, CompletableFuture<Reply>> server =
        call -> servers.call(address, call).toCompletableFuture();
    return server
        .apply(new Call(Call.Method.POLL_LOCAL, "", CALL_MILLIS, PollCodec.encode("", poll)))
        .thenCompose(LeaderCalls::done)
        .thenCompose(reply ->
            PollCodec.decodeAnswer(reply.body())
                .whole(ticket -> new RemoteResponse(server, CALL_MILLIS, ticket)));
  }

  /** All waiting queries share one request. */
  @Override
  public synchronized CompletionStage<?> fetchForDns(Topic topic) {
    if (confirmation == null || confirmation.isCompletedExceptionally()) {
      confirmation = catalog.current(ReadConsistency.LEASE).toCompletableFuture();
    }
    return confirmation.thenCombine(ownStatuses, (_, _) -> true);
  }

  @Override
  public void close() {
    closed = true;
    var _ = followerWhileLagging();
  }
}
