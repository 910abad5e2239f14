package io.discovery.gossip.wire;

/**
 * Limits of single values. A value without its own limit has that of its packet or stream message.
 *
 * <p>Many small values take much more memory than their encoded bytes, so their number is limited,
 * too.
 */
final class ValueLimits {
  /** Limit of the length of a member's name, bytes; host names have up to 253. */
  static final int NAME_BYTES = 255;

  /** Limit of the length of other texts, bytes: the size of a packet. */
  static final int TEXT_BYTES = 64 << 10;

  /** Limit of members in a push/pull: a stream message has hardly room for more. */
  static final int MEMBERS = 1 << 17;

  /** Limit of recent events in a push/pull: members remember those of 512 Lamport times. */
  static final int EVENTS = 1 << 14;

  /** Limit of tags, filters and keys: the size limits of the protocol allow fewer of them. */
  static final int FEW = 1 << 10;

  static final long UNSIGNED_32 = 0xffff_ffffL;

  static final int PORT = 0xffff;

  private ValueLimits() {}
}
