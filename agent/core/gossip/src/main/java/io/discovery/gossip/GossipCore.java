package io.discovery.gossip;

import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.message.Coordinate;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.Overhead;
import io.discovery.gossip.wire.Payloads;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One member of a pool as a state machine: each step takes one input and returns what to do. It has
 * no thread, clock, random source, socket or file.
 *
 * <p>Not thread-safe: one thread at a time may call it.
 */
public final class GossipCore {
  private final SerfLayer serf;
  private final GossipSnapshot snapshot;
  private long now;
  private boolean started;

  /**
   * Creates a member that knows no other member, or that continues from a snapshot. The first step
   * should follow at once, with {@link Input.TimeOfDay}.
   *
   * @param snapshot the last result of {@link #snapshot()}, or {@link GossipSnapshot#NOTHING}
   */
  public GossipCore(Settings settings, GossipSnapshot snapshot) {
    this.serf = new SerfLayer(settings, snapshot);
    this.snapshot = snapshot;
  }

  /**
   * Processes one input.
   *
   * @param now nanoseconds of a monotonic clock that began at 0 or later; never less than before
   */
  public Output step(long now, Input input) {
    Invariant.check(now >= this.now, "time must not decrease");
    this.now = now;
    serf.moveTo(now);
    if (input instanceof Input.TimeOfDay time) {
      serf.bound.set(time.micros());
    }
    serf.swim.begin(now);
    if (!started) {
      started = true;
      serf.restore(snapshot);
      serf.statuses.report(Change.JOINED, MemberTable.SELF);
      serf.joiner.rejoin(snapshot.others());
    }
    handle(input);
    serf.timers.run(now);
    long wakeAt = serf.swim.end();
    return serf.effects.finish(Math.min(wakeAt, serf.timers.next()));
  }

  private void handle(Input input) {
    switch (input) {
      case Input.TimePassed _, Input.TimeOfDay _ -> {}
      case Input.Received packet -> received(packet);
      case Input.StreamRequest request -> serf.swim.requested(request.stream(), request.message());
      case Input.Answered answered -> serf.swim.answered(answered.call(), answered.message());
      case Input.Unanswered failed -> serf.swim.unanswered(failed.call(), failed.why());
      case Input.Join join -> serf.joiner.begin(join);
      case Input.Leave _ -> serf.leaving.begin();
      case Input.Restart restart -> serf.leaving.restart(Payloads.tags(restart.tags()));
      case Input.ForceLeave leave -> serf.intents.force(leave.node(), leave.prune());
      case Input.Retag retag -> {
        serf.swim.setMeta(Payloads.tags(retag.tags()));
        serf.statuses.report(Change.UPDATED, MemberTable.SELF);
      }
      case Input.Fire fire -> serf.events.fire(fire);

      case Input.AskKeys ask -> askKeys(ask);
      case Input.Rekey rekey -> {
        serf.keys.rekey(rekey.keyring());
        serf.swim.reserve(rekey.keyring().encrypts() ? Overhead.ENCRYPTION : 0);
      }

      case Input.ProbePaths probe -> probePaths(probe);
      case Input.ConnectionLost lost -> {
        int member = serf.swim.members().find(lost.node());
        if (member >= 0) {
          serf.swim.probeNow(member);
        }
      }
      case Input.ConnectionRestored found -> {
        int member = serf.swim.members().find(found.node());
        if (member >= 0) {
          serf.swim.probe(member);
        }
      }
    }
  }

  /**
   * Only the first probe of a packet is answered. Members send one probe per packet; a packet with
   * more is an attempt to direct many answers to a third host, because a probe contains the address
   * to answer to.
   */
  private void received(Input.Received packet) {
    boolean probed = false;
    for (Message message : packet.messages()) {
      boolean probe = message instanceof Message.Ping || message instanceof Message.IndirectPing;
      if (!probe || !probed) {
        serf.swim.received(packet.from(), message);
      }
      probed |= probe;
    }
  }

  private void probePaths(Input.ProbePaths probe) {
    int member = serf.swim.members().find(probe.node());
    Swim.Paths result =
        (packet, stream) ->
            serf.effects.report(new Output.Event.PathsProbed(probe.id(), true, packet, stream));
    if (member < 0 || !serf.swim.probePaths(member, result)) {
      serf.effects.report(new Output.Event.PathsProbed(probe.id(), false, false, false));
    }
  }

  private void askKeys(Input.AskKeys ask) {
    KeyRequest request = ask.request();
    serf.ask(
        Payloads.queryName(request),
        Payloads.keyRequest(request),
        ask.relayFactor(),
        new KeyQuery(ask.id()));
  }

  private final class KeyQuery implements PendingQueries.Replies {
    private final long id;

    KeyQuery(long id) {
      this.id = id;
    }

    @Override
    public void replied(SerfMessage.Response response) {
      try {
        serf.effects.report(
            new Output.Event.KeysAnswered(
                id, response.from(), Payloads.keyAnswer(response.payload())));
      } catch (MalformedMessage e) {
        serf.notice(
            true, "member " + response.from() + " sent a malformed answer to a keyring request");
      }
    }

    @Override
    public void ended() {
      serf.effects.report(new Output.Event.QueryEnded(id));
    }
  }

  /** Returns a copy of the member list, this member first. */
  public List<Member> members() {
    MemberTable table = serf.swim.members();
    List<Member> members = new ArrayList<>(table.known());
    for (int member = 0; member < table.places(); member++) {
      if (table.isTaken(member)) {
        members.add(serf.statuses.member(member));
      }
    }
    return members;
  }

  /** Returns the member of that name, or null if there is none. */
  public @Nullable Member member(String name) {
    int member = serf.swim.members().find(name);
    return member < 0 ? null : serf.statuses.member(member);
  }

  /**
   * Returns the network coordinate of this member; see {@link
   * io.discovery.gossip.coordinate.CoordinateSpace}.
   */
  public Coordinate coordinate() {
    return serf.peerCoordinates.self();
  }

  /**
   * Returns the coordinate that a member sent with its latest answer to this one, or null if it is
   * unknown.
   */
  public @Nullable Coordinate coordinate(String name) {
    return serf.peerCoordinates.of(name);
  }

  /** Returns the state to store for the next start. */
  public GossipSnapshot snapshot() {
    MemberTable table = serf.swim.members();
    // Takes addresses evenly from the whole list: members next to each other have often joined
    // together, and may fail together.
    int stride = Math.max(1, table.live() / GossipSnapshot.MAX_OTHERS);
    List<Endpoint> others = new ArrayList<>();
    int live = 0;
    for (int member = MemberTable.SELF + 1; member < table.places(); member++) {
      if (table.isTaken(member) && table.isLive(member) && live++ % stride == 0) {
        others.add(table.facts(member).endpoint());
      }
    }
    return new GossipSnapshot(
        table.incarnation(MemberTable.SELF),
        serf.intents.time(),
        serf.events.time() - 1,
        serf.queryHandler.clock().time() - 1,
        others);
  }
}
