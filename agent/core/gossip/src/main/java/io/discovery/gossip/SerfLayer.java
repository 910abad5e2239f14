package io.discovery.gossip;

import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.coordinate.PeerCoordinates;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.ConflictResponse;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.swim.Alarms;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.MembershipDelegate;
import io.discovery.gossip.swim.Swim;
import io.discovery.gossip.swim.SwimRules;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.Overhead;
import io.discovery.gossip.wire.Payloads;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The Serf layer of one member. It is above SWIM and connects intents, events, queries and keys
 * with it.
 */
final class SerfLayer implements MembershipDelegate, InternalQueryHandler {
  /** Supported versions: memberlist's protocol, then Serf's. */
  static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);

  private static final byte[] NOTHING = {};

  final Settings settings;
  final Effects effects = new Effects();
  final ClockBound bound = new ClockBound();
  final OperatorNotices notices = new OperatorNotices(effects);
  final Swim swim;
  final MemberStatuses statuses;
  final MemberIntents intents;
  final UserEvents events;
  final QueryHandler queryHandler;
  final PendingQueries pendingQueries;
  final PoolJoiner joiner;
  final GracefulLeave leaving;
  final Reaper reaper;
  final KeyManager keys;
  final PeerCoordinates peerCoordinates;

  /** Uses the caller's clock; the SWIM layer has its own, which omits pauses of the process. */
  final Alarms timers = new Alarms();

  private byte @Nullable [] encodedCoordinate;
  private boolean voting;
  long now;

  SerfLayer(Settings settings, GossipSnapshot snapshot) {
    this.settings = settings;
    Message.Alive self =
        new Message.Alive(
            SwimRules.next(snapshot.incarnation()),
            settings.name(),
            settings.endpoint(),
            Payloads.tags(settings.tags()),
            VERSIONS);
    swim = new Swim(self, settings.timing(), settings.rules(), settings.seed(), effects, this);
    statuses = new MemberStatuses(swim.members(), settings.rules(), effects);
    intents = new MemberIntents(swim, statuses, this::forget, new LamportClock(bound));
    events = new UserEvents(swim, effects, new LamportClock(bound));
    queryHandler =
        new QueryHandler(swim, effects, this, this::receivedOwnResponse, new LamportClock(bound));
    pendingQueries = new PendingQueries(swim, settings.timing(), queryHandler.clock(), timers);
    joiner = new PoolJoiner(swim, intents, effects);
    leaving = new GracefulLeave(swim, intents, effects, timers);
    reaper = new Reaper(swim, statuses, settings.policy(), this::forget, timers);
    keys = new KeyManager(settings.keyring(), this::rekeyed);
    peerCoordinates = new PeerCoordinates(settings.seed());
    swim.reserve(settings.keyring().encrypts() ? Overhead.ENCRYPTION : 0);
  }

  /**
   * Restores the clocks from before the restart. The time of day is already set, if the caller sets
   * it at all.
   */
  void restore(GossipSnapshot before) {
    intents.restore(before.time());
    events.restore(before.eventTime());
    queryHandler.restore(before.queryTime());
  }

  void moveTo(long now) {
    this.now = now;
    bound.moveTo(now);
    pendingQueries.moveTo(now);
    leaving.moveTo(now);
    reaper.moveTo(now);
  }

  private void receivedOwnResponse(SerfMessage.Response response) {
    pendingQueries.received(response);
  }

  private void forget(int member) {
    Member gone = statuses.member(member);
    intents.forgotten(member);
    peerCoordinates.forget(gone.name());
    swim.forget(member);
    effects.report(new Output.Event.Changed(Change.REAPED, gone));
  }

  private void rekeyed(Keyring keyring) {
    swim.reserve(keyring.encrypts() ? Overhead.ENCRYPTION : 0);
    effects.report(new Output.Event.Rekeyed(keyring));
  }

  /** Sends a query to all members, this one included. */
  void ask(String name, byte[] payload, int relayFactor, PendingQueries.Replies replies) {
    SerfMessage.Query message = pendingQueries.begin(name, payload, relayFactor, replies);
    if (message != null) {
      queryHandler.received(message);
    }
  }

  @Override
  public void joined(int member) {
    intents.joined(member);
    statuses.report(Change.JOINED, member);
  }

  @Override
  public void returned(int member) {
    statuses.setLeaving(member, false);
    statuses.report(Change.JOINED, member);
    intents.returned(member);
  }

  @Override
  public void reached(int member) {
    intents.reached(member);
  }

  @Override
  public void updated(int member) {
    statuses.report(Change.UPDATED, member);
  }

  @Override
  public void suspected(int member) {
    statuses.report(Change.SUSPECTED, member);
  }

  @Override
  public void cleared(int member) {
    statuses.report(Change.CLEARED, member);
  }

  @Override
  public void gone(int member, boolean left) {
    reaper.start();
    boolean hasLeft = statuses.status(member) == Member.Status.LEFT;
    statuses.report(hasLeft ? Change.LEFT : Change.FAILED, member);
    if (statuses.isPruned(member)) {
      forget(member);
    } else if (!hasLeft) {
      intents.failed(member);
    }
  }

  @Override
  public void answered(int member, long roundTripNanos, byte[] payload) {
    if (!settings.coordinates() || payload.length == 0) {
      return;
    }
    try {
      String node = swim.members().facts(member).node();
      peerCoordinates.update(node, Payloads.coordinate(payload), roundTripNanos);
      encodedCoordinate = null;
    } catch (MalformedMessage e) {
      // The member is alive, but its coordinate cannot be read.
    }
  }

  @Override
  public void nameConflict(Message.Alive other) {
    if (!voting) {
      voting = true;
      Message.Alive self = swim.members().facts(MemberTable.SELF);
      NameConflictVote vote =
          new NameConflictVote(self, other.endpoint(), effects::report, () -> voting = false);
      ask(NameConflictVote.QUERY, self.node().getBytes(StandardCharsets.UTF_8), 0, vote);
    }
  }

  @Override
  public void notice(boolean warning, String text) {
    notices.report(now, warning, text);
  }

  @Override
  public @Nullable String refusal(Message.Alive candidate) {
    ProtocolVersions theirs = candidate.versions();
    if (theirs.protocolMin() > VERSIONS.protocol()
        || theirs.protocolMax() < VERSIONS.protocol()
        || theirs.protocol() < VERSIONS.protocolMin()
        || theirs.protocol() > VERSIONS.protocolMax()
        || theirs.delegate() < VERSIONS.delegateMin()
        || theirs.delegate() > VERSIONS.delegateMax()) {
      return "member '" + candidate.node() + "' uses an incompatible protocol version";
    }
    return settings.policy().equals(MembershipPolicy.OPEN)
        ? null
        : settings
            .policy()
            .refusal(candidate.node(), candidate.endpoint(), MemberStatuses.tags(candidate));
  }

  @Override
  public @Nullable String id(Message.Alive member) {
    return MemberStatuses.tags(member).get(Member.ID);
  }

  @Override
  public void received(SerfMessage content) {
    switch (content) {
      case SerfMessage.JoinIntent intent -> intents.received(intent);
      case SerfMessage.LeaveIntent intent -> intents.received(intent);
      case SerfMessage.Event event -> events.received(event);
      case SerfMessage.Query query -> queryHandler.received(query);
      case SerfMessage.Response response -> pendingQueries.received(response);
      case SerfMessage.Relay relay -> queryHandler.relay(relay);
    }
  }

  @Override
  public byte[] payload() {
    if (!settings.coordinates()) {
      return NOTHING;
    }
    byte[] encoded = encodedCoordinate;
    if (encoded == null) {
      encoded = Payloads.coordinate(peerCoordinates.self());
      encodedCoordinate = encoded;
    }
    return encoded;
  }

  @Override
  public SerfState state() {
    return new SerfState(
        intents.time(),
        intents.memberStates(),
        events.time(),
        events.recent(),
        queryHandler.clock().time());
  }

  @Override
  public void merge(SerfState state, boolean join) {
    intents.merge(state);
    queryHandler.clock().follow(state.queryTime());
    events.merge(state, join && joiner.isIgnoringOld());
  }

  @Override
  public byte @Nullable [] answer(SerfMessage.Query query) {
    if (query.name().equals(NameConflictVote.QUERY)) {
      return conflictResponse(new String(query.payload(), StandardCharsets.UTF_8));
    }
    try {
      KeyRequest request = Payloads.keyRequest(query.name(), query.payload());
      return Payloads.keyAnswer(keys.answer(request));
    } catch (MalformedMessage e) {
      // Other internal queries, such as "_serf_ping", need no answer but the acknowledgement.
      return null;
    }
  }

  /**
   * Returns this member's record of a name. A member that is itself part of the conflict does not
   * vote.
   */
  private byte @Nullable [] conflictResponse(String node) {
    int member = swim.members().find(node);
    if (member <= MemberTable.SELF) {
      return null;
    }
    Member known = statuses.member(member);
    return Payloads.conflictResponse(
        new ConflictResponse(
            node, known.endpoint(), known.tags(), known.status().number(), known.versions()));
  }
}
