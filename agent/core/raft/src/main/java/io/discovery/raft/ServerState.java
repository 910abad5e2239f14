package io.discovery.raft;

import io.discovery.invariant.Invariant;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.RestoredState;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state that a server has in every role (Raft paper, figure 2), and the operations on it. */
final class ServerState {
  /**
   * During a snapshot transfer, the log kept for the follower may be this many times larger than
   * usual.
   */
  private static final int FACTOR_FOR_TRANSFERS = 4;

  final Settings settings;
  final UUID self;
  final SafetyRules rules;
  final RaftLog log;
  final Configurations configurations;
  final PersistenceTracker durable;
  final Proposals proposals = new Proposals();
  final SnapshotPolicy snapshots;
  final PendingReads reads;
  final SnapshotReceiver snapshotReceiver = new SnapshotReceiver(this);
  private final SplittableRandom random;

  /** Time of the current step. */
  long now;

  Effects effects = new Effects();
  RoleHandler roleHandler;
  HardState hardState;

  /** The leader of this term, if known. */
  @Nullable UUID leader;

  /** The leader that sent the last message, in this term or an earlier one, and when. */
  @Nullable UUID lastLeader;

  long lastLeaderContactAt;

  /** This server gives no vote before this time; see {@link VoteHandler}. */
  long noVoteBefore;

  /** Why the log cannot grow; null while it can. */
  @Nullable String storageFull;

  /** The last heartbeat. This server has acknowledged the entries up to its commit index. */
  Message.@Nullable Heartbeat lastHeartbeat;

  long commitIndex;
  long deliveredIndex;
  long appliedIndex;

  ServerState(Settings settings, RestoredState restored) {
    this.settings = settings;
    self = settings.self();
    rules = settings.rules();
    random = new SplittableRandom(settings.seed());
    reads = new PendingReads(this);
    hardState = restored.hardState();
    snapshots = new SnapshotPolicy(settings.limits(), restored);
    log = new RaftLog(restored);
    configurations = new Configurations(settings.initial(), restored);
    durable = new PersistenceTracker(this, hardState, log.lastIndex());
    deliveredIndex = restored.snapshotIndex();
    appliedIndex = deliveredIndex;
    commitIndex = deliveredIndex;
    roleHandler = new Follower(this, 0);
    if (isSoleVoter()) {
      // Everything that a sole voter has made durable is on a majority, and no other server could
      // ever lead with another log. So it is committed without waiting for an entry of the next
      // term.
      commit(log.lastIndex());
    }
  }

  long term() {
    return hardState.term();
  }

  Configuration configuration() {
    return configurations.current();
  }

  /** Members whose consent an election needs if the tail of a log was cut. */
  List<Member> electorate() {
    return isSoleVoter() || !rules.asksRemovedMembers()
        ? configuration().members()
        : configurations.electorate(commitIndex);
  }

  /** Ids of the voters, in order. */
  List<UUID> voters() {
    return configurations.voters();
  }

  /**
   * Whether this server is the only voter. A server that cut the tail of its log and has other
   * members cannot know that: the entries that it lacks may have made them voters.
   */
  boolean isSoleVoter() {
    return voters().size() == 1
        && isVoter()
        && (!hardState.tailCut() || configuration().members().size() == 1);
  }

  /**
   * Whether this server is the only voter by a committed configuration. Then no other server can
   * have stored an entry that this server requested and could not make durable. The first
   * configuration is agreed before it is in the log.
   */
  boolean isCommittedSoleVoter() {
    return isSoleVoter()
        && configurations.index() <= Math.max(commitIndex, Configurations.FIRST_INDEX);
  }

  boolean isVoter() {
    return voters().contains(self);
  }

  /**
   * Whether it may run for election. A server that only its newest configuration removes may do so
   * as long as that configuration may be uncommitted, because the other servers may need it
   * (dissertation §4.2.2). The configuration before that one is committed even if this server does
   * not know it, because only one change is in progress at a time.
   */
  boolean mayCampaign() {
    return isVoter()
        || (configurations.index() > commitIndex && configurations.votersBefore().contains(self));
  }

  /** A random number that no other process of this cluster is expected to draw. */
  long randomId() {
    return random.nextLong(Long.MAX_VALUE / 2);
  }

  /**
   * A new random timeout, so that servers seldom run for election at the same time (paper §5.2).
   * Its range is half as wide as in the paper, which shortens the time without a leader. Split
   * votes stay rare, because a follower defers its own election when it grants a pre-vote, and of
   * two equal candidates one goes first.
   */
  long electionTimeout() {
    return settings.timing().electionNanos()
        + random.nextLong(settings.timing().electionNanos()) / 2;
  }

  /**
   * A random delay that grows with the number of rivals that may draw one at the same time; 0
   * without rivals.
   */
  long randomDelay(int others) {
    return random.nextLong(1 + 2L * others * settings.timing().heartbeatNanos());
  }

  void become(RoleHandler next) {
    roleHandler.end();
    roleHandler = next;
  }

  /**
   * Follows a later term, or a leader of this one (paper §5.1). A new term is not persisted by
   * itself: it matters only once a vote or an entry of it is durable, and is persisted with that.
   */
  void follow(long term, @Nullable UUID newLeader) {
    Invariant.check(term >= term(), "the term never decreases");
    if (term > term()) {
      hardState = new HardState(term, null, hardState.tailCut());
    }
    boolean leaderChanged = leader != null && !leader.equals(newLeader);
    leader = newLeader;
    if (!(roleHandler instanceof Follower)) {
      become(new Follower(this, now + electionTimeout()));
    }
    if (leaderChanged) {
      reads.leaderLost();
    }
  }

  /** No leader is known. */
  void clearLeader() {
    leader = null;
    reads.leaderLost();
  }

  /** Records a vote for this server or another candidate, and requests that it be made durable. */
  void voteFor(long term, UUID candidate) {
    hardState = new HardState(term, candidate, hardState.tailCut());
    durable.request(List.of());
  }

  /**
   * Called when this server is elected. If the tail of its log was cut, all voters have consented,
   * so no server has more entries. The hard state is persisted with the first entry of the term.
   */
  void clearTailCut() {
    hardState = hardState.withCompleteTail();
  }

  /**
   * Appends entries, replacing any with the same indexes, and requests that they be made durable.
   */
  void append(List<Entry> entries) {
    log.append(entries);
    if (configurations.append(entries)) {
      roleHandler.configurationChanged();
    }
    durable.request(entries);
  }

  /** Removes a suffix that the leader of this term does not have (paper §5.3). */
  void truncateAfter(long index) {
    Invariant.check(index >= commitIndex, "committed entries are never replaced");
    Invariant.check(
        !durable.isOutstanding(),
        "no disk write may be pending when the end of the log is replaced");
    truncateLog(index);
    durable.truncateAfter(index);
  }

  private void truncateLog(long index) {
    log.truncateAfter(index);
    if (configurations.truncateAfter(index)) {
      roleHandler.configurationChanged();
    }
  }

  /** Records that a request is durable. Returns whether it was made in the current term. */
  boolean persisted(Input.Persisted done) {
    if (!durable.persisted(done)) {
      return false;
    }
    durable.checkTailComplete();
    deliverCommitted();
    return done.term() == term();
  }

  /** Removes refused entries from the log. */
  void notPersisted() {
    durable.clearRequests();
    truncateLog(durable.index);
    commitIndex = Math.min(commitIndex, durable.index);
  }

  void send(Message message) {
    effects.messages.add(message);
  }

  void commit(long index) {
    if (index > commitIndex) {
      Invariant.check(index <= log.lastIndex(), "only entries in the log may be committed");
      commitIndex = index;
      deliverCommitted();
    }
  }

  /**
   * Delivers entries to be applied: committed, and durable on this server too. Otherwise a restart
   * could return to a state older than one that clients have read.
   */
  private void deliverCommitted() {
    long upTo = Math.min(commitIndex, durable.index);
    while (deliveredIndex < upTo) {
      deliveredIndex++;
      Entry entry = log.entry(deliveredIndex);
      checkFeatureLevel(entry);
      snapshots.committed(entry);
      effects.apply.add(entry);
    }
    proposals.committed(deliveredIndex, effects.outcomes);
  }

  /**
   * Drops applied entries, except those that followers may need.
   *
   * @param beforeIndex entries from this index on are kept, as far as memory allows
   */
  void compact(long beforeIndex) {
    Limits limits = settings.limits();
    log.compact(
        Math.min(appliedIndex, beforeIndex - 1), limits.trailingEntries(), limits.trailingBytes());
    log.compact(appliedIndex, Integer.MAX_VALUE, FACTOR_FOR_TRANSFERS * limits.trailingBytes());
  }

  private void checkFeatureLevel(Entry entry) {
    if (entry.kind() == Entry.Kind.CONFIGURATION) {
      checkFeatureLevel(Configuration.decode(entry.payload()));
    }
  }

  void checkFeatureLevel(Configuration configuration) {
    if (configuration.featureLevel() > settings.features()) {
      throw new UnsupportedFeatureLevel(configuration.featureLevel(), settings.features());
    }
  }

  void applied(long index) {
    Invariant.check(index <= deliveredIndex, "only committed entries are applied");
    if (index <= appliedIndex) {
      // A leader's snapshot was installed after these entries were handed out.
      return;
    }
    appliedIndex = index;
    configurations.applied(index);
    if (configuration().members().size() == 1 && isSoleVoter()) {
      log.compact(index, 0, 0);
    } else {
      roleHandler.compact();
    }
  }

  /**
   * Called once a leader's snapshot has replaced the beginning of the log, or all of it (paper §7).
   */
  void installSnapshot(SnapshotPolicy.Stored snapshot, long size, boolean keepSuffix) {
    checkFeatureLevel(snapshot.configuration());
    long index = snapshot.index();
    Invariant.check(index > commitIndex, "a leader's snapshot must be ahead of the commit index");
    if (keepSuffix) {
      log.dropUpTo(index);
      configurations.applied(index);
      durable.coveredBySnapshot(index);
    } else {
      durable.reset(index);
      log.reset(index, snapshot.term());
      configurations.reset(index, snapshot.configuration());
      roleHandler.configurationChanged();
    }
    commitIndex = index;
    deliveredIndex = index;
    appliedIndex = index;
    snapshots.reset();
    snapshots.installed(snapshot, size);
    effects.restored = index;
    durable.checkTailComplete();
    deliverCommitted();
  }

  Status status() {
    boolean leads = roleHandler.role() == Role.LEADER;
    return new Status(
        term(),
        roleHandler.role(),
        leads ? self : leader,
        configuration(),
        configurations.reachable(commitIndex),
        isSoleVoter(),
        storageFull == null);
  }

  Output finish(long wakeAt) {
    if (appliedIndex == deliveredIndex && effects.apply.isEmpty() && snapshots.isWanted(now)) {
      effects.snapshot =
          new Output.SnapshotWanted(
              appliedIndex, log.term(appliedIndex), configurations.at(appliedIndex));
      snapshots.begin(effects.snapshot);
    }
    Output output = effects.finish(status(), roleHandler.leaseUntil(), wakeAt);
    effects = new Effects();
    return output;
  }
}
