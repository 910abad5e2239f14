package io.discovery.gossip;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.wire.MalformedMessage;
import io.discovery.gossip.wire.Payloads;
import java.util.function.Consumer;

/**
 * Resolves a conflict of two members with the same name, if at least one of them has no {@link
 * Member#ID}. By Serf's rule all members are queried for the address that they know for the name,
 * and the member that fewer know has to stop.
 */
final class NameConflictVote implements PendingQueries.Replies {
  static final String QUERY = InternalQueryHandler.PREFIX + "conflict";

  private final Message.Alive self;
  private final Endpoint other;
  private final Consumer<Output.Event> effects;
  private final Runnable ended;
  private int answers;
  private int forSelf;

  /**
   * @param ended runs at the end of the vote
   */
  NameConflictVote(
      Message.Alive self, Endpoint other, Consumer<Output.Event> effects, Runnable ended) {
    this.self = self;
    this.other = other;
    this.effects = effects;
    this.ended = ended;
  }

  @Override
  public void replied(SerfMessage.Response response) {
    try {
      Endpoint known = Payloads.conflictResponse(response.payload()).endpoint();
      answers++;
      forSelf += known.equals(self.endpoint()) ? 1 : 0;
    } catch (MalformedMessage e) {
      // A malformed answer is a vote for neither.
    }
  }

  @Override
  public void ended() {
    ended.run();
    if (forSelf < answers / 2 + 1 && answers > 0) {
      effects.accept(new Output.Event.Outvoted(other));
    } else {
      effects.accept(
          new Output.Event.Noticed(
              true,
              "duplicate node name: this agent (node="
                  + self.node()
                  + " address="
                  + self.endpoint()
                  + ") has the same name as the member at address="
                  + other
                  + "; this agent keeps the name, so set a different node_name on the other"
                  + " member"));
    }
  }
}
