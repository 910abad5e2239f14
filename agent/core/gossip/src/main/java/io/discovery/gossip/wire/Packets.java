package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Encodes packets. The layers from the outside to the inside are encryption, checksum, compression,
 * compound and message. All but the message are optional, and none occurs twice.
 */
public final class Packets {
  /** Length of the nonce for {@link #pack}, bytes. */
  public static final int NONCE_BYTES = Encryption.NONCE;

  /** Limit of a decompressed packet, bytes: the maximum length of a UDP packet. */
  static final int UNPACKED_BYTES = 64 << 10;

  private static final byte[] NOTHING = {};

  private Packets() {}

  /**
   * Encodes messages as one packet.
   *
   * @param messages at least one and up to {@link Overhead#MAX_PARTS}
   * @param checksum whether to add a checksum; the receiver must support it
   * @param keyring the first key encrypts; without keys the packet is not encrypted
   * @param nonce {@link #NONCE_BYTES} bytes, never used before; ignored without keys
   */
  public static byte[] pack(
      List<Message> messages, boolean checksum, Keyring keyring, byte[] nonce) {
    byte[] packet = Compression.pack(Compound.join(messages));
    if (checksum) {
      packet =
          ByteBuffer.allocate(Overhead.CHECKSUM + packet.length)
              .put((byte) MessageType.CHECKSUM)
              .putInt(checksum(packet))
              .put(packet)
              .array();
    }
    return keyring.encrypts() ? Encryption.encrypt(packet, NOTHING, keyring, nonce) : packet;
  }

  /**
   * Decodes a packet. If a message cannot be decoded, the others are returned nevertheless.
   *
   * @param verifyIncoming whether a packet must be encrypted if there are keys
   * @throws MalformedMessage if no message in the packet can be decoded
   */
  public static List<Message> unpack(byte[] packet, Keyring keyring, boolean verifyIncoming)
      throws MalformedMessage {
    if (packet.length > 0 && (packet[0] & 0xff) == MessageType.LABEL) {
      throw new MalformedMessage(
          "the packet has a label, so it is for another gossip pool (this pool uses no labels)");
    }
    if (keyring.encrypts()) {
      return Compound.split(plain(decrypted(packet, keyring, verifyIncoming)));
    }
    try {
      return Compound.split(plain(packet));
    } catch (MalformedMessage e) {
      throw Encryption.looksEncrypted(packet)
          ? new MalformedMessage(
              "the packet seems to be encrypted, but this member has no key: set `encrypt`")
          : e;
    }
  }

  private static byte[] decrypted(byte[] packet, Keyring keyring, boolean verifyIncoming)
      throws MalformedMessage {
    try {
      return Encryption.decrypt(packet, 0, packet.length, NOTHING, keyring);
    } catch (MalformedMessage e) {
      if (verifyIncoming) {
        throw e;
      }
      return packet;
    }
  }

  /** Decodes a packet without checksum and compression. */
  static byte[] plain(byte[] packet) throws MalformedMessage {
    byte[] plain = packet;
    if (plain.length > Overhead.CHECKSUM && plain[0] == MessageType.CHECKSUM) {
      plain = Arrays.copyOfRange(packet, Overhead.CHECKSUM, packet.length);
      if (ByteBuffer.wrap(packet).getInt(1) != checksum(plain)) {
        throw new MalformedMessage("the checksum is wrong: the packet was damaged on the network");
      }
    }
    return plain.length > 0 && plain[0] == MessageType.COMPRESSED
        ? Compression.unpack(plain, 1, plain.length, UNPACKED_BYTES)
        : plain;
  }

  private static int checksum(byte[] bytes) {
    CRC32 checksum = new CRC32();
    checksum.update(bytes);
    return (int) checksum.getValue();
  }
}
