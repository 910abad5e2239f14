package io.discovery.simulator;

import io.discovery.catalog.Snapshot;
import java.util.List;

/**
 * Bugs in the shell of a server. Each is an edit of one of the product's source files, which {@link
 * PatchedShell} compiles and runs. All edits are applied together, in this order. In each, {@code
 * BUG} is true only in the runs of that bug.
 */
public enum ShellBug {
  /** A write counts as durable when it is requested, before its sync. */
  ACKNOWLEDGED_BEFORE_THE_SYNC(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "writer.persist(persist);",
      "writer.persist(persist); if (BUG) pendingWrites.completed(new"
          + " Input.Persisted(persist.term(), persist.index()));"),

  /** A follower with a hung disk takes its state for current. */
  LAG_NOT_NOTICED(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "Math.max(knownCommit, core.commitIndex())",
      "BUG ? applied : Math.max(knownCommit, core.commitIndex())"),

  /** The log confirms the last request instead of the last write. */
  CONFIRMS_THE_LAST_REQUEST(
      Kind.REGISTERS,
      "server/consensus/PendingWrites",
      "latency.started(persist,",
      "last = persist; latency.started(persist,",
      "synchronized void completed(Input result) {",
      "Persist last; synchronized void completed(Input result) { if (BUG && result instanceof"
          + " Input.Persisted) result = new Input.Persisted(last.term(), last.index());"),

  /** A write that a full disk refused counts as written. */
  FULL_DISK_ACKNOWLEDGED(
      Kind.REGISTERS,
      "server/consensus/PendingWrites",
      "latency.started(persist,",
      "refused = persist; latency.started(persist,",
      "synchronized void completed(Input result) {",
      "Persist refused; synchronized void completed(Input result) { if (BUG && result instanceof"
          + " Input.NotPersisted) result = new Input.Persisted(refused.term(), refused.index());"),

  /** Votes and acknowledgements are sent before the state that they depend on is durable. */
  SENT_BEFORE_DURABLE(
      Kind.REGISTERS,
      "server/consensus/PendingWrites",
      "waiting.add(output.waiting());",
      "if (BUG) output.waiting().forEach(each -> transport.send(List.of(each.message())));"
          + " else waiting.add(output.waiting());"),

  /** The server never checks whether a full disk has free space again. */
  FREE_SPACE_NOT_DETECTED(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "writer.probe();",
      "if (!BUG) writer.probe();"),

  /** A snapshot has the state of the moment at which its first part is written. */
  SNAPSHOT_CAPTURED_LATE(
      Kind.REGISTERS,
      "server/replica/CatalogStateMachine",
      "return CatalogSnapshots.writer(snapshot);",
      "SnapshotWriter[] late = {null}; if (BUG) return out -> (late[0] == null ? late[0] ="
          + " CatalogSnapshots.writer(this.snapshot) : late[0]).writePart(out);"
          + " return CatalogSnapshots.writer(snapshot);"),

  /** A snapshot lacks a restore in progress. */
  SNAPSHOT_LACKS_A_RESTORE(
      Kind.REGISTERS,
      "server/replica/CatalogStateMachine",
      "writer(snapshot)",
      "writer(BUG ? snapshot.withoutRestore() : snapshot)"),

  /** A stored snapshot of the leader lacks the configuration. */
  SNAPSHOT_WITHOUT_MEMBERS(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "writer.store(chunk);",
      "writer.store(BUG ? new Output.ChunkToStore(chunk.index(), chunk.term(), Configuration.NONE,"
          + " chunk.offset(), chunk.bytes(), chunk.last()) : chunk);"),

  /** A leader's snapshot is stored, but does not replace the state. */
  SNAPSHOT_DOES_NOT_REPLACE_THE_STATE(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "stateMachine.installReceived(output.restored());",
      "if (!BUG) stateMachine.installReceived(output.restored());"),

  /** Readers get the published state while other servers learn of newer entries. */
  LEASE_VALID_WHILE_SENDING(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "output.leaseUntil() : Output.NO_LEASE",
      "output.leaseUntil() : BUG ? output.leaseUntil() : Output.NO_LEASE"),

  /** A sole voter does the same while its learners learn of them. */
  SOLE_VOTER_READS_WHILE_SENDING(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "announcing = !output.apply().isEmpty();",
      "announcing = !BUG && !output.apply().isEmpty();"),

  /** Writes are answered before they are visible to readers. */
  ANSWERED_BEFORE_PUBLISHED(
      Kind.REGISTERS,
      "server/consensus/RaftThread",
      "answer(output, results);",
      "if (!BUG) answer(output, results);",
      "results = apply(output.apply());",
      "results = apply(output.apply()); if (BUG) answer(output, results);"),

  /** An unknown outcome is reported as a refusal. */
  UNKNOWN_REPORTED_AS_REFUSED(
      Kind.REGISTERS,
      "server/replica/RaftOutcomes",
      "CommandFailure.Kind.INDETERMINATE, i.why()",
      "BUG ? CommandFailure.Kind.BUSY : CommandFailure.Kind.INDETERMINATE, i.why()"),

  /** Commands are stamped with the machine's wall clock. */
  STAMPED_BY_THE_WALL_CLOCK(
      Kind.REGISTERS,
      "server/replica/ReplicatedCatalog",
      "CommandCodec.stamp(unstamped, stamp,",
      "CommandCodec.stamp(unstamped, BUG ? scheduler.millis() : stamp,"),

  /** A sole voter with learners answers reads although the tail of its log was cut. */
  SOLE_VOTER_READS_FROM_A_CUT_LOG(
      Kind.AGENTS,
      "server/replica/ReplicatedCatalog",
      "log.status().soleVoter()",
      "(BUG ? log.status().configuration().voters().equals(java.util.List.of("
          + "log.identity().server())) : log.status().soleVoter())",
      "&& status.soleVoter()",
      "&& (BUG ? status.configuration().voters().size() == 1 && (status.leads() ||"
          + " status.leader() == null) : status.soleVoter())"),

  /** A write whose result is unknown is repeated at the next leader. */
  REPEATS_AN_UNKNOWN_WRITE(
      Kind.LOCKS,
      "backend/LeaderRetry",
      "default -> AttemptResult.UNKNOWN",
      "default -> BUG ? AttemptResult.NO_LEADER : AttemptResult.UNKNOWN"),

  /** A deposed leader that was paused continues to renew sessions. */
  SESSION_RENEWED_BY_A_DEPOSED_LEADER(
      Kind.LOCKS,
      "server/ConfirmedLeadership",
      "catalog.current(ReadConsistency.LEASE)",
      "(BUG ? CompletableFuture.<Void>completedStage(null)"
          + " : catalog.current(ReadConsistency.LEASE))"),

  /** A new leader continues the session timers that have run since its start. */
  TIMERS_NOT_RESET_BY_A_NEW_LEADER(
      Kind.LOCKS,
      "backend/sessions/SessionKeeper",
      "leadership.leads(published), published.snapshot()",
      "BUG || leadership.leads(published), BUG ?"
          + " io.discovery.simulator.ShellBug.inFirstTerm(published.snapshot())"
          + " : published.snapshot()",
      ".submit(expiry.command())",
      ".submit(BUG && leadership.leads(catalog.published()) ? new"
          + " io.discovery.catalog.Command.SessionExpire(expiry.command().session(),"
          + " expiry.command().created(), catalog.published().snapshot().termStart()) :"
          + " expiry.command())"),

  /** A new leader with a fast clock makes the cluster's time jump. */
  LOCK_DELAY_CUT_SHORT_BY_A_FAST_CLOCK(
      Kind.LOCKS,
      "server/replica/ReplicatedCatalog",
      "applied(applied, now, own)",
      "applied(applied, now, BUG || own)"),

  /** A new leader stamps by its own clock, although a restarted predecessor was far behind it. */
  STAMPS_BEFORE_EARLIER_STAMPS_ARE_APPLIED(
      Kind.LOCKS,
      "server/replica/ReplicatedCatalog",
      "if (knowsAllStamps) {",
      "if (knowsAllStamps || (BUG && clock != null)) {",
      "status.leads() && appliedTerm == status.term()",
      "status.leads() && (BUG || appliedTerm == status.term())");

  /** The bug of the run on this thread. */
  static final ThreadLocal<ShellBug> PLANTED = new ThreadLocal<>();

  final Kind kind;

  /** The class, below {@code io/discovery}. Its module has the name of its first package. */
  final String file;

  /** Pairs: a text that the file contains once, and its replacement. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  final List<String> edits;

  ShellBug(Kind kind, String file, String... edits) {
    this.kind = kind;
    this.file = file;
    this.edits = List.of(edits);
  }

  /** The value of {@code BUG} in the edits. */
  public boolean isPlanted() {
    return PLANTED.get() == this;
  }

  /** Returns the state as if no other leader had followed the first one. */
  public static Snapshot inFirstTerm(Snapshot state) {
    return new Snapshot(
        state.index(),
        state.clusterTime(),
        state.featureLevel(),
        1,
        state.registry(),
        state.kv(),
        state.sessions(),
        state.lockDelays(),
        state.autopilot(),
        state.gossipKeys(),
        state.acl(),
        state.queries(),
        state.expected(),
        state.parts(),
        state.owners(),
        state.restoring());
  }
}
