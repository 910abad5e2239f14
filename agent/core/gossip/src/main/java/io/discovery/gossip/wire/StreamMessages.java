package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.StreamMessage;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes complete messages for a stream; {@link StreamMessageReader} decodes them. */
public final class StreamMessages {
  /** Head of an encrypted message: its type and its length. */
  static final int HEAD = 5;

  private StreamMessages() {}

  /**
   * Returns all bytes that this side sends on the stream.
   *
   * @param keyring the first key encrypts; without keys the message is not encrypted
   * @param nonce {@link Packets#NONCE_BYTES} bytes, never used before; ignored without keys
   */
  public static byte[] encode(StreamMessage message, Keyring keyring, byte[] nonce) {
    byte[] plain = Compression.pack(StreamMessageWriter.write(message));
    if (!keyring.encrypts()) {
      return plain;
    }
    byte[] head =
        ByteBuffer.allocate(HEAD)
            .put((byte) MessageType.ENCRYPTED)
            .putInt(Overhead.ENCRYPTION + plain.length)
            .array();
    byte[] encrypted = Encryption.encrypt(plain, head, keyring, nonce);
    byte[] all = Arrays.copyOf(head, HEAD + encrypted.length);
    System.arraycopy(encrypted, 0, all, HEAD, encrypted.length);
    return all;
  }
}
