package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Limits;
import io.discovery.gossip.message.StreamMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Any host that reaches the port can send anything. */
class HostileTest {
  /** {@code -Dhostile.inputs=100000000} takes about an hour. */
  private static final int INPUTS = Integer.getInteger("hostile.inputs", 150_000);

  @Test
  void mutatedMessagesAreDecodedOrRefused() throws MalformedMessage {
    Mutations mutations = new Mutations(SampleMessages.all(), 7);
    for (int i = 0; i < INPUTS; i++) {
      DecoderProperties.fuzzerTestOneInput(mutations.next());
    }
  }

  /** Each of these messages has less than 100 bytes and ends older versions of Consul agents. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          06 83 'Join' c3 'Nodes' ce7fffffff 'UserStateLen' 00 | the field Nodes is not between 0 and 131072
          06 83 'Join' c3 'Nodes' ff 'UserStateLen' 00         | the field Nodes is not between 0 and 131072
          06 83 'Join' c3 'Nodes' 00 'UserStateLen' ce7fffffff | the field UserStateLen is not between 0 and 20971520
          06 83 'Join' c3 'Nodes' 00 'UserStateLen' d3ffffffffffffffff | the field UserStateLen is not between 0 and 20971520
          08 81 'UserMsgLen' ce7fffffff                        | the field UserMsgLen is not between 0 and 20971520
          08 81 'UserMsgLen' 00                                | the message of the Serf layer is empty
          00 dfffffffff                                        | the message announces a size above the limit of 20971520 bytes
          00 81 dbffffffff                                     | the message announces a size above the limit of 20971520 bytes
          00 81 'Node' c6ffffffff                              | the message announces a size above the limit of 20971520 bytes
          09 82 'Algo' 01 'Buf' a0                             | the compression algorithm 1 is unknown
          09 82 'Algo' 00 'Buf' a0                             | the compressed message has no end code
          """)
  void aShortStreamMessageThatAnnouncesALongOneIsRefusedAtOnce(String message, String why) {
    StreamMessageReader reader = new StreamMessageReader(Keyring.NONE, false);

    MalformedMessage refused =
        assertThrows(MalformedMessage.class, () -> reader.read(ByteBuffer.wrap(bytes(message))));

    assertEquals(why, refused.getMessage());
    DecoderProperties.fuzzerTestOneInput(bytes(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          07                                     | a record was expected, but a value of another type was found
          07 00                                  | the packet contains no message
          07 02 0000 0000                        | the message is empty
          07 ff ffff                             | the packet is truncated
          08                                     | the message of the Serf layer is empty
          04 82 'Node' 'one' 'Addr' a3010203     | an address has 3 bytes, not 4 or 16
          04 81 'Addr' a401020304                | the member in the message has no name
          04 83 'Node' 'one' 'Addr' a401020304 'Vsn' a3010502 | the member in the message has 3 protocol version numbers instead of 6
          08 04 82 'Addr' a401020304 'Filters' 91 a107 | a query has a filter of unknown type 7
          08 09 81 'DestAddr' 81 'IP' a401020304 09 80 | a relayed message contains another relay
          """)
  void anIncompletePacketIsRefused(String message, String why) {
    MalformedMessage refused =
        assertThrows(
            MalformedMessage.class, () -> Packets.unpack(bytes(message), Keyring.NONE, false));

    assertEquals(why, refused.getMessage());
    DecoderProperties.fuzzerTestOneInput(bytes(message));
  }

  @Test
  void deeplyNestedValuesAreReadWithoutRecursion() {
    byte[] deep = new byte[5 << 20];
    Arrays.fill(deep, (byte) 0x91);
    byte[] head = bytes("00 81 'Deep'");
    System.arraycopy(head, 0, deep, 0, head.length);
    deep[deep.length - 1] = 0;

    DecoderProperties.fuzzerTestOneInput(deep);
  }

  @Test
  void theCompressionRatioOfAPacketIsLimited() {
    byte[] bomb = Compression.pack(new byte[1 << 20]);

    assertEquals(
        "the decompressed message has more than 65536 bytes",
        assertThrows(MalformedMessage.class, () -> Packets.unpack(bomb, Keyring.NONE, false))
            .getMessage());
    assertThrows(
        MalformedMessage.class,
        () -> new StreamMessageReader(Keyring.NONE, false).read(ByteBuffer.wrap(bomb)));
    DecoderProperties.fuzzerTestOneInput(bomb);
  }

  @Test
  void theDecompressedLengthOfAStreamMessageIsLimited() {
    byte[] plain = new byte[Limits.STREAM_BYTES + 1];
    // Random bits are compressed about as much as real messages.
    new Random(1).nextBytes(plain);
    for (int i = 0; i < plain.length; i++) {
      plain[i] &= 1;
    }
    byte[] bomb = Compression.pack(plain);

    assertEquals(
        "the decompressed message has more than 20971520 bytes",
        assertThrows(
                MalformedMessage.class,
                () -> new StreamMessageReader(Keyring.NONE, false).read(ByteBuffer.wrap(bomb)))
            .getMessage());
  }

  /** An empty record takes more memory than its encoded byte, so their number is limited. */
  @Test
  void theMemoryForManyEmptyRecordsIsLimited() {
    byte[] head = bytes("06 82 'Nodes' cdffff 'UserStateLen' 00");
    byte[] bytes = Arrays.copyOf(head, head.length + 0xffff);
    Arrays.fill(bytes, head.length, bytes.length, (byte) 0x80);

    DecoderProperties.fuzzerTestOneInput(bytes);
  }

  /** Otherwise one member with invalid data would make push/pulls between all others fail. */
  @Test
  void aPushPullIsReadWithoutItsInvalidMembers() throws MalformedMessage {
    byte[] bytes =
        bytes(
            """
            06 83 'Join' c2 'Nodes' 04 'UserStateLen' 00
            82 'Name' 'one' 'Addr' a401020304
            82 'Name' 'two' 'Addr' a3010203
            83 'Name' 'six' 'Addr' a401020304 'Vsn' a101
            82 'Name' 'ten' 'Addr' a401020304
            """);

    StreamMessage message =
        new StreamMessageReader(Keyring.NONE, false).read(ByteBuffer.wrap(bytes));

    List<String> names =
        assertInstanceOf(StreamMessage.PushPull.class, message).members().stream()
            .map(known -> known.claim().node())
            .toList();
    assertEquals(List.of("one", "ten"), names);
  }

  /** Encodes bytes in hex, and texts of up to 31 characters between quotation marks. */
  private static byte[] bytes(String message) {
    StringBuilder hex = new StringBuilder();
    for (String word : message.strip().split("\\s+", -1)) {
      if (word.startsWith("'")) {
        byte[] text = word.substring(1, word.length() - 1).getBytes(StandardCharsets.US_ASCII);
        hex.append(HexFormat.of().toHexDigits((byte) (0xa0 | text.length)));
        hex.append(HexFormat.of().formatHex(text));
      } else {
        hex.append(word);
      }
    }
    return HexFormat.of().parseHex(hex);
  }
}
