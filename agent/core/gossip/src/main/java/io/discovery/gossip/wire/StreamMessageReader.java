package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.StreamMessage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads one message from the bytes of a stream as they arrive. It stores at most twice the received
 * bytes, and never more than {@link Limits#STREAM_BYTES}. Not thread-safe.
 */
public final class StreamMessageReader {
  private static final byte[] NOTHING = {};

  private final Keyring keyring;
  private final boolean verifyIncoming;
  private final StreamMessageEnd end = new StreamMessageEnd();
  private byte[] bytes = NOTHING;
  private int length;
  private boolean done;

  /**
   * @param keyring all keys are tried
   * @param verifyIncoming whether the message must be encrypted if there are keys
   */
  public StreamMessageReader(Keyring keyring, boolean verifyIncoming) {
    this.keyring = keyring;
    this.verifyIncoming = verifyIncoming;
  }

  /**
   * Reads the next received bytes.
   *
   * @return the message once it is complete, otherwise null. Bytes after it are ignored.
   * @throws MalformedMessage if the message is invalid; the stream should be closed then
   */
  public @Nullable StreamMessage read(ByteBuffer arrived) throws MalformedMessage {
    if (done || !arrived.hasRemaining()) {
      arrived.position(arrived.limit());
      return null;
    }
    try {
      keep(arrived);
      if (!end.reached(bytes, length)) {
        return null;
      }
      StreamMessage message = decode();
      stop();
      return message;
    } catch (MalformedMessage e) {
      stop();
      throw e;
    }
  }

  private void stop() {
    done = true;
    bytes = NOTHING;
  }

  private void keep(ByteBuffer arrived) throws MalformedMessage {
    if (length == 0) {
      checkType(arrived.get(arrived.position()) & 0xff);
    }
    int more = arrived.remaining();
    if (more > Limits.STREAM_BYTES - length) {
      throw new MalformedMessage("the message has more than " + Limits.STREAM_BYTES + " bytes");
    }
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.clamp(2L * length, length + more, Limits.STREAM_BYTES));
    }
    arrived.get(bytes, length, more);
    length += more;
  }

  /** Refuses a message at its beginning if it would be refused when it is complete. */
  private void checkType(int type) throws MalformedMessage {
    switch (type) {
      case MessageType.LABEL ->
          throw new MalformedMessage(
              "the message has a label, so it is for another gossip pool (this pool uses no"
                  + " labels)");
      case MessageType.ENCRYPTED -> {
        if (!keyring.encrypts()) {
          throw new MalformedMessage(
              "the message is encrypted, but this member has no key: set `encrypt`");
        }
      }
      case MessageType.PING,
          MessageType.ACK,
          MessageType.PUSH_PULL,
          MessageType.USER,
          MessageType.COMPRESSED,
          MessageType.ERROR -> {
        if (keyring.encrypts() && verifyIncoming) {
          throw new MalformedMessage(
              "the message is not encrypted, but this member requires encryption");
        }
      }
      default -> throw StreamMessageParser.unknown(type);
    }
  }

  private StreamMessage decode() throws MalformedMessage {
    byte[] plain = bytes;
    int size = end.place();
    if (plain[0] == MessageType.ENCRYPTED) {
      byte[] head = Arrays.copyOf(bytes, StreamMessageWriter.HEAD);
      plain = Encryption.decrypt(bytes, StreamMessageWriter.HEAD, size, head, keyring);
      size = plain.length;
    }
    if (size > 0 && plain[0] == MessageType.COMPRESSED) {
      plain = Compression.unpack(plain, 1, size, Limits.STREAM_BYTES);
      size = plain.length;
    }
    return StreamMessageParser.parse(plain, size);
  }
}
