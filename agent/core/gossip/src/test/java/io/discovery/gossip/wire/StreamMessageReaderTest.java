package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.StreamMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StreamMessageReaderTest {
  private static final byte[] NONCE = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};

  static List<RecordedMessage> streams() {
    return RecordedMessage.all().stream().filter(RecordedMessage::stream).toList();
  }

  @ParameterizedTest
  @MethodSource("streams")
  void aMessageIsCompleteWithItsLastByteWhereverItIsDivided(RecordedMessage recorded)
      throws MalformedMessage {
    byte[] bytes = recorded.bytes();
    for (int cut = 1; cut < bytes.length; cut++) {
      StreamMessageReader reader = new StreamMessageReader(recorded.keyring(), true);

      assertNull(reader.read(ByteBuffer.wrap(bytes, 0, cut)));
      StreamMessage message = reader.read(ByteBuffer.wrap(bytes, cut, bytes.length - cut));

      assertEquals(recorded.meaning(), List.of(MessageText.of(message)));
    }
  }

  @Test
  void anyMessageIsDecodedUnchangedHoweverItArrives() throws MalformedMessage {
    ArbitraryMessages generator = new ArbitraryMessages(3);
    Random random = new Random(3);
    for (int i = 0; i < 1_000; i++) {
      StreamMessage message = generator.streamMessage();
      Keyring keyring = i % 2 == 0 ? RecordedMessage.KEYRING : Keyring.NONE;
      byte[] bytes = StreamMessageWriter.encode(message, keyring, NONCE);
      StreamMessageReader reader = new StreamMessageReader(keyring, true);

      StreamMessage read = null;
      for (int at = 0; at < bytes.length; ) {
        assertNull(read, "the message is complete too early");
        int size = Math.min(1 + random.nextInt(1 + bytes.length / 3), bytes.length - at);
        read = reader.read(ByteBuffer.wrap(bytes, at, size));
        at += size;
      }

      assertEquals(MessageText.of(message), MessageText.of(read));
    }
  }

  /** If the reader started again with each part, this would take hours. */
  @Test
  void aLongMessageMayArriveInVerySmallParts() throws MalformedMessage {
    ArbitraryMessages generator = new ArbitraryMessages(8);
    List<StreamMessage.Known> members = Stream.generate(generator::known).limit(50_000).toList();
    byte[] bytes = StreamMessageWriter.write(new StreamMessage.PushPull(true, members, null));
    StreamMessageReader reader = new StreamMessageReader(Keyring.NONE, true);

    StreamMessage message = null;
    for (int at = 0; at < bytes.length; at += 50) {
      message = reader.read(ByteBuffer.wrap(bytes, at, Math.min(50, bytes.length - at)));
    }

    assertEquals(
        members.size(), assertInstanceOf(StreamMessage.PushPull.class, message).members().size());
  }

  @Test
  void bytesAfterAMessageAreIgnored() throws MalformedMessage {
    byte[] bytes =
        StreamMessageWriter.encode(
            new StreamMessage.Pong(new Message.Ack(1, new byte[0])), Keyring.NONE, NONCE);
    StreamMessageReader reader = new StreamMessageReader(Keyring.NONE, true);

    ByteBuffer twice = ByteBuffer.allocate(2 * bytes.length).put(bytes).put(bytes).flip();

    assertNotNull(reader.read(twice));
    assertEquals(0, twice.remaining());
    assertNull(reader.read(ByteBuffer.wrap(bytes)));
  }

  @Test
  void anUnencryptedMessageIsRefusedWithItsFirstByteIfEncryptionIsRequired()
      throws MalformedMessage {
    byte[] first = {MessageType.PUSH_PULL};

    assertEquals(
        "the message is not encrypted, but this member requires encryption",
        refusal(first, RecordedMessage.KEYRING, true));
    assertNull(
        new StreamMessageReader(RecordedMessage.KEYRING, false).read(ByteBuffer.wrap(first)));
  }

  @Test
  void anEncryptedMessageIsRefusedWithItsFirstByteWithoutAKey() {
    assertEquals(
        "the message is encrypted, but this member has no key: set `encrypt`",
        refusal(new byte[] {MessageType.ENCRYPTED}, Keyring.NONE, false));
  }

  @Test
  void anUnknownMessageIsRefusedWithItsFirstByte() {
    assertEquals(
        "messages of type 71 are not allowed on a stream",
        refusal(new byte[] {'G', 'E', 'T'}, Keyring.NONE, false));
  }

  private static String refusal(byte[] bytes, Keyring keyring, boolean verifyIncoming) {
    StreamMessageReader reader = new StreamMessageReader(keyring, verifyIncoming);
    return String.valueOf(
        assertThrows(MalformedMessage.class, () -> reader.read(ByteBuffer.wrap(bytes)))
            .getMessage());
  }
}
