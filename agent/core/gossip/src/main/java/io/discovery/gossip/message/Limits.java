package io.discovery.gossip.message;

/** Limits of the protocol, the same as in memberlist and Serf. */
public final class Limits {
  /** Size of a packet on the network, bytes: it fits into one frame of any network. */
  public static final int PACKET_BYTES = 1_400;

  /** Size of all encoded tags of a member, bytes. */
  public static final int TAGS_BYTES = 512;

  /** Size of an encoded user event, bytes. */
  public static final int EVENT_BYTES = 512;

  /** Size of an encoded query and of each of its answers, bytes. */
  public static final int QUERY_BYTES = 1_024;

  /**
   * Size of the largest event or query that is accepted, bytes. It leaves room in a packet for the
   * overhead. A larger one would fit into no packet and stay in the queue for ever.
   */
  public static final int MAX_MESSAGE_BYTES = 1_280;

  /** Size of a message on a stream, both on the network and decompressed, bytes. */
  public static final int STREAM_BYTES = 20 << 20;

  private Limits() {}
}
