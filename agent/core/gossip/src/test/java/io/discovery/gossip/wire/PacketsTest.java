package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PacketsTest {
  private static final Keyring KEYRING = RecordedMessage.KEYRING;
  private static final byte[] NONCE = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};
  private static final List<Message> PING = List.of(new Message.Ping(7, "one", null, "two"));

  @Test
  void anyMessageIsDecodedUnchangedAndHasTheCalculatedSize() throws MalformedMessage {
    ArbitraryMessages generator = new ArbitraryMessages(1);
    for (int i = 0; i < 20_000; i++) {
      Message message = generator.message();

      byte[] written = Compound.join(List.of(message));

      assertEquals(MessageSize.of(message), written.length, () -> MessageText.of(message));
      assertEquals(
          MessageText.of(message), MessageText.of(MessageReader.read(written, 0, written.length)));
    }
  }

  @Test
  void anyPacketIsDecodedUnchangedAndIsNotLongerThanCalculated() throws MalformedMessage {
    ArbitraryMessages generator = new ArbitraryMessages(2);
    for (int i = 0; i < 600; i++) {
      List<Message> messages = generator.messages();
      Keyring keyring = i % 2 == 0 ? KEYRING : Keyring.NONE;
      boolean checksum = i % 3 == 0;

      byte[] packet = Packets.pack(messages, checksum, keyring, NONCE);

      int most =
          messages.stream().mapToInt(MessageSize::of).sum()
              + Overhead.of(messages.size(), checksum, keyring);
      assertTrue(packet.length <= most);
      assertEquals(MessageText.of(messages), MessageText.of(Packets.unpack(packet, keyring, true)));
    }
  }

  @Test
  void aShortPacketIsNotCompressedAndHasTheCalculatedSize() {
    byte[] packet = Packets.pack(PING, true, KEYRING, NONCE);

    int calculated = MessageSize.of(PING.getFirst()) + Overhead.of(1, true, KEYRING);
    assertEquals(calculated, packet.length);
  }

  @Test
  void aDamagedPacketIsRefused() {
    byte[] packet = Packets.pack(PING, true, Keyring.NONE, NONCE);
    packet[packet.length - 1] ^= 1;

    assertEquals(
        "the checksum is wrong: the packet was damaged on the network",
        refusal(packet, Keyring.NONE, true));
  }

  @Test
  void anUnencryptedPacketIsReadOnlyIfEncryptionIsNotRequired() throws MalformedMessage {
    byte[] packet = Packets.pack(PING, false, Keyring.NONE, NONCE);

    assertEquals("none of this member's keys decrypts the message", refusal(packet, KEYRING, true));
    assertEquals(PING, Packets.unpack(packet, KEYRING, false));
  }

  @Test
  void anyKeyOfTheRingDecrypts() throws MalformedMessage {
    Key last = KEYRING.keys().getLast();
    byte[] packet = Packets.pack(PING, false, new Keyring(List.of(last)), NONCE);

    assertEquals(PING, Packets.unpack(packet, KEYRING, true));
  }

  /** Current agents do not write version 0 any more, which pads to 16 bytes. */
  @Test
  void aPaddedPacketOfProtocolOneIsDecrypted() throws MalformedMessage {
    byte[] plain = Compound.join(PING);
    int padding = 16 - plain.length % 16;
    byte[] padded = Arrays.copyOf(plain, plain.length + padding);
    Arrays.fill(padded, plain.length, padded.length, (byte) padding);
    byte[] packet = Encryption.encrypt(padded, new byte[0], KEYRING, NONCE);
    packet[0] = 0;

    assertEquals(PING, Packets.unpack(packet, KEYRING, true));
  }

  @Test
  void aPacketWithALabelIsRefused() {
    byte[] packet = HexFormat.of().parseHex("f4036c616e00");

    assertEquals(
        "the packet has a label, so it is for another gossip pool (this pool uses no labels)",
        refusal(packet, Keyring.NONE, false));
  }

  @Test
  void anUnknownMessageDoesNotAffectOthersInThePacket() throws MalformedMessage {
    byte[] packet = Compound.join(List.of(new Message.Nack(1), PING.getFirst()));
    // Overwrites its type.
    packet[6] = 99;

    assertEquals(PING, Packets.unpack(packet, Keyring.NONE, true));
  }

  @Test
  void theCompleteMessagesOfATruncatedPacketAreRead() throws MalformedMessage {
    byte[] packet = Compound.join(List.of(PING.getFirst(), new Message.Nack(1)));

    byte[] cut = Arrays.copyOf(packet, packet.length - 1);

    assertEquals(PING, Packets.unpack(cut, Keyring.NONE, true));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 256})
  void aPacketHas1To255Messages(int number) {
    List<Message> messages = Collections.nCopies(number, PING.getFirst());

    assertThrows(
        IllegalArgumentException.class, () -> Packets.pack(messages, false, Keyring.NONE, NONCE));
  }

  private static String refusal(byte[] packet, Keyring keyring, boolean verifyIncoming) {
    return String.valueOf(
        assertThrows(MalformedMessage.class, () -> Packets.unpack(packet, keyring, verifyIncoming))
            .getMessage());
  }
}
