package io.discovery.server.consensus;

import io.discovery.os.Failures;
import io.discovery.os.FileFailure;
import io.discovery.raft.Input;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.RaftCore;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.LogWriter;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.log.StoredSnapshot;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.DurationHistogram;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated log as the agent uses it. All methods may be called from any thread.
 *
 * @param <R> result of applying one entry
 */
public final class Consensus<R> implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.consensus");

  /** Maximum time for which {@link #close} waits for the disk, for each of the two threads. */
  private static final Duration CLOSE = Duration.ofSeconds(5);

  private final Closeable directory;
  private final ServerIdentity identity;
  private final Scheduler scheduler;
  private final long start;
  private final RaftInputQueue<R> inputQueue;
  private final LogWriter writer;
  private final RaftThread<R> raft;
  private final ConsensusObserver observer;
  private final Loop raftLoop;
  private final Loop writerLoop;

  private Consensus(
      Scheduler scheduler,
      Closeable directory,
      LogStore store,
      RaftCore core,
      StateMachine<R> stateMachine,
      Transport transport,
      ConsensusObserver observer) {
    this.observer = observer;
    this.scheduler = scheduler;
    this.directory = directory;
    start = scheduler.nanos();
    identity = store.identity();
    raftLoop = transport.loop(scheduler, this::runRaft);
    writerLoop = scheduler.loop("raft-log", this::runWriter);
    inputQueue = new RaftInputQueue<>(raftLoop::wake);
    PendingWrites pendingWrites = new PendingWrites(transport, inputQueue::post, this::now);
    writer =
        new LogWriter(
            store,
            snapshot -> {
              try (InputStream in = snapshot.open()) {
                stateMachine.receive(snapshot.index(), snapshot.term(), in);
              }
            },
            result -> {
              observer.logged(result);
              pendingWrites.completed(result);
            },
            this::writerFailed,
            writerLoop::wake);
    raft =
        new RaftThread<>(
            core, writer, pendingWrites, stateMachine, transport, inputQueue, this::now, observer);
  }

  /**
   * Opens or creates the log below {@code <dataDirectory>/raft/} and restores the newest snapshot.
   * A sole voter also applies all later entries before this method returns. It becomes leader some
   * syncs later; proposals made before that wait. Blocks; not for an event loop.
   *
   * @param directory released by {@link #close}, but not if this method throws
   * @param fatal called at most once, after the last step, when the process must stop, with the
   *     cause and the remedy. Proposals without a result are indeterminate then
   * @throws IOException if the directory is not accessible or damaged (the cause is a {@link
   *     io.discovery.raft.log.LogCorruption} then); the message contains the problem, its meaning
   *     and the remedy
   */
  public static <R> Consensus<R> open(
      DataDirectory directory,
      InitialState initialState,
      StateMachine<R> stateMachine,
      Transport transport,
      Consumer<String> fatal)
      throws IOException {
    try {
      return opened(directory, initialState, stateMachine, transport, fatal);
    } catch (IOException e) {
      throw new IOException("data directory " + directory.path() + ": " + FileFailure.why(e), e);
    } catch (RuntimeException e) {
      throw new IOException(
          "the Raft log in data directory %s cannot be applied (%s); start the version of discovery that"
                  .formatted(directory.path(), Failures.reason(e))
              + " wrote it, or a newer one",
          e);
    }
  }

  private static <R> Consensus<R> opened(
      DataDirectory directory,
      InitialState initialState,
      StateMachine<R> stateMachine,
      Transport transport,
      Consumer<String> fatal)
      throws IOException {
    long began = Scheduler.SYSTEM.nanos();
    LogStore store = LogStore.open(directory.disk(), initialState.ifNew());
    for (String notice : store.notices()) {
      LOG.log(System.Logger.Level.WARNING, notice);
    }
    ServerIdentity identity = store.identity();
    RestoredState restored = store.takeRestored();
    int entries = restored.entries().size();
    RaftCore core;
    try {
      restore(store.snapshot(), stateMachine);
      stateMachine.found(restored.entries());
      core = new RaftCore(initialState.settings(identity.server()), restored);
    } catch (IOException | RuntimeException e) {
      store.close();
      throw e;
    }
    Consensus<R> consensus =
        new Consensus<>(
            Scheduler.SYSTEM,
            directory,
            store,
            core,
            stateMachine,
            transport,
            ConsensusObserver.NONE);
    consensus.begin(fatal);
    LOG.log(
        System.Logger.Level.INFO,
        "log opened server=%s cluster=%s entries=%d ms=%d"
            .formatted(
                identity.server(),
                identity.cluster(),
                entries,
                (Scheduler.SYSTEM.nanos() - began) / 1_000_000));
    return consensus;
  }

  /** Starts a core on a log that is open, as {@link #open} does. For the simulator. */
  public static <R> Consensus<R> start(
      Scheduler scheduler,
      LogStore store,
      List<Entry> found,
      RaftCore core,
      StateMachine<R> stateMachine,
      Transport transport,
      ConsensusObserver observer,
      Consumer<String> fatal)
      throws IOException {
    restore(store.snapshot(), stateMachine);
    stateMachine.found(found);
    Consensus<R> consensus =
        new Consensus<>(scheduler, () -> {}, store, core, stateMachine, transport, observer);
    consensus.begin(fatal);
    return consensus;
  }

  private void writerFailed(Throwable why) {
    observer.failed(why);
    LOG.log(System.Logger.Level.ERROR, "the Raft log cannot be written", why);
    inputQueue.fail(
        "the Raft log cannot be written any more: "
            + why
            + "; acknowledged writes are safe; check the disk and start again");
  }

  private void begin(Consumer<String> fatal) {
    try {
      raft.begin();
    } catch (RuntimeException e) {
      boolean _ = closeWriter();
      throw e;
    }
    // After the end of the loop, because the callback may close this log.
    var _ = raftLoop.ended().thenRun(() -> Optional.ofNullable(raft.failure()).ifPresent(fatal));
    raftLoop.wake();
  }

  /** The time of the core, ns since it was created. */
  private long now() {
    return scheduler.nanos() - start;
  }

  private Duration runRaft() {
    Duration pause = raft.run();
    if (raft.hasStopped()) {
      raftLoop.close();
    }
    return pause;
  }

  private Duration runWriter() {
    boolean more = writer.step();
    if (writer.isClosed()) {
      writerLoop.close();
    }
    return more ? Duration.ZERO : Loop.UNTIL_WOKEN;
  }

  private boolean closeWriter() {
    writer.close();
    return writerLoop.awaitEnd(CLOSE);
  }

  private static void restore(@Nullable StoredSnapshot snapshot, StateMachine<?> stateMachine)
      throws IOException {
    if (snapshot != null) {
      try (InputStream in = snapshot.open()) {
        stateMachine.restore(snapshot.index(), snapshot.term(), in);
      }
    }
  }

  /** Returns the ids of this server and its cluster. */
  public ServerIdentity identity() {
    return identity;
  }

  /** Returns the status of this server. */
  public Status status() {
    return raft.status();
  }

  /** Returns how far the log of this server reaches. */
  public LogIndexes indexes() {
    return raft.indexes();
  }

  /** Returns the durations of writes to the log, including their waiting time. */
  public DurationHistogram writes() {
    return raft.writes();
  }

  /**
   * Returns the index up to which each member has the log, if this server is the leader. The values
   * date from the previous call or one step later, so this method is for callers that poll.
   */
  public Map<UUID, Long> matched() {
    return raft.matched();
  }

  /**
   * Returns the time since the last message from the leader, or since this server last held the
   * lease of a leader, ns.
   */
  public long sinceLeaderContactNanos() {
    return now() - raft.leaderContactAt();
  }

  /**
   * Returns whether the published state is current enough for a read with {@link
   * ReadConsistency#LEASE}. Read the published state after this call, not before it.
   */
  public boolean holdsLease() {
    return raft.holdsLease();
  }

  /** Returns how long a committed entry has waited to be applied on this server, ns. */
  public long lagNanos() {
    return raft.lagNanos();
  }

  /** Returns how long the log has waited for its disk, ns. */
  public long diskWaitNanos() {
    return raft.writeNanos();
  }

  /** Returns whether other servers may show entries that this one has not published yet. */
  public boolean isAnnouncing() {
    return raft.isAnnouncing();
  }

  /** Passes a message of another server to the core. It may be dropped. */
  public void received(Message message) {
    inputQueue.receive(message);
  }

  /** Transfers leadership to another voter if this server is the leader. The transfer may fail. */
  public void transfer(UUID to) {
    inputQueue.post(new Input.Transfer(to));
  }

  /**
   * Proposes an entry and returns at once. The stage completes on the thread {@code raft}, or at
   * once if the proposal is refused, so dependent stages must not block. It never completes
   * exceptionally.
   *
   * @param payload not empty; must not be changed afterwards
   */
  public CompletionStage<ProposalResult<R>> propose(byte[] payload) {
    if (payload.length == 0) {
      throw new IllegalArgumentException(
          "internal error: the payload of an entry must not be empty");
    }
    observer.proposed(payload);
    CompletableFuture<ProposalResult<R>> answer = new CompletableFuture<>();
    Outcome.Failure refusal = post(new RaftInputQueue.Request.Write<>(payload, answer), "write");
    if (refusal != null) {
      answer.complete(new ProposalResult.Failed<>(refusal));
    }
    return answer;
  }

  /** Changes the members of the cluster. Otherwise like {@link #propose}. */
  public CompletionStage<ProposalResult<R>> change(MemberChange change) {
    CompletableFuture<ProposalResult<R>> answer = new CompletableFuture<>();
    Outcome.Failure refusal = post(new RaftInputQueue.Request.Change<>(change, answer), "change");
    if (refusal != null) {
      answer.complete(new ProposalResult.Failed<>(refusal));
    }
    return answer;
  }

  /**
   * Completes with an empty result when the published state is at least as new as this call, else
   * with the reason why this is not possible. It completes on the thread {@code raft} or at once,
   * never exceptionally.
   */
  public CompletionStage<Optional<Outcome.Failure>> read(ReadConsistency guarantee) {
    CompletableFuture<Optional<Outcome.Failure>> answer = new CompletableFuture<>();
    Outcome.Failure refusal = post(new RaftInputQueue.Request.Read<>(guarantee, answer), "read");
    if (refusal != null) {
      answer.complete(Optional.of(refusal));
    }
    return answer;
  }

  private Outcome.@Nullable Failure post(RaftInputQueue.Request<R> request, String what) {
    return switch (inputQueue.post(request)) {
      case ACCEPTED -> null;
      case FULL ->
          new Outcome.Rejected(
              Outcome.Reason.BUSY,
              "the %s was refused, because too many %ss are waiting".formatted(what, what));
      case CLOSED -> new Outcome.NotLeader(null);
    };
  }

  /**
   * Completes the earlier proposals and releases the directory. Idempotent. Blocks for a limited
   * time: if the disk does not respond in time, the directory stays locked until the process ends.
   */
  @Override
  public void close() {
    inputQueue.close();
    try {
      if (raftLoop.awaitEnd(CLOSE) && closeWriter()) {
        directory.close();
        return;
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "the Raft log was not closed in time during shutdown; acknowledged writes are safe; check"
              + " the disk if this happens again");

    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "lock file not closed; the lock ends with the process", e);
    }
  }
}
