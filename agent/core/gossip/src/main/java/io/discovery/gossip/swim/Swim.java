package io.discovery.gossip.swim;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.message.StreamMessage.Condition;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One member's side of the protocol. Each step begins with {@link #begin} and ends with {@link
 * #end}; in between the caller passes what has happened.
 *
 * <p>Not thread-safe.
 */
public final class Swim {
  private final SwimContext context;
  private final PauseDetector pauses;
  private final Dissemination dissemination;
  private final PendingStreams calls;
  private final NameConflicts conflicts;
  private final MemberUpdates updates;
  private final Prober prober;
  private final IndirectProbes indirectProbes;
  private final UnscheduledProbes unscheduledProbes;
  private final PushPull pushPull;
  private boolean begun;

  /** Created for the first {@link #probePaths}, which most members never get. */
  private @Nullable PathProbes pathProbes;

  /** Receives the result of {@link #probePaths}. */
  public interface Paths {
    void probed(boolean packet, boolean stream);
  }

  /**
   * Creates a member that knows no other one.
   *
   * @param self the data that it publishes
   * @param seed of all random choices; must differ between members and between starts
   */
  public Swim(
      Alive self,
      Timing timing,
      SwimRules rules,
      long seed,
      Outbox outbox,
      MembershipDelegate delegate) {
    context = new SwimContext(self, timing, rules, seed, outbox, delegate);
    pauses = new PauseDetector(context);
    dissemination = new Dissemination(context);
    calls = new PendingStreams(context);
    conflicts = new NameConflicts(context, dissemination, this::probeNow);
    updates = new MemberUpdates(context, dissemination, conflicts);
    prober = new Prober(context, dissemination, calls, updates);
    indirectProbes = new IndirectProbes(context, dissemination);
    unscheduledProbes = new UnscheduledProbes(context, dissemination, calls, updates);
    pushPull = new PushPull(context, dissemination, calls, updates);
  }

  /** Begins a step. Timers that have expired run in {@link #end}, after the received messages. */
  public void begin(long now) {
    long pause = pauses.moveTo(now);
    if (!begun) {
      begun = true;
      prober.start();
      pushPull.begin();
    }
    if (pause >= context.rules.suspicionNanos(context.timing, context.members.live())) {
      pushPull.exchangeNow();
    }
  }

  /**
   * Runs the expired timers. Returns when the next step is due, by the clock of {@link #begin}, ns.
   */
  public long end() {
    context.timers.run(context.now);
    long wakeAt = context.timers.next() + context.missed;
    pauses.expectAt(wakeAt);
    return wakeAt;
  }

  /** Returns the time of the protocol, which omits pauses of the process, ns. */
  public long now() {
    return context.now;
  }

  /** Returns the member table. */
  public MemberTable members() {
    return context.members;
  }

  /** Returns the queues of broadcasts. */
  public Dissemination dissemination() {
    return dissemination;
  }

  /** Reserves bytes in each packet for the caller. */
  public void reserve(int bytes) {
    dissemination.reserve(bytes);
  }

  /** Handles a message from a packet. */
  public void received(Endpoint from, Message message) {
    switch (message) {
      case Message.Ping ping -> pinged(ping, from);
      case Message.IndirectPing ping -> indirectProbes.run(ping, from);
      case Message.Ack ack -> {
        boolean _ =
            prober.acked(ack)
                || indirectProbes.acked(ack)
                || unscheduledProbes.acked(ack)
                || conflicts.acked(ack)
                || updates.addressChanges().acked(ack)
                || updates.original().acked(ack)
                || updates.pendingJoins().acked(ack)
                || (pathProbes != null && pathProbes.acked(ack));
      }
      case Message.Nack nack -> {
        prober.nacked(nack.sequence());
        unscheduledProbes.nacked(nack.sequence());
      }
      case Alive alive -> updates.alive(alive, true);
      case Message.Suspect suspect -> updates.suspect(suspect);
      case Message.Dead dead -> updates.dead(dead);
      case Message.User user -> context.delegate.received(user.content());
    }
  }

  /** Handles a message on a stream that another member opened. */
  public void requested(long stream, StreamMessage message) {
    switch (message) {
      case StreamMessage.StreamPing(Message.Ping ping) when isForSelf(ping) ->
          context.outbox.answer(
              stream, new StreamMessage.Pong(new Message.Ack(ping.sequence(), new byte[0])));
      case StreamMessage.PushPull state -> context.outbox.answer(stream, pushPull.requested(state));
      case StreamMessage.OneWay oneWay -> context.delegate.received(oneWay.content());
      case StreamMessage.StreamPing _, StreamMessage.Pong _, StreamMessage.Refused _ -> {}
    }
  }

  /** Handles the answer to an {@link Outbox#call}. */
  public void answered(long call, StreamMessage message) {
    calls.answered(call, message);
  }

  /** Handles the failure of an {@link Outbox#call}. */
  public void unanswered(long call, String why) {
    calls.unanswered(call, why);
  }

  /**
   * Joins the pool of the member at an address.
   *
   * @param ended receives the reason of a failure, or null after a success
   */
  public void join(Endpoint other, Consumer<@Nullable String> ended) {
    pushPull.with(other, true, ended);
  }

  /** Probes a member at once, because there is a sign that it is dead. */
  public void probeNow(int member) {
    if (member != MemberTable.SELF) {
      unscheduledProbes.begin(member);
    }
  }

  /**
   * Probes a member that can be reached again. If it is considered dead here, the probe contains
   * that, and the member refutes it. If it considers this member dead, its answer contains that.
   */
  public void probe(int member) {
    if (member != MemberTable.SELF) {
      new ProbeAttempt(context, member).probe(dissemination);
    }
  }

  /**
   * Tests whether packets and streams reach a member. Returns false if too many tests are running.
   */
  public boolean probePaths(int member, Paths result) {
    if (pathProbes == null) {
      pathProbes = new PathProbes(context, dissemination, calls);
    }
    return pathProbes.begin(member, result);
  }

  /** Publishes new tags of this member. Returns null and does nothing after a leave. */
  public @Nullable Broadcast setMeta(byte[] meta) {
    if (context.left) {
      return null;
    }
    Alive self = context.self();
    long next = context.rules.refutation(self.incarnation(), self.incarnation());
    return updates.publish(new Alive(next, self.node(), self.endpoint(), meta, self.versions()));
  }

  /** Whether this member runs on a copy of the disk of another one, which has the name. */
  public boolean isCopy() {
    return updates.original().isCopy();
  }

  /** Leaves the pool. Probes of other members are still answered. */
  public Broadcast leave() {
    context.left = true;
    prober.stop();
    return updates.leave();
  }

  /** Removes a dead member. */
  public void forget(int member) {
    updates.forget(member);
  }

  /** Sends a message of the layer above to one member. */
  public void send(Endpoint to, boolean checksum, Message message) {
    dissemination.send(to, checksum, message);
  }

  /** Picks up to that number of random other members that match. */
  public int[] pick(int wanted, IntPredicate fits) {
    return context.members.pick(wanted, fits, context.random);
  }

  /** Returns a random number from 0 to below the bound. */
  public long random(long bound) {
    return context.random.nextLong(bound);
  }

  private boolean isForSelf(Message.Ping ping) {
    return ping.node().isEmpty() || ping.node().equals(context.name());
  }

  /**
   * Answers a probe. A member that is considered dead here receives that with the answer and can
   * refute it at once. A member that is unknown here may have outdated data of this one, so it
   * receives the current data.
   */
  private void pinged(Message.Ping ping, Endpoint from) {
    if (isForSelf(ping)) {
      updates.original().probed();
    } else if (!updates.original().answers(ping)) {
      return;
    }
    Endpoint source = ping.source();
    Endpoint to = source == null ? from : source;
    Message.Ack ack = new Message.Ack(ping.sequence(), context.delegate.payload());
    int member = context.members.find(ping.sourceNode());
    boolean known = member >= 0 && context.members.facts(member).endpoint().equals(to);
    if (context.left) {
      dissemination.send(to, false, ack);
    } else if (!known) {
      dissemination.send(to, false, ack, context.self());
    } else if (context.members.condition(member) == Condition.ALIVE) {
      dissemination.send(to, context.knowsChecksums(member), ack);
    } else {
      dissemination.send(to, context.knowsChecksums(member), ack, updates.accusation(member));
    }
  }
}
