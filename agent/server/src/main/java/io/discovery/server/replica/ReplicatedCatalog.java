package io.discovery.server.replica;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.LeaderRetry;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWatches;
import io.discovery.catalog.ClusterClock;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.apply.RequiredLevel;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.codec.RefusedCommand;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.StateMachine;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of a server, replicated through the log. It publishes one state per batch and accepts
 * commands from any client: the leader proposes them itself, a follower sends them to the leader.
 */
public final class ReplicatedCatalog implements CatalogAccess, MetricValues.Source, AutoCloseable {
  /**
   * Pause between two attempts to catch up, ms. Each attempt itself waits some seconds for a
   * leader.
   */
  private static final long CATCH_UP_PAUSE_MILLIS = 100;

  /** A leader states no age this long without a lease, which it withdraws for each batch, ms. */
  private static final long LEASE_GAP_MILLIS = 1_000;

  private final TopicWatches watches = new TopicWatches();
  private final Scheduler scheduler;
  private final Applier applier;
  private final ApplyWaiters applyWaiters;
  private final LongAdder confirmations = new LongAdder();
  private final LeaderRetry retry;
  private final CatalogStateMachine stateMachine;
  private final Function<Status, String> leaderAddress;
  private final LeaderConnection leaderConnection;
  private final StateSizeLimit sizeLimit;
  private volatile PublishedState published = PublishedState.NOTHING;

  /** Updated when entries are applied; read by threads that propose commands. */
  private volatile @Nullable ClusterClock clock;

  /** The clock for timestamps until an entry with a timestamp was applied. */
  private @Nullable ClusterClock initialClock;

  /** Term of the last applied entry. Used by the log's thread only. */
  private long appliedTerm;

  /**
   * Whether this server has applied the timestamps of all other leaders: it leads and has applied
   * an entry of its term, or it has been the sole voter since then or since its start.
   */
  private volatile boolean knowsAllStamps = true;

  private volatile @Nullable Consensus<Command.Result> consensus;

  /** Whether a leader has confirmed the published state since the start. */
  private volatile boolean confirmed;

  /**
   * @param leaderAddress returns the {@code ip:port} of the leader in a status, or an empty string
   * @param leaderConnection sends commands to the leader
   * @param sizeLimit limit for commands that are proposed on this server
   */
  public ReplicatedCatalog(
      Scheduler scheduler,
      Function<Status, String> leaderAddress,
      LeaderConnection leaderConnection,
      StateSizeLimit sizeLimit,
      Applier applier) {
    stateMachine = new CatalogStateMachine(applier, this::publish);
    this.scheduler = scheduler;
    this.applier = applier;
    applyWaiters = new ApplyWaiters(scheduler);
    retry = new LeaderRetry(scheduler);
    this.leaderAddress = leaderAddress;
    this.leaderConnection = leaderConnection;
    this.sizeLimit = sizeLimit;
  }

  /**
   * Opens the log through {@code open}, which gets the state machine of this catalog. Called once.
   */
  public Consensus<Command.Result> start(LogOpener open) throws IOException {
    Consensus<Command.Result> opened = open.open(stateMachine);
    consensus = opened;
    if (retry.isOver()) {
      // The cluster has formed during a shutdown, so close() may have found no log.
      opened.close();
    }
    return opened;
  }

  /** Opens the log: {@link Consensus#open} with all its arguments except the state machine. */
  public interface LogOpener {
    /** Opens the log and replays it into the state machine. */
    Consensus<Command.Result> open(StateMachine<Command.Result> stateMachine) throws IOException;
  }

  @Override
  public PublishedState published() {
    return published;
  }

  /**
   * Returns the newest state that this server can compute alone; see {@link StoredState}. Blocks.
   */
  public Snapshot unconfirmed() {
    StoredState stored = hasCaughtUp() ? null : stateMachine.stored();
    return stored == null ? published.snapshot() : stored.snapshot();
  }

  /** Returns the log; null until this server has a cluster. */
  public @Nullable Consensus<?> log() {
    return consensus;
  }

  /** Returns the size of the applied state. */
  public StateSize size() {
    return stateMachine.size();
  }

  @Override
  public long lastContactMillis() {
    Consensus<Command.Result> log = consensus;
    if (log == null || log.holdsLease()) {
      return 0;
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(log.sinceLeaderContactNanos());
    Status status = log.status();
    return status.leads() && (status.soleVoter() || millis < LEASE_GAP_MILLIS) ? 0 : millis;
  }

  @Override
  public boolean isCurrent(ReadConsistency guarantee) {
    Consensus<Command.Result> log = consensus;
    return log != null
        && ((guarantee == ReadConsistency.LEASE && log.holdsLease())
            || (isAlone(log) && !log.isAnnouncing()));
  }

  /** Returns whether a leader has confirmed the published state since the start. */
  public boolean isConfirmed() {
    return confirmed;
  }

  @Override
  public boolean hasCaughtUp() {
    return confirmed || isCurrent(ReadConsistency.LEASE);
  }

  /**
   * Whether this server is the sole voter and has applied all that was committed. The voter that a
   * removed leader leaves behind may not have applied it yet.
   */
  private boolean isAlone(Consensus<Command.Result> log) {
    return log.status().soleVoter() && knowsAllStamps;
  }

  @Override
  public CompletionStage<@Nullable Void> current(ReadConsistency guarantee) {
    return retry.run(_ -> currentNow(guarantee));
  }

  /**
   * Completes once the published state is as new as the cluster's state at some moment after the
   * start. Before that, this server does not know how much of its log is committed and may publish
   * an older state.
   */
  public CompletionStage<@Nullable Void> caughtUp() {
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    catchUp(done);
    return done;
  }

  private void catchUp(CompletableFuture<@Nullable Void> done) {
    var _ =
        current(ReadConsistency.LEASE)
            .whenComplete((_, failure) -> {
              if (failure == null) {
                done.complete(null);
              } else if (!retry.isOver()) {
                scheduler.after(Duration.ofMillis(CATCH_UP_PAUSE_MILLIS), () -> catchUp(done));
              }
            });
  }

  private CompletionStage<@Nullable Void> currentNow(ReadConsistency guarantee) {
    Consensus<Command.Result> log = consensus;
    if (log == null) {
      return CompletableFuture.failedStage(RaftOutcomes.noLeader());
    }
    confirmations.increment();
    return log.read(guarantee)
        .thenCompose(failure -> {
          if (failure.isPresent()) {
            return CompletableFuture.failedStage(RaftOutcomes.failure(failure.get()));
          }
          confirmed = true;
          return CompletableFuture.completedStage(null);
        });
  }

  @Override
  public CompletionStage<Applied> submit(Command command) {
    return submit(command, "", Origin.NONE);
  }

  @Override
  public CompletionStage<Applied> submit(Command command, String token, Origin origin) {
    byte[] unstamped = CommandCodec.encode(command, origin);
    return retry.run(timeout -> submit(command, unstamped, timeout));
  }

  /**
   * The one gate for feature levels: no proposer has to check them. A new cluster is at level 0
   * until its first leader has raised it, and so is a server that has not applied its log yet. That
   * passes as an election does, so the command is retried in the same way.
   */
  private @Nullable CommandFailure unsupported(Command command) {
    int since = RequiredLevel.of(command);
    int level = published.snapshot().featureLevel();
    if (since <= level) {
      return null;
    }
    return level == 0
        ? CommandFailure.noLeader()
        : new CommandFailure(
            CommandFailure.Kind.UNSUPPORTED,
            "the write was refused: it needs feature level %d, but the cluster has level %d; upgrade all servers"
                .formatted(since, level));
  }

  private CompletionStage<Applied> submit(Command command, byte[] unstamped, int timeoutMillis) {
    Consensus<Command.Result> log = consensus;
    if (log == null) {
      return CompletableFuture.failedStage(RaftOutcomes.noLeader());
    }
    CommandFailure failure = unsupported(command);
    if (failure != null) {
      return CompletableFuture.failedStage(failure);
    }
    UUID leader = log.status().leader();
    if (isAlone(log) || log.identity().server().equals(leader)) {
      return propose(log, command, unstamped);
    }
    return leader == null
        ? CompletableFuture.failedStage(RaftOutcomes.noLeader())
        : leaderConnection
            .submit(leader, unstamped, timeoutMillis)
            .thenCompose(done -> applyWaiters.await(done.index()).thenApply(_ -> done));
  }

  /**
   * Proposes a command that another server sent because it takes this server for the leader.
   *
   * @param unstamped the command as received from the network; invalid commands are not proposed
   */
  public CompletionStage<Applied> proposeFor(byte[] unstamped) {
    Consensus<Command.Result> log = consensus;
    if (log == null || !log.status().leads()) {
      return CompletableFuture.failedStage(RaftOutcomes.noLeader());
    }
    Command command;
    try {
      command = submitted(unstamped);
    } catch (CommandFailure e) {
      return CompletableFuture.failedStage(e);
    }
    CommandFailure failure = unsupported(command);
    return failure == null
        ? propose(log, command, unstamped)
        : CompletableFuture.failedStage(failure);
  }

  /**
   * Decodes a command that was received from the network.
   *
   * @throws CommandFailure if it is invalid, or not allowed in the log
   */
  public Command submitted(byte[] unstamped) {
    try {
      return CommandCodec.submitted(unstamped, applier.parts());
    } catch (RefusedCommand e) {
      throw new CommandFailure(CommandFailure.Kind.REFUSED, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(CommandFailure.Kind.UNSUPPORTED, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Proposes a command with a timestamp, which only the leader assigns. A new leader may have
   * entries with timestamps that it has not applied yet. So the command waits as a read does, until
   * an entry of the leader's own term is applied.
   */
  private CompletionStage<Applied> propose(
      Consensus<Command.Result> log, Command command, byte[] unstamped) {
    String full = sizeLimit.refusal(command, published.snapshot(), stateMachine.size());
    if (full != null) {
      return CompletableFuture.failedStage(
          new CommandFailure(CommandFailure.Kind.STORAGE_FULL, full));
    }
    if (knowsAllStamps) {
      return stampAndPropose(log, unstamped);
    }
    return currentNow(ReadConsistency.LEASE)
        .thenCompose(_ ->
            knowsAllStamps
                ? stampAndPropose(log, unstamped)
                : CompletableFuture.failedStage(RaftOutcomes.noLeader()));
  }

  private CompletionStage<Applied> stampAndPropose(
      Consensus<Command.Result> log, byte[] unstamped) {
    ClusterClock now = clock;
    long stamp = (now == null ? initialClock() : now).stamp(scheduler.nanos());
    byte[] payload = CommandCodec.stamp(unstamped, stamp, applier.wallTime());
    return log.propose(payload).thenCompose(RaftOutcomes::outcome);
  }

  /**
   * Returns the clock for the first timestamps. It reads the wall clock only once, because the wall
   * clock may be changed between two timestamps that are not applied yet.
   */
  private synchronized ClusterClock initialClock() {
    ClusterClock first = initialClock;
    if (first == null) {
      first = new ClusterClock(scheduler.millis(), scheduler.nanos());
      initialClock = first;
    }
    return first;
  }

  @Override
  public WallTimes wallTimes() {
    return applier.wallTimes();
  }

  @Override
  public OptionalLong leaderMillis() {
    ClusterClock now = clock;
    return now == null
        ? OptionalLong.empty()
        : OptionalLong.of(wallTimes().of(now.stamp(scheduler.nanos())));
  }

  @Override
  public void collect(MetricValues values) {
    Snapshot now = published.snapshot();
    values.add(Metric.RAFT_APPLIED, now.index());
    values.add(Metric.RAFT_READ_CONFIRMATIONS, confirmations.sum());
    values.add(Metric.CATALOG_NODES, now.registry().nodes().size());
    values.add(Metric.CATALOG_SERVICES, now.registry().services().size());
    values.add(Metric.CATALOG_KEYS, now.kv().entries().size());
    values.add(Metric.CATALOG_SESSIONS, now.sessions().all().size());
    StateSize size = stateMachine.size();
    values.add(Metric.CATALOG_BYTES, size.keys(), "keys");
    values.add(Metric.CATALOG_BYTES, size.registry(), "registry");
    values.add(Metric.CATALOG_BYTES, size.sessions(), "sessions");
    values.add(Metric.CATALOG_MAX_BYTES, sizeLimit.bytes());
  }

  @Override
  public Watch watch(Topic topic, long index, Runnable wake) {
    return watches.add(topic, index, wake, () -> published.snapshot());
  }

  /** Publishes a state. Called by the log only, never by two threads at once. */
  private void publish(
      Snapshot snapshot, long term, Status status, Set<Topic> changed, boolean replaced) {
    boolean own = status.leads() && appliedTerm == status.term();
    updateClock(snapshot.clusterTime(), scheduler.nanos(), own);
    appliedTerm = term;
    published = new PublishedState(snapshot, status.term(), leaderAddress.apply(status));
    knowsAllStamps =
        (status.leads() && term == status.term()) || (knowsAllStamps && status.soleVoter());
    if (replaced) {
      watches.wakeAll(snapshot);
    } else {
      watches.wake(changed, snapshot);
    }
    applyWaiters.reached(snapshot.index());
  }

  private void updateClock(long applied, long now, boolean own) {
    ClusterClock before = clock;
    if (applied > 0) {
      clock = before == null ? new ClusterClock(applied, now) : before.applied(applied, now, own);
    }
  }

  @Override
  public void close() {
    retry.end();
    Consensus<Command.Result> log = consensus;
    if (log != null) {
      log.close();
    }
  }
}
