package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.Dissemination.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Two members exchange their complete state ("push/pull", anti-entropy as in Demers et al., 1987).
 * A member joins a pool this way, and members get updates that gossip has missed.
 */
final class PushPull {
  /**
   * Up to this number of members the configured interval applies; each doubling adds one interval.
   */
  private static final int SCALED_FROM = 32;

  /**
   * A member that has joined repeats the exchange after this time, and then after twice as long
   * each time, ns.
   */
  private static final long SOON_NANOS = 500_000_000L;

  private final SwimContext context;
  private final Dissemination dissemination;
  private final PendingStreams calls;
  private final MemberUpdates updates;
  private final Alarms.Alarm alarm;

  /** Time to the next exchange after a join, if it is shorter than the usual interval, ns. */
  private long soon = Long.MAX_VALUE;

  PushPull(
      SwimContext context,
      Dissemination dissemination,
      PendingStreams calls,
      MemberUpdates updates) {
    this.context = context;
    this.dissemination = dissemination;
    this.calls = calls;
    this.updates = updates;
    this.alarm = context.timers.alarm(this::withRandomMember);
  }

  void begin() {
    alarm.set(context.now + context.random.nextLong(context.timing.pushPullNanos()));
  }

  /**
   * Repeats the exchange soon after a join. Other members may have joined at the same time and were
   * broadcast before the pool knew this member; members that learn of them by push/pull do not
   * always broadcast them, see {@link #merge}.
   */
  private void repeatSoon() {
    soon = SOON_NANOS;
    alarm.set(context.now + soon);
  }

  /** Starts an exchange now, because this member may have missed many updates. */
  void exchangeNow() {
    alarm.set(context.now);
  }

  private void withRandomMember() {
    long usual = context.timing.pushPullNanos() * intervals(context.members.live());
    soon = soon < usual ? 2 * soon : Long.MAX_VALUE;
    alarm.set(context.now + Math.min(soon, usual));
    int[] other =
        context.members.pick(
            1, member -> context.members.condition(member) == Condition.ALIVE, context.random);
    if (other.length > 0) {
      with(context.members.facts(other[0]).endpoint(), false, _ -> {});
    }
  }

  private static int intervals(int members) {
    return members <= SCALED_FROM
        ? 1
        : 1 + (int) Math.ceil(Math.log(members / (double) SCALED_FROM) / Math.log(2));
  }

  /**
   * Exchanges the state with the member at an address.
   *
   * @param join whether to join its pool
   * @param ended receives the reason of a failure, or null after a success
   */
  void with(Endpoint other, boolean join, Consumer<@Nullable String> ended) {
    BitSet sent = live();
    boolean opened =
        calls.open(
            other,
            state(join),
            context.now + context.timing.streamNanos(),
            new PendingStreams.Reply() {
              @Override
              public void answered(StreamMessage message) {
                ended.accept(answer(message, join, sent));
              }

              @Override
              public void unanswered(String why) {
                ended.accept(why);
              }
            });
    if (!opened) {
      ended.accept("this agent has too many gossip connections open; try again a little later");
    }
  }

  private @Nullable String answer(StreamMessage message, boolean join, BitSet sent) {
    return switch (message) {
      case StreamMessage.PushPull state -> {
        String refusal = join ? refusal(state) : null;
        if (refusal == null) {
          merge(state, join, sent);
          if (join) {
            repeatSoon();
          }
        }
        yield refusal;
      }
      case StreamMessage.Refused refused -> "the other member refused: " + refused.why();
      case StreamMessage.StreamPing _, StreamMessage.Pong _, StreamMessage.OneWay _ ->
          "the peer did not answer like a gossip member";
    };
  }

  /** Answers the push/pull of another member. */
  StreamMessage requested(StreamMessage.PushPull state) {
    String refusal = state.join() ? refusal(state) : null;
    if (refusal != null) {
      return new StreamMessage.Refused(refusal);
    }
    // The answer is the state before the merge, because the other member knows its own.
    StreamMessage answer = state(state.join());
    merge(state, state.join(), live());
    return answer;
  }

  private StreamMessage state(boolean join) {
    MemberTable members = context.members;
    List<StreamMessage.Known> known = new ArrayList<>(members.known());
    for (int member = 0; member < members.places(); member++) {
      if (members.isTaken(member)) {
        known.add(new StreamMessage.Known(claim(member), members.condition(member)));
      }
    }
    return new StreamMessage.PushPull(join, known, context.delegate.state());
  }

  /**
   * Returns the claim of a member with its newest incarnation, which may come from an accusation.
   */
  private Alive claim(int member) {
    Alive facts = context.members.facts(member);
    long incarnation = context.members.incarnation(member);
    return incarnation == facts.incarnation()
        ? facts
        : new Alive(incarnation, facts.node(), facts.endpoint(), facts.meta(), facts.versions());
  }

  /**
   * Returns why a pool is refused, or null. Two pools merge completely or not at all: one refused
   * member excludes its whole pool.
   */
  private @Nullable String refusal(StreamMessage.PushPull state) {
    for (StreamMessage.Known known : state.members()) {
      if (known.condition() == Condition.ALIVE && context.members.find(known.claim().node()) < 0) {
        String refusal = context.delegate.refusal(known.claim());
        if (refusal != null) {
          return refusal;
        }
      }
    }
    return null;
  }

  /**
   * Merges the members that another one sent. If two pools join, this member broadcasts to each the
   * members of the other. If a single member joins a pool, the members of the pool are not
   * broadcast to the pool itself: that would be most of the traffic of a large pool.
   *
   * @param sent members that this one has sent to the other
   */
  private void merge(StreamMessage.PushPull state, boolean join, BitSet sent) {
    boolean spread = true;
    if (join) {
      BitSet unknown = live();
      unknown.clear(MemberTable.SELF);
      for (StreamMessage.Known known : state.members()) {
        int member = context.members.find(known.claim().node());
        if (member >= 0) {
          unknown.clear(member);
        }
      }
      spread = !unknown.isEmpty();
      unknown.andNot(sent);
      unknown.stream()
          .mapToObj(context.members::facts)
          .forEach(facts -> dissemination.broadcast(Kind.CLAIM, facts.node(), facts));
    }
    for (StreamMessage.Known known : state.members()) {
      merge(known, spread);
    }
    if (state.serf() != null) {
      context.delegate.merge(state.serf(), join);
    }
  }

  /**
   * Merges one member. If the other member considers it dead, it is only suspected here, because
   * the fault may be the other's.
   */
  private void merge(StreamMessage.Known known, boolean spread) {
    Alive claim = known.claim();
    boolean isNew = context.members.find(claim.node()) < 0;
    if (isNew && !context.rules.isAccepted(known.condition())) {
      return;
    }
    Condition condition = isNew ? Condition.ALIVE : known.condition();
    switch (condition) {
      case ALIVE -> updates.alive(claim, spread);
      case SUSPECT, DEAD ->
          updates.suspect(new Message.Suspect(claim.incarnation(), claim.node(), context.name()));
      case LEFT -> updates.dead(new Message.Dead(claim.incarnation(), claim.node(), claim.node()));
    }
  }

  private BitSet live() {
    BitSet live = new BitSet(context.members.places());
    for (int member = 0; member < context.members.places(); member++) {
      if (context.members.isTaken(member) && context.members.isLive(member)) {
        live.set(member);
      }
    }
    return live;
  }
}
