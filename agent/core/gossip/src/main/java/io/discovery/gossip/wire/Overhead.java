package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Keyring;

/** Overhead of a packet in addition to its messages, bytes. */
public final class Overhead {
  /** Overhead of several messages in one packet: a type and their number. */
  public static final int COMPOUND = 2;

  /** Overhead of each of these messages: its length. */
  public static final int COMPOUND_PART = 2;

  /** Limit of messages in a packet: their number is one byte. */
  public static final int MAX_PARTS = 255;

  /** A type and a CRC32, for members that support checksums. */
  public static final int CHECKSUM = 5;

  /** Version, nonce and tag. */
  public static final int ENCRYPTION = 1 + 12 + 16;

  private Overhead() {}

  /**
   * Returns the maximum overhead of a packet that {@link Packets} writes. Compression only makes it
   * smaller.
   *
   * @param messages number of messages in the packet
   */
  public static int of(int messages, boolean checksum, Keyring keyring) {
    return (messages > 1 ? COMPOUND + messages * COMPOUND_PART : 0)
        + (checksum ? CHECKSUM : 0)
        + (keyring.encrypts() ? ENCRYPTION : 0);
  }
}
