package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.wire.MessageSize;
import io.discovery.gossip.wire.Overhead;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends updates to all members (SWIM §4.1). A few random members receive them at each interval, and
 * all other packets carry updates in their free space. Without updates nothing is sent.
 */
public final class Dissemination {
  /** The kinds of broadcasts, the most urgent first. */
  public enum Kind {
    /** Members that are alive, suspected or dead. */
    CLAIM(MemberTable.MAX_MEMBERS),
    /** Join and leave intents. */
    INTENT(4_096),
    QUERY(1_024),
    EVENT(4_096);

    /** Limit of the queue, messages. Claims replace one another by the name of the member. */
    private final int most;

    Kind(int most) {
      this.most = most;
    }
  }

  private static final int MIN_DECADES = 2;

  private final SwimContext context;

  private final Map<Kind, Broadcasts> queues = new EnumMap<>(Kind.class);

  /** Bytes of each packet that encryption needs. */
  private int reserved;

  private final Alarms.Alarm next;

  /** Number of queued broadcasts of all kinds. */
  private int queued;

  Dissemination(SwimContext context) {
    this.context = context;
    this.next = context.timers.alarm(this::gossip);
    for (Kind kind : Kind.values()) {
      queues.put(kind, new Broadcasts(kind.most));
    }
  }

  /**
   * Queues a broadcast. It replaces an earlier one of the same kind and name.
   *
   * @param name null if it replaces none
   */
  public Broadcast broadcast(Kind kind, @Nullable String name, Message message) {
    if (queued == 0) {
      next.set(context.now + context.random.nextLong(context.timing.gossipIntervalNanos()));
    }
    boolean deferred = name != null && isUnverified(name);
    Broadcast broadcast = queue(kind).add(message, name, deferred, MessageSize.of(message));
    count();
    return broadcast;
  }

  private boolean isUnverified(String name) {
    int member = context.members.find(name);
    return member >= 0 && context.members.isCrowded() && !context.members.hasAnswered(member);
  }

  void reserve(int bytes) {
    reserved = bytes;
  }

  /** Sends the messages, and broadcasts in the rest of the packet. */
  void send(Endpoint to, boolean checksum, Message... messages) {
    List<Message> all = List.of(messages);
    if (queued > 0) {
      all = new ArrayList<>(all);
      int free = free();
      for (Message message : messages) {
        free -= MessageSize.of(message) + Overhead.COMPOUND_PART;
      }
      fill(free, all);
    }
    context.outbox.send(to, checksum, all);
  }

  private void gossip() {
    next.set(context.now + context.timing.gossipIntervalNanos());
    for (int member :
        context.members.pick(context.timing.gossipNodes(), this::receivesGossip, context.random)) {
      List<Message> broadcasts = new ArrayList<>();
      fill(free(), broadcasts);
      if (broadcasts.isEmpty()) {
        return;
      }
      context.outbox.send(
          context.members.facts(member).endpoint(), context.knowsChecksums(member), broadcasts);
    }
  }

  /** A member that has just failed still receives gossip, so that it can refute the failure. */
  private boolean receivesGossip(int member) {
    return context.members.isLive(member)
        || (context.members.condition(member) == Condition.DEAD
            && context.now - context.members.goneSince(member)
                <= context.timing.gossipToTheDeadNanos());
  }

  private void fill(int free, List<Message> to) {
    int limit = transmitLimit();
    int left = free;
    for (Broadcasts queue : queues.values()) {
      if (!queue.isEmpty()) {
        left = queue.take(left, Overhead.COMPOUND_PART, limit, to);
      }
    }
    count();
  }

  /**
   * Returns how often this member sends each broadcast. Dead members count as well, because their
   * failure must not be sent less often. In a pool of a few members the limit is that of dozens;
   * otherwise the random choice would miss members too often.
   */
  private int transmitLimit() {
    double decades = Math.ceil(Math.log10(context.members.known() + 1.0));
    return context.timing.retransmitMultiplier() * (int) Math.max(MIN_DECADES, decades);
  }

  private int free() {
    return Limits.PACKET_BYTES - Overhead.COMPOUND - Overhead.CHECKSUM - reserved;
  }

  private void count() {
    queued = 0;
    for (Broadcasts queue : queues.values()) {
      queued += queue.count();
    }
    if (queued == 0) {
      next.off();
    }
  }

  private Broadcasts queue(Kind kind) {
    return Invariant.present(queues.get(kind), "queue of a kind of broadcasts");
  }
}
