package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the decoder and the encoder with messages of real Serf agents. */
class RecordedSerfMessagesTest {
  private static final byte[] NONCE = new byte[Packets.NONCE_BYTES];

  static List<RecordedMessage> all() {
    return RecordedMessage.all();
  }

  static Stream<RecordedMessage> packets() {
    return all().stream().filter(each -> !each.stream());
  }

  @ParameterizedTest
  @MethodSource("all")
  void isDecoded(RecordedMessage recorded) throws MalformedMessage {
    List<?> decoded =
        recorded.stream()
            ? List.of(reader(recorded).read(ByteBuffer.wrap(recorded.bytes())))
            : Packets.unpack(recorded.bytes(), recorded.keyring(), true);

    assertEquals(recorded.meaning(), decoded.stream().map(MessageText::of).toList());
  }

  /**
   * A forwarded message has the same bytes on all members, and so the size with which all of them
   * calculate.
   */
  @ParameterizedTest
  @MethodSource("packets")
  void isEncodedToTheSameBytes(RecordedMessage recorded) throws MalformedMessage {
    byte[] packet = recorded.bytes();
    if (recorded.encrypted()) {
      packet = Encryption.decrypt(packet, 0, packet.length, new byte[0], RecordedMessage.KEYRING);
    }
    List<Message> messages = Packets.unpack(packet, Keyring.NONE, true);

    assertArrayEquals(Packets.plain(packet), Compound.join(messages));
  }

  /** Covers compression and checksum as well. */
  @Test
  void isPackedToTheSameBytes() throws MalformedMessage {
    RecordedMessage updates = RecordedMessage.titled("compressed broadcasts with a checksum");

    List<Message> messages = Packets.unpack(updates.bytes(), Keyring.NONE, true);

    assertArrayEquals(updates.bytes(), Packets.pack(messages, true, Keyring.NONE, NONCE));
  }

  @Test
  void isRefusedWithAnotherKey() {
    RecordedMessage recorded =
        RecordedMessage.titled("one answers that it has the new key, encrypted");
    Keyring other = new Keyring(List.of(RecordedMessage.KEYRING.keys().getLast()));

    MalformedMessage refused =
        assertThrows(MalformedMessage.class, () -> Packets.unpack(recorded.bytes(), other, true));

    assertEquals("none of this member's keys decrypts the message", refused.getMessage());
  }

  @Test
  void isRefusedWithoutAKeyAndReportsThat() {
    RecordedMessage recorded =
        RecordedMessage.titled("one answers that it has the new key, encrypted");

    MalformedMessage refused =
        assertThrows(
            MalformedMessage.class, () -> Packets.unpack(recorded.bytes(), Keyring.NONE, true));

    assertEquals(
        "the packet seems to be encrypted, but this member has no key: set `encrypt`",
        refused.getMessage());
  }

  private static StreamMessageReader reader(RecordedMessage recorded) {
    return new StreamMessageReader(recorded.keyring(), true);
  }
}
