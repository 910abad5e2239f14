package io.discovery.federation.source;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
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

  /** A server that is so far behind lags. A busy one is behind by milliseconds. */
  private static final long LAG = 2 * SECOND;

  /** Time before the first search for a relay, which outlasts an election, and between two. */
  private static final long RELAY_PAUSE = 2 * SECOND;

  /** An agent looks for servers every two seconds, and repeats a failed write within five. */
  private static final long SETTLE = 10 * SECOND;

  /** The limit of that time, because the servers may refuse only this agent's writes. */
  private static final long MAX_SETTLE = 45 * SECOND;

  /** From a failed write to the result of the next: the longest pause, and a timeout. */
  private static final long NEXT_WRITE = 15 * SECOND;

  /** Data that is not updated for so long is a risk. A restart of the servers takes less. */
  private static final long RISK = 60 * SECOND;

  /** More stalled connections than hung or rebooted servers cause within minutes. */
  private static final int MIN_STALLS = 6;

  /** Longer than the timeout of a write, together with the pause before its next attempt. */
  private static final long STALL_GAP = 30 * SECOND;

  /** A connection that cannot carry the changes of an outage stalls within this time. */
  private static final long FIRST_STALL = 15 * SECOND;

  /** Longer than the pause before a failed poll is repeated. */
  private static final long POLL_GAP = 5 * SECOND;

  /** How long the first query waits before it takes the disk: most of the time that it has. */
  private static final Duration FIRST_WAIT = Duration.ofMillis(1_500);

  /** The same once another name has waited in vain. */
  private static final Duration LATER_WAIT = Duration.ofMillis(200);

  /**
   * The state of the server whose catalog the agent uses: its own, or that of a client's server.
   *
   * @param behindMillis time since that server's last message from a leader
   * @param validMillis the next report is late after this time
   */
  public record Report(boolean hasLeader, boolean lagging, long behindMillis, long validMillis) {}

  private final Source usual;
  private final long maxStale;
  private final long startedAt;
  private final Series stalls = new Series(MIN_STALLS, STALL_GAP);
  private final Series failedPolls = new Series(1, POLL_GAP);

  private volatile @Nullable Report report;
  private volatile long reportedAt;
  private volatile boolean reachable;
  private boolean answeredSinceStall;

  /** Time of the last report at which the data was current, or of the start. */
  private long currentAt;

  /** Its previous value. A server reports a good state before the polls have any result. */
  private long beforeLastReport;

  /** Its value during the last outage, to which a stall returns it until {@link #provenAt}. */
  private long beforeOutage;

  private long provenAt;

  /** The earliest contact with a leader among the servers since then: any may have sent a topic. */
  private long oldestLedAt = NEVER;

  private volatile String relay = "";
  private long relaySince;
  private long relaySearchAt = NEVER;
  private boolean relayMissed;

  /** The epoch whose services are held back, and from when. */
  private long heldEpoch;

  private long heldAt = NEVER;

  /** The end of that time, which failed writes postpone. */
  private long heldUntil;

  /** Whether no service of that epoch has been let through yet. */
  private boolean holding;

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
    currentAt = now;
    beforeLastReport = now;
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
    long outdated = Math.max(now - currentAt, stalls.span(now));
    if (usesDisk() && cause != Cause.NONE && cause != Cause.LAGGING) {
      long age = now - storedAt;
      // A leader that was reported for a moment has not made this data any younger.
      outdated = Math.max(outdated, Math.min(age, now - startedAt));
      return age > maxStale
          ? new Freshness(Source.NONE, cause, 0, outdated >= RISK)
          : new Freshness(Source.DISK, cause, age / MILLI, outdated >= RISK);
    }
    if (last == null || hasExpired(now)) {
      return new Freshness(Source.NONE, cause, 0, last != null && outdated >= RISK);
    }
    if (cause == Cause.NONE) {
      return new Freshness(usual, cause, 0, false);
    }
    long age = Math.max(outdated, now - oldestLedAt) / MILLI;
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
    if (!last.hasLeader() && relay.isEmpty()) {
      return Cause.NO_LEADER;
    }
    if (last.lagging()) {
      return Cause.LAGGING;
    }
    if (isSettling(now)) {
      return Cause.NEW_HISTORY;
    }
    return failedPolls.lasts(now) ? Cause.NO_UPDATES : Cause.NONE;
  }

  /** Takes the state of the server. */
  public synchronized void reported(long now, Report state) {
    long ledAt = now - state.behindMillis() * MILLI;
    oldestLedAt = Math.min(oldestLedAt, ledAt);
    report = state;
    reportedAt = now;
    reachable = true;
    if (state.hasLeader()) {
      storedAt = NEVER;
      resumeSettling(now);
    } else {
      interruptSettling();
    }
    if (state.hasLeader()
        && !state.lagging()
        && !isSettling(now)
        && !failedPolls.lasts(now)
        && !stalls.lasts(now)) {
      if (now - currentAt > FIRST_STALL) {
        beforeOutage = currentAt;
        provenAt = now + FIRST_STALL;
      }
      beforeLastReport = currentAt;
      currentAt = Math.max(currentAt, ledAt);
      oldestLedAt = ledAt;
    }
  }

  /** No server has answered the request for its state, or it has refused this agent. */
  public synchronized void unreachable() {
    reachable = false;
    interruptSettling();
  }

  /** No agent can register without a leader, so that time must not count. */
  private void interruptSettling() {
    if (holding) {
      heldAt = NEVER;
    }
  }

  private void resumeSettling(long now) {
    if (holding && heldAt == NEVER) {
      heldAt = now;
      heldUntil = now + SETTLE;
    } else if (now - heldUntil > SETTLE) {
      holding = false;
    }
  }

  /** A write has failed. After a rebuild, those of the other agents probably fail, too. */
  public synchronized void writeFailed(long now) {
    if (isSettling(now)) {
      heldUntil = Math.min(now + NEXT_WRITE, heldAt + MAX_SETTLE);
    }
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
      currentAt = now < provenAt ? beforeOutage : beforeLastReport;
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
      currentAt = beforeLastReport;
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
      heldAt = NEVER;
      return Duration.ZERO;
    }
    if (!(wanted.topic() instanceof Topic.OfService
        || wanted.topic() instanceof Topic.OfBriefService)) {
      return Duration.ZERO;
    }
    if (heldAt == NEVER
        || changed.version().epoch() != heldEpoch
        || (!holding && now - heldUntil > SETTLE)) {
      heldEpoch = changed.version().epoch();
      heldAt = now;
      heldUntil = now + SETTLE;
      currentAt = beforeLastReport;
    }
    holding = isSettling(now);
    return Duration.ofNanos(holding ? heldUntil - now : 0);
  }

  private boolean isSettling(long now) {
    return heldAt != NEVER && now < heldUntil;
  }

  /**
   * Returns whether other servers have a state that this one should have had by now.
   *
   * @param lag how long a committed entry has waited to be applied
   * @param stores false with a full disk, when it does not even learn what the others commit
   */
  public boolean isLagging(boolean hasLeader, long lag, boolean stores) {
    return lag > LAG || !stores || !relay(hasLeader).isEmpty();
  }

  /** Returns the relay's address; empty if this server has a leader, or the others have none. */
  public String relay(boolean hasLeader) {
    return hasLeader ? "" : relay;
  }

  /** Returns for how long this server has been the only one without a leader. */
  public synchronized Duration relayDuration(long now, boolean hasLeader) {
    return Duration.ofNanos(relay(hasLeader).isEmpty() ? 0 : now - relaySince);
  }

  /** Returns whether to ask the other servers now. {@link #relayFound} takes the result. */
  public synchronized boolean searchesRelay(long now, boolean hasLeader) {
    if (hasLeader) {
      relay = "";
      relaySearchAt = NEVER;
    } else if (relaySearchAt == NEVER) {
      relaySearchAt = now + RELAY_PAUSE;
    }
    return now >= relaySearchAt;
  }

  /**
   * Takes the result of a search for a relay.
   *
   * @param current the addresses of the servers that have a leader and do not lag
   */
  public synchronized void relayFound(long now, List<String> current) {
    relaySearchAt = now + RELAY_PAUSE;
    if (relay.isEmpty()) {
      relaySince = now;
    }
    if (!current.isEmpty()) {
      relay = current.contains(relay) ? relay : current.getFirst();
    } else if (relayMissed) {
      // One late answer must not end the relay, nor the risk that reports it.
      relay = "";
    }
    relayMissed = current.isEmpty();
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

  /** Events that follow each other closely. */
  private static final class Series {
    private final int minCount;
    private final long maxGap;
    private long count;
    private long firstAt;
    private long lastAt;

    Series(int minCount, long maxGap) {
      this.minCount = minCount;
      this.maxGap = maxGap;
    }

    void add(long now) {
      if (count == 0 || now - lastAt > maxGap) {
        count = 0;
        firstAt = now;
      }
      count++;
      lastAt = now;
    }

    boolean lasts(long now) {
      return count >= minCount && now - lastAt <= maxGap;
    }

    long span(long now) {
      return lasts(now) ? now - firstAt : 0;
    }
  }
}
