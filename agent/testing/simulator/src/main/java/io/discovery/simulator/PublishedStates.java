package io.discovery.simulator;

import io.discovery.catalog.ClusterClock;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Status;
import org.jspecify.annotations.Nullable;

/**
 * The states that a process publishes for its readers, and the cluster's time, which follows from
 * them.
 */
final class PublishedStates {
  private final Server server;
  private final LocalClock clock;
  private Snapshot now = Snapshot.EMPTY;
  private Snapshot before = Snapshot.EMPTY;
  private long appliedTerm;
  private @Nullable ClusterClock time;
  private @Nullable ClusterClock clockBeforeFirstStamp;

  PublishedStates(Server server, LocalClock clock) {
    this.server = server;
    this.clock = clock;
  }

  /** The state that readers get. */
  Snapshot visible() {
    return server.seams().published(before, now);
  }

  /**
   * Publishes a state.
   *
   * @param term the term of the last entry that it contains
   */
  void publish(Snapshot state, long term, Status status) {
    Violation.unless(
        state.index() >= now.index(),
        () -> "the published index went back to %d".formatted(state.index()));
    boolean own = server.seams().awaitsEarlierStamps() ? knowsAllStamps(status) : status.leads();
    before = now;
    now = state;
    appliedTerm = term;
    long stamp = state.clusterTime();
    if (stamp > 0) {
      ClusterClock known = time;
      time =
          known == null
              ? new ClusterClock(stamp, clock.now())
              : known.applied(stamp, clock.now(), own || !server.seams().followsTime());
    }
  }

  /** Whether the process leads and has applied all entries committed before its term. */
  boolean knowsAllStamps(Status status) {
    return status.leads() && appliedTerm == status.term();
  }

  /** Whether the process has applied a stamp. */
  boolean hasClock() {
    return time != null;
  }

  /** The cluster's time, ms. The wall clock is read only once, and only if no stamp was applied. */
  long stamp() {
    long wall = server.wallMillis();
    ClusterClock known = time;
    if (known == null) {
      known =
          clockBeforeFirstStamp == null
              ? new ClusterClock(wall, clock.now())
              : clockBeforeFirstStamp;
      clockBeforeFirstStamp = known;
    }
    long stamp = server.seams().stamp(known.stamp(clock.now()), wall);
    server.checks().stamps().stamped(stamp, now.clusterTime(), server.world().now());
    return stamp;
  }
}
