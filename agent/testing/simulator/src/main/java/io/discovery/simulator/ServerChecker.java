package io.discovery.simulator;

import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.world.Violation;

/** Checks one server: what it reads at each start, and every step. */
final class ServerChecker {
  /** Within this time a server must have noticed that its disk has free space again, ns. */
  private static final long FULL_NANOS = 4_000_000_000L;

  private final Server server;
  private final InvariantChecks checks;
  private final Coverage coverage;

  /** What its log must contain. */
  final DurableLogModel logModel;

  /** The leases that it has granted. */
  final Lease lease;

  private boolean tailCut;
  private boolean reverted;

  /** The last entry that it has announced as committed. */
  private long announced;

  private long lastTerm;

  /**
   * The last entry that was on a majority when this leader last replaced its configuration. It
   * counts as committed with the configuration before, although a leader applies it only when its
   * own disk has it too.
   */
  private long committable;

  /** The first entry that this leader appended in that step. */
  private long changedAt;

  ServerChecker(Server server) {
    this.server = server;
    checks = server.checks();
    coverage = server.coverage();
    logModel = new DurableLogModel(checks.logMatching(), checks.history(), checks.changes());
    lease = new Lease(server);
  }

  /**
   * Whether the tail of its log was cut and it has not caught up with a leader since. That ends
   * only when it is durable.
   */
  boolean isTailCut() {
    return tailCut || logModel.durableState().tailCut();
  }

  /** The disk was replaced with an earlier copy. */
  void reverted() {
    logModel.wiped();
    announced = 0;
    reverted = true;
  }

  /** Whether it may lack entries that it has acknowledged before a revert of its disk. */
  boolean wasReverted() {
    return reverted;
  }

  /** The machine has a new server id. */
  void wiped() {
    logModel.wiped();
    lease.wiped();
    tailCut = false;
    announced = 0;
  }

  /**
   * A process has read this at its start.
   *
   * @param initial the configuration that the server had before it had a log
   */
  void started(RestoredState found, Configuration initial, boolean torn) {
    logModel.started(found, initial);
    lease.started();
    long base = found.snapshotIndex();
    Configuration then = checks.history().configuration(base);
    Violation.unless(
        base == 0 || found.configuration().equals(then),
        () ->
            "the snapshot of %d has another configuration than the log at that index"
                .formatted(base));
    lastTerm = found.hardState().term();
    tailCut = found.hardState().tailCut();
    if (torn) {
      coverage.add(Coverage.Counter.TORN_TAILS);
    }
  }

  /** Checks a step that the agent would have delayed until the next input: nothing waits for it. */
  void delayable(Status before, Output output) {
    Violation.unless(
        output.persist() == null
            && output.messages().isEmpty()
            && output.waiting().isEmpty()
            && output.apply().isEmpty()
            && output.outcomes().isEmpty()
            && output.reads().isEmpty()
            && output.status().equals(before),
        () -> "a completed write may be delayed, but causes " + Trace.of(output));
  }

  /** The process has carried out a step. */
  void stepped(ServerProcess process, Input input, Status before, Output output) {
    Status now = output.status();
    Violation.unless(
        now.term() >= lastTerm, () -> "the term went back to %d".formatted(now.term()));
    lastTerm = now.term();
    Violation.unless(
        now.writable() || server.world.now() < server.freeSpaceSince() + FULL_NANOS,
        () -> "the disk has free space again, but the server has not noticed it");
    lease.stepped(input, before, output);
    if (input instanceof Input.Received(Message.PreVote request)
        && output.messages().stream()
            .anyMatch(
                each -> each instanceof Message.PreVoteReply m && !m.granted() && !m.objects())) {
      consentsWithoutVote(request);
    }
    if (now.leads()) {
      if (!before.leads() || before.term() != now.term()) {
        checks.terms().elected(process, server.id(), now.term(), logModel.requested);
        coverage.add(Coverage.Counter.ELECTIONS);
        committable = 0;
        changedAt = 0;
      } else if (!now.configuration().equals(before.configuration())) {
        committable = newestOnMajority(now.term(), before.configuration());
        changedAt = logModel.requested.last() + 1;
      }
      if (!output.apply().isEmpty()) {
        committed(output.apply().getLast(), before, now);
      }
      if (input instanceof Input.Read read) {
        leaseRead(read, output);
      }
    }
    Persist persist = output.persist();
    HardState changed = persist == null ? null : persist.hardState();
    if (changed != null) {
      if (tailCut && !changed.tailCut()) {
        coverage.add(Coverage.Counter.TAILS_CAUGHT_UP);
      }
      tailCut = changed.tailCut();
    }
  }

  /**
   * The candidate must have each committed entry that this server stored as a voter. Waiting for
   * the loss of such an entry would take thousands of runs.
   */
  private void consentsWithoutVote(Message.PreVote request) {
    CommittedHistory history = checks.history();
    LogTerms log = logModel.durable;
    for (long i = Math.min(log.last(), history.lastIndex()); i > 0; i--) {
      long index = i;
      long term = history.term(index);
      if (term < request.lastTerm()
          || (term == request.lastTerm() && index <= request.lastIndex())) {
        return;
      }
      Violation.unless(
          log.term(index) != term || !history.configuration(index).voters().contains(server.id()),
          () -> "a former voter consents to a log that lacks committed entry %d".formatted(index));
    }
  }

  private long newestOnMajority(long term, Configuration configuration) {
    long index = logModel.requested.last();
    while (index > checks.history().lastIndex()
        && !ElectionChecker.isOnMajority(server.cluster, index, term, configuration)) {
      index--;
    }
    return index;
  }

  private void committed(Entry last, Status before, Status now) {
    if (last.index() > Math.max(checks.history().lastIndex(), committable)) {
      Violation.unless(
          last.index() >= changedAt
              || !now.configuration().equals(before.configuration())
              || ElectionChecker.isOnMajority(
                  server.cluster, changedAt, now.term(), now.configuration()),
          () ->
              "entry %d is committed by voters that lack their configuration"
                  .formatted(last.index()));
      checks
          .terms()
          .committed(
              server.cluster,
              last.index(),
              last.term(),
              now.configuration(),
              before.configuration());
    }
  }

  private void leaseRead(Input.Read read, Output output) {
    for (Output.SafeRead each : output.reads()) {
      if (read.ids().contains(each.id())) {
        leaseRead(output.status());
      }
    }
  }

  /**
   * The server answers a read from its published state without its core or other servers.
   *
   * @param index the last entry in that state
   */
  void publishedRead(Status status, long index) {
    leaseRead(status);
    Violation.unless(
        index >= announced,
        () ->
            "a read returns index %d, but %d was announced as committed"
                .formatted(index, announced));
  }

  private void leaseRead(Status status) {
    if (status.configuration().voters().size() > 1) {
      checks.terms().leaseRead(server, status);
      coverage.add(Coverage.Counter.LEASE_READS);
    }
  }

  /**
   * The server sends a message to another server.
   *
   * @param applied the last entry that it has applied
   */
  void sends(Message message, long applied) {
    if (message instanceof Message.HeartbeatReply m) {
      lease.answered(m);
    } else if (message instanceof Message.TimeoutNow m) {
      checks.terms().transferStarted(m.term());
    } else if (message instanceof Message.Append m) {
      announced = Math.max(announced, m.commit());
      checks.terms().announced(m.term(), m.commit(), logModel.requested.term(m.commit()));
    } else if (message instanceof Message.AppendRefused m) {
      Violation.unless(
          m.prevIndex() > applied,
          () -> "refuses entries after %d, which it has applied".formatted(m.prevIndex()));
    }
  }
}
