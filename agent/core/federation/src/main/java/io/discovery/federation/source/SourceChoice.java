package io.discovery.federation.source;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.catalog.registry.Completeness;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.federation.Poll;
import io.discovery.federation.Update;
import io.discovery.federation.Version;
import io.discovery.federation.source.Freshness.Cause;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides for one agent where its answers come from, and how old they are. Any thread; the methods
 * that each DNS query calls take no lock and allocate nothing.
 */
public final class SourceChoice {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long NEVER = Long.MAX_VALUE;

  /** Data that is not updated for so long is a risk. A restart of the servers takes less. */
  private static final long RISK = 60 * SECOND;

  /** More stalled connections than hung or rebooted servers cause within minutes. */
  private static final int MIN_STALLS = 6;

  /** Longer than the timeout of a write, together with the pause before its next attempt. */
  private static final long STALL_GAP = 30 * SECOND;

  /** Longer than the pause before a failed poll is repeated. */
  private static final long POLL_GAP = 5 * SECOND;

  /** How long the first query waits before it takes the disk: most of the time that it has. */
  private static final Duration FIRST_WAIT = Duration.ofMillis(1_500);

  /** The same once another name has waited in vain. */
  private static final Duration LATER_WAIT = Duration.ofMillis(200);

  /**
   * The state of the server whose catalog the agent uses: its own, or that of a client's server.
   *
   * @param behindMillis the age of that server's catalog
   * @param validMillis the next report is late after this time
   */
  public record Report(boolean hasLeader, boolean lagging, long behindMillis, long validMillis) {}

  private final Source usual;
  private final long maxStale;
  private final long startedAt;
  private final DataAge dataAge;
  private final EventSeries stalls = new EventSeries(MIN_STALLS, STALL_GAP);
  private final EventSeries failedPolls = new EventSeries(1, POLL_GAP);
  private final RelayChoice relays = new RelayChoice();
  private final Settling settling = new Settling();

  private volatile @Nullable Report report;
  private volatile long reportedAt;
  private volatile boolean reachable;
  private volatile Completeness completeness;
  private boolean answeredSinceStall;
  private boolean stalledSinceReport;
  private long firstLedAt = NEVER;

  /** When the data from the disk was current; {@link #NEVER} while it is not used. */
  private volatile long storedAt = NEVER;

  /**
   * @param usual {@code REPLICA} on a server, {@code COPY} on a client agent
   * @param maxStale age from which a copy without servers, or the disk, is no longer used
   */
  public SourceChoice(long now, Source usual, Duration maxStale) {
    this.usual = usual;
    startedAt = now;
    this.maxStale = maxStale.toNanos();
    reportedAt = now;
    dataAge = new DataAge(now);
    completeness = usual == Source.REPLICA ? Completeness.PRESUMED : Completeness.COMPLETE;
  }

  /**
   * Returns the data in memory from which a topic is answered. With null, the query waits for a
   * fetch, and then tries {@link #mayUseDisk the disk}.
   *
   * @param replica null on a client agent, and until a leader has confirmed it once
   * @param followed the topic as another server has sent it, or null
   * @param clock only read while no server answers
   */
  public @Nullable Snapshot choose(
      @Nullable Snapshot replica, @Nullable Snapshot followed, LongSupplier clock) {
    if (replica != null) {
      return followed != null && followed.index() >= replica.index() ? followed : replica;
    }
    return reachable || !hasExpired(clock.getAsLong()) ? followed : null;
  }

  private boolean hasExpired(long now) {
    return !reachable && now - reportedAt > maxStale;
  }

  /** Returns the worst case among the agent's answers. */
  public synchronized Freshness freshness(long now) {
    Report last = report;
    Cause cause = cause(now);
    long outdated = Math.max(dataAge.sinceCurrent(now), stalls.span(now));
    if (usesDisk() && cause != Cause.NONE && cause != Cause.LAGGING) {
      long age = now - storedAt;
      // A leader that was reported for a moment has not made this data any younger.
      outdated = Math.max(outdated, Math.min(age, now - startedAt));
      // A server without a leader may have sent other names, from a catalog older than the disk.
      long oldest = last == null ? age : Math.max(age, dataAge.ofOldestServer(now));
      return age > maxStale
          ? new Freshness(Source.NONE, cause, 0, outdated >= RISK)
          : new Freshness(Source.DISK, cause, oldest / MILLI, outdated >= RISK);
    }
    if (last == null || hasExpired(now)) {
      return new Freshness(Source.NONE, cause, 0, last != null && outdated >= RISK);
    }
    if (cause == Cause.NONE) {
      return new Freshness(usual, cause, 0, false);
    }
    long age = Math.max(outdated, dataAge.ofOldestServer(now)) / MILLI;
    if (usual == Source.REPLICA && cause == Cause.LAGGING) {
      // Only the first query for a name gets old data, and the lag is a risk of its own.
      return new Freshness(last.hasLeader() ? Source.LEADER : Source.RELAY, cause, age, false);
    }
    return new Freshness(usual, cause, age, outdated >= RISK);
  }

  private Cause cause(long now) {
    Report last = report;
    if (stalls.lasts(now)) {
      return Cause.STALLING;
    }
    if (last == null || !isInContact(now)) {
      return usual == Source.COPY ? Cause.NO_SERVER : Cause.NO_LEADER;
    }
    if (!last.hasLeader() && relays.relay(false).isEmpty()) {
      return Cause.NO_LEADER;
    }
    if (last.lagging()) {
      return Cause.LAGGING;
    }
    if (holdsBack(now)) {
      return Cause.NEW_HISTORY;
    }
    return failedPolls.lasts(now) ? Cause.NO_UPDATES : Cause.NONE;
  }

  /**
   * Takes the state of this server's replica. A short wait of a committed entry does not show that
   * the replica is young: the server may just have learned of many old entries. Only its end shows
   * that.
   *
   * @param lag how long that entry has waited to be applied
   */
  public synchronized void replicaReported(long now, Report state, long lag) {
    long unproven = now - lag > reportedAt ? dataAge.onceApplied(now) : dataAge.sinceCurrent(now);
    long behind = Math.max(state.behindMillis(), lag == 0 ? 0 : unproven / MILLI);
    if (state.hasLeader() && !state.lagging()) {
      dataAge.currentOnceApplied(now - Math.max(state.behindMillis() * MILLI, lag));
    }
    reported(now, new Report(state.hasLeader(), state.lagging(), behind, state.validMillis()));
  }

  /** Takes the state of the server. */
  public synchronized void reported(long now, Report state) {
    report = state;
    reportedAt = now;
    reachable = true;
    if (state.hasLeader()) {
      storedAt = NEVER;
      firstLedAt = Math.min(firstLedAt, now);
      settling.resume(now);
    } else {
      settling.interrupt();
    }
    judgeCompleteness(now);
    // A new connection carries its first, small report even if it stalls right afterwards.
    boolean good =
        state.hasLeader()
            && !stalledSinceReport
            && !state.lagging()
            && !holdsBack(now)
            && !failedPolls.lasts(now)
            && !stalls.lasts(now);
    dataAge.reported(now, now - state.behindMillis() * MILLI, good);
    stalledSinceReport = false;
  }

  /** Returns for how long the data in memory has not been updated. */
  public synchronized long outdatedMillis(long now) {
    return dataAge.sinceCurrent(now) / MILLI;
  }

  /** Returns the time since this agent has started. */
  public long uptimeMillis(long now) {
    return (now - startedAt) / MILLI;
  }

  /**
   * Returns whether the servers may have returned to older disks, even if this agent has noticed no
   * outage: one that it has not used yet has started since the data was current. Precedes {@link
   * #reported}.
   *
   * @param sameAddress whether the last report came from the same address
   */
  public synchronized boolean mayBeReverted(long now, long uptimeMillis, boolean sameAddress) {
    long uptime = uptimeMillis * MILLI;
    return uptime <= dataAge.sinceCurrent(now) && (!sameAddress || uptime <= now - reportedAt);
  }

  /** No server has answered the request for its state, or it has refused this agent. */
  public synchronized void unreachable() {
    reachable = false;
    settling.interrupt();
  }

  public synchronized void writeSent(long now) {
    settling.writeSent(now);
  }

  /** If a write fails after a rebuild, those of the other agents probably fail, too. */
  public synchronized void writeEnded(long now, boolean failed) {
    settling.writeEnded(now, failed);
  }

  /**
   * This server has started without data, and cannot know whether its cluster had a predecessor.
   */
  public synchronized void startedEmpty() {
    settling.expect();
    completeness = Completeness.INCOMPLETE;
  }

  /**
   * A client agent has data from another history than this server's. That counts only after a
   * start: later, the agent has come from another cluster, or has been away.
   */
  public synchronized void otherHistorySeen(long now) {
    if (isYoungServer(now)) {
      if (!settling.lasts(now)) {
        settling.reset();
      }
      var _ = settling.begin(now, 0);
      settling.prolong(now);
      judgeCompleteness(now);
    }
  }

  private boolean isYoungServer(long now) {
    return usual == Source.REPLICA
        && (firstLedAt == NEVER || now - firstLedAt < Settling.MAX_SETTLE);
  }

  private void judgeCompleteness(long now) {
    if (settling.lasts(now) || settling.awaitsLeader()) {
      completeness = Completeness.INCOMPLETE;
    } else {
      completeness = isYoungServer(now) ? Completeness.PRESUMED : Completeness.COMPLETE;
    }
  }

  /** Returns whether DNS may deny a name that its data lacks. */
  public Completeness completeness() {
    return usesDisk() ? Completeness.INCOMPLETE : completeness;
  }

  public RelayChoice relays() {
    return relays;
  }

  /** Returns whether the server had a leader at its last report, and did not lag. */
  public boolean serverIsCurrent() {
    Report last = report;
    return last != null && last.hasLeader() && !last.lagging();
  }

  public boolean isReachable() {
    return reachable;
  }

  /** A server that is late may have failed, although no other one has been tried yet. */
  private boolean isInContact(long now) {
    Report last = report;
    return reachable && last != null && (now - reportedAt) / MILLI <= last.validMillis();
  }

  /** Returns for how long the servers have been silent; 0 while one reports every change. */
  public long silentMillis(long now) {
    return isInContact(now) ? 0 : (now - reportedAt) / MILLI;
  }

  /** A connection to a server has carried an answer. */
  public synchronized void answered() {
    answeredSinceStall = true;
  }

  /**
   * A late server was given up. If each new connection works at first and then stalls, as on a path
   * that drops large packets, both ends would take it for healthy.
   */
  public synchronized void late(long now) {
    if (answeredSinceStall) {
      stalls.add(now);
      stalledSinceReport = true;
      dataAge.retractReport(now);
    }
    answeredSinceStall = false;
  }

  /** Returns for how long the connections have kept stalling; 0 if they work. */
  public synchronized long stallingMillis(long now) {
    return stalls.span(now) / MILLI;
  }

  /** A poll has failed, so its topic misses changes even if the server reports a good state. */
  public synchronized void pollFailed(long now, Poll poll) {
    if (!poll.topics().getFirst().seen().equals(Version.NONE)) {
      failedPolls.add(now);
      dataAge.retractReport(now);
    }
  }

  /**
   * Rebuilt or reverted servers lack instances until their agents have registered again. So a
   * service keeps its old content for that time.
   *
   * @return after how long the poll is to be repeated; zero if its answer counts
   */
  public synchronized Duration holdBack(long now, Poll poll, List<Update> updates) {
    Poll.Wanted wanted = poll.topics().getFirst();
    if (wanted.seen().equals(Version.NONE)
        || updates.isEmpty()
        || !(updates.getFirst() instanceof Update.Changed changed)
        || changed.version().epoch() == wanted.seen().epoch()) {
      return Duration.ZERO;
    }
    if (changed.version().reverts(wanted.seen())) {
      // The cache takes no content from this answer, but asks for all topics again.
      settling.reset();
      return Duration.ZERO;
    }
    if (!(wanted.topic() instanceof Topic.OfService
        || wanted.topic() instanceof Topic.OfBriefService)) {
      return Duration.ZERO;
    }
    if (settling.begin(now, changed.version().epoch())) {
      dataAge.retractReport(now);
    }
    judgeCompleteness(now);
    return Duration.ofNanos(settling.remaining(now));
  }

  private boolean holdsBack(long now) {
    return usual == Source.COPY && settling.lasts(now);
  }

  /** Returns how long a query waits for current data before it tries the disk. */
  public Duration waitBeforeDisk() {
    return usesDisk() ? LATER_WAIT : FIRST_WAIT;
  }

  /** Returns whether stored data of that age may be answered. */
  public boolean mayUseDisk(boolean hasLeader, long ageMillis) {
    return !hasLeader && ageMillis <= maxStale / MILLI;
  }

  /**
   * Returns whether a stored view may be the answer. It must not deny a name, because resolvers
   * would cache that, and a service without a healthy instance may have others by now.
   */
  public static boolean hasAnswer(Snapshot view, Topic.Subscribable topic) {
    if (!(topic instanceof Topic.OfService service)) {
      return TopicView.exists(view, topic);
    }
    List<Instance> all = view.registry().instances(service.name());
    return all.stream().anyMatch(InstanceSelection.of(all, /* onlyPassing= */ false)::selects);
  }

  /** A query was answered with stored data of that age. */
  public synchronized void answeredFromDisk(long now, long ageMillis) {
    storedAt = now - Math.max(0, ageMillis) * MILLI;
  }

  /** Returns whether that has happened since a leader was last reported. */
  public boolean usesDisk() {
    return storedAt != NEVER;
  }
}
