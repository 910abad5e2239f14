package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.Output;
import io.discovery.raft.RaftCore;
import io.discovery.raft.Role;
import io.discovery.raft.Status;
import io.discovery.raft.UnsupportedFeatureLevel;
import io.discovery.raft.log.LogWriter;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.runtime.Loop;
import io.discovery.telemetry.metrics.DurationHistogram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the core and carries out its outputs. Entries to persist go to the log writer, messages to
 * the transport, and committed entries to the state machine. Only after that are the requests
 * completed.
 */
final class RaftThread<R> {
  private static final System.Logger LOG = System.getLogger("io.discovery.consensus");

  private final RaftCore core;
  private final LogWriter writer;
  private final StateMachine<R> stateMachine;
  private final Transport transport;
  private final RaftInputQueue<R> inputQueue;
  private final LongSupplier clock;
  private final ConsensusObserver observer;
  private final PendingRequests<R> requests = new PendingRequests<>();
  private final PendingWrites pendingWrites;

  private volatile Status status = new Status(0, Role.FOLLOWER, null, Configuration.NONE, true);

  /** The index up to which each member has the log; updated when {@link #matched} was called. */
  private volatile Map<UUID, Long> matched = Map.of();

  private volatile boolean matchedWanted;
  private volatile LogIndexes indexes = LogIndexes.NONE;

  /**
   * Time of the last message from the leader, or at which this server last was the leader. Read by
   * other threads.
   */
  private volatile long leaderContactAt;

  /**
   * {@link Output#leaseUntil}, but only while the published state is current. Read by other
   * threads.
   */
  private volatile long leaseUntil = Output.NO_LEASE;

  /** Whether other servers may know of committed entries that are not published yet. */
  private volatile boolean announcing;

  private final IndexLag applyLag = new IndexLag();

  /** The highest commit index that a leader has named. This log may not reach it yet. */
  private long knownCommit;

  private long applied;

  private long wakeAt = Output.NEVER;
  private boolean closing;
  private boolean stopped;
  private @Nullable String failure;

  RaftThread(
      RaftCore core,
      LogWriter writer,
      PendingWrites pendingWrites,
      StateMachine<R> stateMachine,
      Transport transport,
      RaftInputQueue<R> inputQueue,
      LongSupplier clock,
      ConsensusObserver observer) {
    this.observer = observer;
    this.core = core;
    this.writer = writer;
    this.pendingWrites = pendingWrites;
    this.stateMachine = stateMachine;
    this.transport = transport;
    this.inputQueue = inputQueue;
    this.clock = clock;
  }

  /**
   * Makes the first step, which applies the restored entries. Called before {@link #run}, on the
   * thread that opens the log.
   */
  void begin() {
    step(new Input.TimePassed());
    applied = core.commitIndex();
  }

  /** Returns how far the log reaches. Any thread. */
  LogIndexes indexes() {
    return indexes;
  }

  /** Returns the status of the server. Any thread. */
  Status status() {
    return status;
  }

  /** Returns the durations of writes to the log. Any thread. */
  DurationHistogram writes() {
    return pendingWrites.durations();
  }

  /** Returns the index up to which each member had the log at the previous call. Any thread. */
  Map<UUID, Long> matched() {
    matchedWanted = true;
    return matched;
  }

  /**
   * Returns the time of the last message from the leader, or at which this server last was the
   * leader. Any thread.
   */
  long leaderContactAt() {
    return leaderContactAt;
  }

  /** Returns how long a committed entry has waited to be applied here, ns. Any thread. */
  long lagNanos() {
    return applyLag.nanos(clock);
  }

  /** Returns how long a write to the log has been in progress, ns. Any thread. */
  long writeNanos() {
    return pendingWrites.waitingNanos();
  }

  /** Returns whether other servers may show entries that are not published yet. Any thread. */
  boolean isAnnouncing() {
    return announcing;
  }

  /** Returns whether the published state is current. Any thread. */
  boolean holdsLease() {
    // Read the time first: a lease that ends early is withdrawn before another server can become
    // leader.
    long now = clock.getAsLong();
    return now < leaseUntil;
  }

  /** Returns whether the queue is closed and all requests are completed, or the log has failed. */
  boolean hasStopped() {
    return stopped;
  }

  /** Returns why the process must stop, or null. */
  @Nullable String failure() {
    return failure;
  }

  /** Handles the waiting inputs, and returns the longest pause before the next call. */
  Duration run() {
    try {
      RaftInputQueue.Contents<R> taken = inputQueue.drain();
      List<Input> requestInputs = requests.register(taken.requests());
      if (taken.failure() != null) {
        fail(taken.failure());
        return Loop.UNTIL_WOKEN;
      }
      closing = taken.closing();
      handle(taken.inputs(), requestInputs);
      applyLag.update(clock.getAsLong(), applied, Math.max(knownCommit, core.commitIndex()));
      // A read may wait for entries that no other server will send any more.
      if (closing && requests.hasOnlyReads()) {
        stopped = true;
        requests.failAll(new Outcome.NotLeader(null));
      }
    } catch (UnsupportedFeatureLevel e) {
      observer.failed(e);
      fail(String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      // Errors are caught too: otherwise all writers would wait for ever.
      observer.failed(e);
      LOG.log(System.Logger.Level.ERROR, "raft stopped", e);
      fail(
          "the Raft log cannot be applied any further: "
              + e
              + "; acknowledged writes are safe; restart the agent, and report this if it happens"
              + " again");
    }
    return pause();
  }

  private Duration pause() {
    var delays = new RaftInputQueue.Delays(core.delaysProposals(), core.delaysPersisted());
    if (!inputQueue.suspend(delays, closing)) {
      return Duration.ZERO;
    }
    return wakeAt == Output.NEVER ? Loop.UNTIL_WOKEN : Duration.ofNanos(wakeAt - clock.getAsLong());
  }

  private void handle(List<Input> inputs, List<Input> requestInputs) {
    // Proposals come first, so that an acknowledgement among the inputs sends them.
    for (Input request : requestInputs) {
      if (request instanceof Input.Propose) {
        step(request);
      }
    }
    for (Input input : inputs) {
      if (input instanceof Input.Received received) {
        recordLeaderContact(received.message());
      }
      step(input);
    }
    for (Input request : requestInputs) {
      if (!(request instanceof Input.Propose)) {
        step(request);
      }
    }
    if (inputs.isEmpty() && requestInputs.isEmpty()) {
      step(new Input.TimePassed());
    }
  }

  private void recordLeaderContact(Message message) {
    if (message.from().equals(status.leader())) {
      leaderContactAt = clock.getAsLong();
      if (message instanceof Message.Append m) {
        knownCommit = Math.max(knownCommit, m.commit());
      } else if (message instanceof Message.InstallSnapshot m) {
        knownCommit = Math.max(knownCommit, m.index());
      }
    }
  }

  private void step(Input input) {
    pendingWrites.release(input);
    observer.stepping(clock.getAsLong(), input);
    long now = clock.getAsLong();
    Output output = core.step(now, input);
    observer.stepped(input, output);
    wakeAt = output.wakeAt();
    if (indexes.last() != core.lastIndex() || indexes.committed() != core.commitIndex()) {
      indexes = new LogIndexes(core.lastIndex(), core.commitIndex());
    }
    if (matchedWanted) {
      matchedWanted = false;
      matched = core.matched();
    }
    pendingWrites.add(output);
    Persist persist = output.persist();
    if (persist != null) {
      writer.persist(persist);
      logLostEntries(persist.hardState(), input);
    }
    if (output.probeStorage()) {
      writer.probe();
    }
    // A leader without a lease may have been replaced long ago, while its process was frozen.
    if (output.status().leads() && (!status.leads() || now < output.leaseUntil())) {
      leaderContactAt = now;
    }
    boolean statusChanged = !output.status().equals(status);
    if (statusChanged) {
      log(status, output.status(), input);
      status = output.status();
      transport.statusChanged(status);
    }
    // The other servers may show the new entries as soon as they learn of the commit, before this
    // server has published them.
    leaseUntil = output.apply().isEmpty() ? output.leaseUntil() : Output.NO_LEASE;
    if (!output.messages().isEmpty()) {
      announcing = !output.apply().isEmpty();
      transport.send(output.messages());
    }
    boolean replaced = output.restored() != Output.NOTHING_RESTORED;
    if (replaced) {
      stateMachine.installReceived(output.restored());
      applied = output.restored();
    }
    List<R> results = apply(output.apply());
    if (statusChanged || replaced || !output.apply().isEmpty()) {
      stateMachine.publish(status);
    }
    leaseUntil = output.leaseUntil();
    announcing = false;
    answer(output, results);
    output.reads().forEach(read -> requests.readable(read.id()));
    snapshots(output);
    if (!output.apply().isEmpty()) {
      step(new Input.Applied(output.apply().getLast().index()));
    }
  }

  private void snapshots(Output output) {
    Output.SnapshotWanted wanted = output.snapshot();
    if (wanted != null) {
      StateMachine.SnapshotWriter captured = stateMachine.snapshot();
      writer.save(wanted, captured::writePart);
    }
    output.chunks().forEach(writer::read);
    Output.ChunkToStore chunk = output.store();
    if (chunk != null) {
      writer.store(chunk);
    }
  }

  private List<R> apply(List<Entry> entries) {
    List<R> results = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      results.add(apply(entry));
      applied = entry.index();
    }
    return results;
  }

  private R apply(Entry entry) {
    return switch (entry.kind()) {
      case COMMAND, TERM_START -> stateMachine.apply(entry.index(), entry.term(), entry.payload());
      case CONFIGURATION ->
          stateMachine.configured(
              entry.index(), entry.term(), Configuration.decode(entry.payload()).featureLevel());
    };
  }

  private void answer(Output output, List<R> results) {
    for (Output.Resolved resolved : output.outcomes()) {
      switch (resolved.outcome()) {
        case Outcome.Committed c -> {
          long at = c.index() - output.apply().getFirst().index();
          requests.applied(resolved.id(), c, results.get(Math.toIntExact(at)));
        }
        case Outcome.Failure f -> requests.failed(resolved.id(), f);
      }
    }
  }

  /** Stops, and fails all requests. */
  private void fail(String why) {
    stopped = true;
    failure = why;
    inputQueue.fail(why);
    var _ = requests.register(inputQueue.drain().requests());
    requests.failAll(
        new Outcome.Indeterminate("the server stopped before the write was confirmed: " + why));
  }

  /** Nothing else makes a follower begin a term after its leader's. */
  private static void logLostEntries(@Nullable HardState stored, Input input) {
    if (stored != null
        && stored.tailCut()
        && stored.votedFor() == null
        && input instanceof Input.Received(Message message)
        && stored.term() > message.term()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "this server has lost Raft log entries that it had acknowledged, for example because its"
              + " disk was reverted; it votes again when it has caught up; keep the other servers"
              + " running until then");
    }
  }

  private static void log(Status before, Status now, Input input) {
    if (before.writable() && !now.writable() && input instanceof Input.NotPersisted refused) {
      LOG.log(System.Logger.Level.ERROR, "writes refused reason=storage-full; " + refused.why());
    } else if (!before.writable() && now.writable()) {
      LOG.log(System.Logger.Level.INFO, "writes accepted again; nothing to do");
    }
    if (!before.leads() && now.leads()) {
      LOG.log(System.Logger.Level.INFO, "leadership gained term=" + now.term());
    } else if (before.leads() && !now.leads()) {
      LOG.log(System.Logger.Level.INFO, "leadership lost term=" + before.term());
    }
  }
}
