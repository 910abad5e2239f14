package io.discovery.gossip.swim;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import org.jspecify.annotations.Nullable;

/**
 * Interface to the layer above: it is notified of changes of members, and adds its own data to
 * messages. Its methods are called during a step and must not start another one. Members are
 * identified by their index in the {@link MemberTable}.
 */
public interface MembershipDelegate {
  /** A member was added. */
  void joined(int member);

  /** A dead member is alive again. */
  void returned(int member);

  /** A member has published other data or another address. */
  void updated(int member);

  /** A member is suspected. */
  void suspected(int member);

  /** A suspected member has refuted the suspicion. */
  void cleared(int member);

  /**
   * A member is dead or has left.
   *
   * @param left whether the member itself published it
   */
  void gone(int member, boolean left);

  /** A member answered a probe of this one. */
  void answered(int member, long roundTripNanos, byte[] payload);

  /** A member answered the probe that {@link Swim#probeNow} requested. */
  void reached(int member);

  /** Another live machine uses this member's name, and at least one of the two has no id. */
  void nameConflict(Message.Alive other);

  /** A message for the operator. The implementation suppresses repetitions. */
  void notice(boolean warning, String text);

  /** Returns why a member must not be added, or null if it may. */
  @Nullable String refusal(Message.Alive candidate);

  /**
   * Returns the id of the machine on which a member runs, whatever its address, or null if the
   * member publishes none.
   */
  @Nullable String id(Message.Alive member);

  /** The layer above of another member sent this message. */
  void received(SerfMessage content);

  /** Returns the payload of an acknowledgement. */
  byte[] payload();

  /** Returns the state for a push/pull. */
  SerfState state();

  /** Merges the state from a push/pull. The members in it are already merged. */
  void merge(SerfState state, boolean join);
}
