package io.discovery.gossip;

import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.util.List;
import java.util.Map;

/** An input of {@link GossipCore#step}. */
public sealed interface Input {
  /** Only time has passed. The caller sends it when {@link Output#wakeAt} is reached. */
  record TimePassed() implements Input {}

  /**
   * The time of day, which limits how far the clocks of other members can have advanced. It should
   * be the first input, and be repeated now and then.
   *
   * @param micros since 1970
   */
  record TimeOfDay(long micros) implements Input {}

  /**
   * A packet arrived.
   *
   * @param messages all messages in it
   */
  record Received(Endpoint from, List<Message> messages) implements Input {
    public Received {
      messages = List.copyOf(messages);
    }
  }

  /**
   * Another member opened a stream and sent a message. The same step returns an {@link
   * Output.Answer}, or no answer; then the stream has to be closed.
   *
   * @param stream the caller's identifier of the stream
   */
  record StreamRequest(long stream, Endpoint from, StreamMessage message) implements Input {}

  /** The other member answered an {@link Output.Call}. */
  record Answered(long call, StreamMessage message) implements Input {}

  /** An {@link Output.Call} failed or timed out. */
  record Unanswered(long call, String why) implements Input {}

  /**
   * Joins the pool of the members at these addresses. Ends with an {@link Output.Event.JoinEnded}.
   *
   * @param id identifies this join among those that have not ended
   * @param ignoreOldEvents whether earlier user events are not reported
   */
  record Join(long id, List<Endpoint> endpoints, boolean ignoreOldEvents) implements Input {
    public Join {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** Leaves the pool. Ends with an {@link Output.Event.Left}; no step may follow it. */
  record Leave() implements Input {}

  /**
   * Informs the other members that this one stops and will soon start again. Ends with an {@link
   * Output.Event.Left}; no step may follow it.
   *
   * @param tags the tags of this member until it has started again
   */
  record Restart(Map<String, String> tags) implements Input {
    public Restart {
      tags = Map.copyOf(tags);
    }
  }

  /**
   * Changes the status of a failed member to left.
   *
   * @param prune whether to remove it from the list as well
   */
  record ForceLeave(String node, boolean prune) implements Input {}

  /** Replaces the tags of this member. */
  record Retag(Map<String, String> tags) implements Input {
    public Retag {
      tags = Map.copyOf(tags);
    }
  }

  /** Sends a user event to all members. The caller must check its size; see {@link Limits}. */
  record Fire(String name, byte[] payload, boolean coalesce) implements Input {}

  /**
   * Sends a key request to all members. Each answer is an {@link Output.Event.KeysAnswered}, the
   * end an {@link Output.Event.QueryEnded}.
   *
   * @param id identifies this query among those that have not ended
   * @param relayFactor number of other members that forward each answer as well
   */
  record AskKeys(long id, KeyRequest request, int relayFactor) implements Input {}

  /** The keys of this member were changed locally, not by a request of another member. */
  record Rekey(Keyring keyring) implements Input {}

  /**
   * A connection to that member was closed the way it is when the process at its other end is
   * killed. The core probes the member at once, and uses a shorter suspicion timeout if no member
   * reaches it.
   */
  record ConnectionLost(String node) implements Input {}

  /**
   * A connection to that member was opened after this agent had none to any member. This agent was
   * cut off, so each of the two may consider the other dead.
   */
  record ConnectionRestored(String node) implements Input {}

  /**
   * Tests whether packets and streams reach that member, at the address that it has published. The
   * result is an {@link Output.Event.PathsProbed} with this id.
   */
  record ProbePaths(long id, String node) implements Input {}
}
