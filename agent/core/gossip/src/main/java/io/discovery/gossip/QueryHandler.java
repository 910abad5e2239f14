package io.discovery.gossip;

import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.StreamMessage.Condition;
import io.discovery.gossip.swim.Dissemination.Kind;
import io.discovery.gossip.swim.MemberTable;
import io.discovery.gossip.swim.Swim;
import io.discovery.gossip.wire.MessageSize;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles queries of other members and of this member itself: forwards them and answers those whose
 * filters match this member.
 */
final class QueryHandler {
  /**
   * Number of latest Lamport times that are remembered, the same as for events. Older queries are
   * not answered any more.
   */
  private static final int RECENT = 512;

  /** Queries of one Lamport time; further ones are dropped. */
  private static final int MAX_PER_TIME = 64;

  /** First version of memberlist's protocol in which members relay answers. */
  private static final int RELAY_VERSION = 5;

  /**
   * Limit of relays of one answer, whatever the query requests. Serf's tools never request more.
   */
  private static final int MAX_RELAYS = 5;

  private final Swim swim;
  private final Effects effects;
  private final InternalQueryHandler internalQueries;
  private final Consumer<SerfMessage.Response> toSelf;
  private final LamportClock clock;

  /** Indexed by Lamport time modulo the length. */
  private final @Nullable Seen[] recent = new Seen[RECENT];

  private long from;

  /**
   * @param toSelf receives the answers to this member's own queries
   */
  QueryHandler(
      Swim swim,
      Effects effects,
      InternalQueryHandler internalQueries,
      Consumer<SerfMessage.Response> toSelf,
      LamportClock clock) {
    this.clock = clock;
    this.swim = swim;
    this.effects = effects;
    this.internalQueries = internalQueries;
    this.toSelf = toSelf;
  }

  private record Seen(long time, Set<Long> ids) {}

  LamportClock clock() {
    return clock;
  }

  /** Queries up to that time were answered before the restart. */
  void restore(long time) {
    if (clock.witness(time)) {
      from = time + 1;
    }
  }

  void received(SerfMessage.Query query) {
    if (!isNew(query)) {
      return;
    }
    if (query.broadcast()) {
      swim.dissemination().broadcast(Kind.QUERY, null, new Message.User(query));
    }
    Message.Alive self = swim.members().facts(MemberTable.SELF);
    if (!QueryFilters.match(query.filters(), self)) {
      return;
    }
    if (query.ack()) {
      respond(query, true, new byte[0]);
    }
    if (query.name().startsWith(InternalQueryHandler.PREFIX)) {
      byte[] answer = internalQueries.answer(query);
      if (answer != null) {
        respond(query, false, answer);
      }
    } else {
      effects.report(new Output.Event.Queried(query.name(), query.sourceNode()));
    }
  }

  /**
   * Relays an answer to another member. It is sent only to an address that belongs to a known
   * member, so that nobody can direct packets to other hosts.
   */
  void relay(SerfMessage.Relay relay) {
    int member = swim.members().find(relay.node());
    if (member > MemberTable.SELF
        && relay.content() instanceof SerfMessage.Response
        && swim.members().facts(member).endpoint().equals(relay.to())) {
      swim.send(relay.to(), false, new Message.User(relay.content()));
    }
  }

  private boolean isNew(SerfMessage.Query query) {
    if (MessageSize.of(query) > Limits.MAX_MESSAGE_BYTES
        || !clock.witness(query.time())
        || query.time() < from) {
      return false;
    }
    int place = (int) (query.time() % RECENT);
    Seen seen = recent[place];
    if (seen != null && seen.time > query.time()) {
      return false;
    }
    if (seen == null || seen.time < query.time()) {
      seen = new Seen(query.time(), new HashSet<>());
      recent[place] = seen;
    }
    return seen.ids.size() < MAX_PER_TIME && seen.ids.add(query.id());
  }

  private void respond(SerfMessage.Query query, boolean ack, byte[] payload) {
    Message.Alive self = swim.members().facts(MemberTable.SELF);
    SerfMessage.Response response =
        new SerfMessage.Response(query.time(), query.id(), self.node(), ack, payload);
    if (query.source().equals(self.endpoint())) {
      toSelf.accept(response);
      return;
    }
    if (MessageSize.of(response) > Limits.QUERY_BYTES) {
      return;
    }
    swim.send(query.source(), false, new Message.User(response));
    relay(query, response);
  }

  /** Sends the answer through other members as well. */
  private void relay(SerfMessage.Query query, SerfMessage.Response response) {
    int factor = Math.min(query.relayFactor(), MAX_RELAYS);
    if (factor == 0 || swim.members().live() < factor + 1) {
      return;
    }
    SerfMessage.Relay relay = new SerfMessage.Relay(query.source(), query.sourceNode(), response);
    if (MessageSize.of(relay) > Limits.QUERY_BYTES) {
      return;
    }
    MemberTable members = swim.members();
    int[] others =
        swim.pick(
            factor,
            member ->
                members.condition(member) == Condition.ALIVE
                    && members.facts(member).versions().protocolMax() >= RELAY_VERSION);
    for (int other : others) {
      swim.send(members.facts(other).endpoint(), false, new Message.User(relay));
    }
  }
}
