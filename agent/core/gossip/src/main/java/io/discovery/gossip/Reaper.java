package io.discovery.gossip;

import io.discovery.gossip.swim.Alarms;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import java.util.function.IntConsumer;

/**
 * Tries to reach failed members again, and removes dead members from the list after their timeout.
 */
final class Reaper {
  /** Interval between two checks for expired members, ns. */
  private static final long REAP_NANOS = 15_000_000_000L;

  /** Interval in which the pool as a whole tries each failed member about once, ns. */
  private static final long RECONNECT_NANOS = 30_000_000_000L;

  /** Limit of attempts of one member at a time, because each waits on a connection of its own. */
  private static final int MAX_ATTEMPTS = 8;

  private final Swim swim;
  private final MemberStatuses statuses;
  private final MembershipPolicy policy;
  private final IntConsumer forget;
  private long now;
  private final Alarms.Alarm reap;
  private final Alarms.Alarm reconnect;

  /** Whether the timers run, which is while any member is gone. */
  private boolean running;

  /**
   * @param forget removes a dead member from the list
   */
  Reaper(
      Swim swim,
      MemberStatuses statuses,
      MembershipPolicy policy,
      IntConsumer forget,
      Alarms timers) {
    this.swim = swim;
    this.statuses = statuses;
    this.policy = policy;
    this.forget = forget;
    this.reap = timers.alarm(this::reap);
    this.reconnect = timers.alarm(this::reconnect);
  }

  void moveTo(long now) {
    this.now = now;
  }

  /** Starts the timers after a member has left or failed. */
  void start() {
    if (!running) {
      running = true;
      reap.set(now + REAP_NANOS);
      reconnect.set(now + RECONNECT_NANOS);
    }
  }

  private void reap() {
    running = swim.members().goneCount() > 0;
    if (!running) {
      reconnect.off();
      return;
    }
    reap.set(now + REAP_NANOS);
    MemberTable members = swim.members();
    for (int member : members.gone()) {
      long nanos = swim.now() - members.goneSince(member);
      if (member != MemberTable.SELF && nanos >= policy.reconnectNanos(statuses.member(member))) {
        forget.accept(member);
      }
    }
  }

  /**
   * Joins failed members, which is the only way in which the two sides of a partition find each
   * other again. If few of many members are alive, each tries several failed ones.
   */
  private void reconnect() {
    reconnect.set(now + RECONNECT_NANOS);
    int failed = 0;
    for (int member : swim.members().gone()) {
      failed += isFailed(member) ? 1 : 0;
    }
    int live = Math.max(1, swim.members().live());
    int attempts = failed / live + (swim.random(live) < failed % live ? 1 : 0);
    for (int one : swim.pick(Math.min(attempts, MAX_ATTEMPTS), this::isFailed)) {
      swim.join(swim.members().facts(one).endpoint(), _ -> {});
    }
  }

  private boolean isFailed(int member) {
    return !swim.members().isLive(member) && statuses.status(member) == Member.Status.FAILED;
  }
}
