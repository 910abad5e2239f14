package io.discovery.gossip;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.swim.Alarms;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import io.discovery.gossip.swim.Timing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Queries of this member that still accept answers. */
final class PendingQueries {
  /** Limit of concurrent queries; a further one ends at once, without an answer. */
  private static final int MAX_RUNNING = 256;

  /** Timeout, as a multiple of the time in which most members receive a broadcast. */
  private static final int TIMEOUT_MULTIPLIER = 16;

  /** Ids have 31 bits, because some implementations read no more. */
  private static final long IDS = 1L << 31;

  private final Swim swim;
  private final Timing timing;
  private final LamportClock clock;
  private final Map<Long, Running> running = new HashMap<>();
  private long now;

  /** The first deadline, or earlier. */
  private final Alarms.Alarm alarm;

  PendingQueries(Swim swim, Timing timing, LamportClock clock, Alarms timers) {
    this.swim = swim;
    this.timing = timing;
    this.clock = clock;
    this.alarm = timers.alarm(this::end);
  }

  /** Receives the answers of a query. */
  interface Replies {
    void replied(SerfMessage.Response response);

    void ended();
  }

  private record Running(
      long id, long until, Set<String> acknowledged, Set<String> answered, Replies replies) {}

  void moveTo(long now) {
    this.now = now;
  }

  /**
   * Registers a query to all members.
   *
   * @param relayFactor number of other members that forward each answer as well
   * @return the message to send to all members; null if the query has ended already
   */
  SerfMessage.@Nullable Query begin(String name, byte[] payload, int relayFactor, Replies replies) {
    if (running.size() >= MAX_RUNNING) {
      replies.ended();
      return null;
    }
    Message.Alive self = swim.members().facts(MemberTable.SELF);
    long nanos = timeoutNanos();
    SerfMessage.Query query =
        new SerfMessage.Query(
            clock.time(),
            swim.random(IDS),
            self.endpoint(),
            self.node(),
            List.of(),
            /* ack= */ false,
            /* broadcast= */ true,
            relayFactor,
            nanos,
            name,
            payload);
    long until = now + nanos;
    running.put(
        query.time(), new Running(query.id(), until, new HashSet<>(), new HashSet<>(), replies));
    alarm.setAtLatest(until);
    return query;
  }

  /** Reports an answer. Relayed copies of it are ignored. */
  void received(SerfMessage.Response response) {
    Running query = running.get(response.time());
    if (query == null || query.id != response.id()) {
      return;
    }
    Set<String> before = response.ack() ? query.acknowledged : query.answered;
    if (before.size() < MemberTable.MAX_MEMBERS && before.add(response.from())) {
      query.replies.replied(response);
    }
  }

  private void end() {
    Map<Long, Running> ended = new TreeMap<>();
    running.forEach((time, query) -> {
      if (query.until <= now) {
        ended.put(time, query);
      } else {
        alarm.setAtLatest(query.until);
      }
    });
    running.keySet().removeAll(ended.keySet());
    ended.values().forEach(query -> query.replies.ended());
  }

  private long timeoutNanos() {
    double decades = Math.ceil(Math.log10(swim.members().live() + 1.0));
    return timing.gossipIntervalNanos() * TIMEOUT_MULTIPLIER * (long) Math.max(1, decades);
  }
}
