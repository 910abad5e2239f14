package io.discovery.gossip.wire;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Encodes messages for streams; {@link StreamMessageReader} decodes them. */
public final class StreamMessageWriter {
  /** Head of an encrypted message: its type and its length. */
  static final int HEAD = 5;

  /** The conditions in the order of their numbers on the wire. */
  static final List<StreamMessage.Condition> CONDITIONS =
      List.of(
          StreamMessage.Condition.ALIVE,
          StreamMessage.Condition.SUSPECT,
          StreamMessage.Condition.DEAD,
          StreamMessage.Condition.LEFT);

  private static final byte[] NOTHING = {};

  private StreamMessageWriter() {}

  /**
   * Returns all bytes that this side sends on the stream.
   *
   * @param keyring the first key encrypts; without keys the message is not encrypted
   * @param nonce {@link Packets#NONCE_BYTES} bytes, never used before; ignored without keys
   */
  public static byte[] encode(StreamMessage message, Keyring keyring, byte[] nonce) {
    byte[] plain = Compression.pack(write(message));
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

  /** Returns the message before compression and encryption. It begins with its type. */
  static byte[] write(StreamMessage message) {
    return switch (message) {
      case StreamMessage.StreamPing ping ->
          MessagePackWriter.write(to -> MessageWriter.write(ping.ping(), to));
      case StreamMessage.Pong pong ->
          MessagePackWriter.write(to -> MessageWriter.write(pong.ack(), to));
      case StreamMessage.PushPull state -> {
        SerfState serf = state.serf();
        byte[] rest =
            serf == null ? NOTHING : MessagePackWriter.write(to -> SerfWriter.write(serf, to));
        yield MessagePackWriter.write(to -> pushPull(state, rest, to));
      }
      case StreamMessage.OneWay oneWay ->
          MessagePackWriter.write(to -> {
            to.octet(MessageType.USER).map(1);
            to.text("UserMsgLen").number(MessageSize.of(oneWay.content()));
            SerfWriter.write(oneWay.content(), to);
          });
      case StreamMessage.Refused refused ->
          MessagePackWriter.write(
              to -> to.octet(MessageType.ERROR).map(1).text("Error").text(refused.why()));
    };
  }

  private static void pushPull(StreamMessage.PushPull state, byte[] serf, MessagePackWriter to) {
    to.octet(MessageType.PUSH_PULL).map(3);
    to.text("Join").flag(state.join());
    to.text("Nodes").number(state.members().size());
    to.text("UserStateLen").number(serf.length);
    for (StreamMessage.Known known : state.members()) {
      Message.Alive claim = known.claim();
      to.map(7);
      to.text("Addr").raw(claim.endpoint().address().getAddress());
      to.text("Incarnation").number(claim.incarnation());
      to.text("Meta").payload(claim.meta());
      to.text("Name").text(claim.node());
      to.text("Port").number(claim.endpoint().port());
      to.text("State").number(CONDITIONS.indexOf(known.condition()));
      to.text("Vsn").raw(MessageWriter.versions(claim.versions()));
    }
    to.octets(serf);
  }
}
