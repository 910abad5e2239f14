package io.discovery.gossip.message;

import org.jspecify.annotations.Nullable;

/** Messages in packets; several may share one. The protocol is memberlist's, version 2. */
public sealed interface Message {
  /**
   * A probe.
   *
   * @param sequence unsigned 32 bits, returned in the {@link Ack}
   * @param node name of the probed member: another one that has got its address must not answer
   * @param source where to send the answer; null for the sender of the packet
   * @param sourceNode name of the probing member; may be empty
   */
  record Ping(long sequence, String node, @Nullable Endpoint source, String sourceNode)
      implements Message {}

  /**
   * A request to probe a member that does not answer the sender.
   *
   * @param nack whether to send a negative answer if the member does not answer
   */
  record IndirectPing(
      long sequence,
      Endpoint target,
      String node,
      boolean nack,
      @Nullable Endpoint source,
      String sourceNode)
      implements Message {}

  /**
   * The answer to a probe.
   *
   * @param payload data of the Serf layer: a coordinate, or nothing
   */
  record Ack(long sequence, byte[] payload) implements Message {}

  /**
   * The negative answer to an {@link IndirectPing}: the helper is alive, but the probed member does
   * not answer it.
   */
  record Nack(long sequence) implements Message {}

  /**
   * A claim about a member, which members forward to each other.
   *
   * <p>The claim with the higher {@code incarnation} is the newer one; only the member itself
   * raises it.
   */
  sealed interface Claim extends Message {
    String node();

    /** Unsigned 32 bits. */
    long incarnation();
  }

  /**
   * The member is alive: it has joined, has changed or refutes that it is dead.
   *
   * @param meta its tags, as the Serf layer encodes them
   */
  record Alive(
      long incarnation, String node, Endpoint endpoint, byte[] meta, ProtocolVersions versions)
      implements Claim {}

  /**
   * The member does not answer, and has some time to refute that it is dead.
   *
   * @param from name of the accuser; independent accusers shorten the time
   */
  record Suspect(long incarnation, String node, String from) implements Claim {}

  /**
   * The member is dead or has left.
   *
   * @param from name of the accuser; the member itself if it has left
   */
  record Dead(long incarnation, String node, String from) implements Claim {}

  /** A message of the Serf layer. */
  record User(SerfMessage content) implements Message {}
}
