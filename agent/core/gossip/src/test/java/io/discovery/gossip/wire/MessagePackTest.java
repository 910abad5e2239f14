package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfState;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;

/** Compares with the usual MessagePack library. */
class MessagePackTest {
  private static final MessagePack.PackerConfig OLD_SPECIFICATION =
      new MessagePack.PackerConfig().withStr8FormatSupport(false);

  @Test
  void theLibraryReadsAndWritesTheSameBytes() throws IOException {
    ArbitraryMessages generator = new ArbitraryMessages(5);
    for (int i = 0; i < 5_000; i++) {
      Message message = generator.message();
      if (message instanceof Message.User) {
        continue;
      }
      byte[] written = MessagePackWriter.write(to -> MessageWriter.write(message, to));

      try (MessageUnpacker unpacker =
              MessagePack.newDefaultUnpacker(written, 1, written.length - 1);
          MessageBufferPacker packer = OLD_SPECIFICATION.newBufferPacker()) {
        packer.packByte(written[0]).packValue(unpacker.unpackValue());
        assertArrayEquals(written, packer.toByteArray(), () -> MessageText.of(message));
      }
    }
  }

  /** The new specification has separate formats for texts of 32 to 255 bytes and for bytes. */
  @Test
  void valuesOfTheNewSpecificationAreRead() throws Exception {
    ArbitraryMessages generator = new ArbitraryMessages(6);
    for (int i = 0; i < 5_000; i++) {
      String node = generator.name();
      byte[] payload = generator.bytes(1_000);
      long sequence = generator.number(32);
      try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
        packer.packByte((byte) MessageType.ACK).packMapHeader(4);
        packer.packString("Payload").packBinaryHeader(payload.length).writePayload(payload);
        packer.packString("Of another version").packArrayHeader(2).packNil().packDouble(1.5);
        packer.packString("SeqNo").packLong(sequence);
        packer.packString(node).packExtensionTypeHeader((byte) 1, 4).writePayload(new byte[4]);
        byte[] written = packer.toByteArray();

        assertEquals(
            MessageText.of(new Message.Ack(sequence, payload)),
            MessageText.of(MessageReader.read(written, 0, written.length)));
      }
    }
  }

  @Test
  void aLargeSerfStateIsValidMessagePack() throws IOException {
    List<SerfState.MemberState> members =
        IntStream.range(0, 70_000)
            .mapToObj(i -> new SerfState.MemberState("node-" + i, i, i % 2 == 0))
            .toList();
    SerfState state = new SerfState(1, members, 1, List.of(), 1);
    byte[] written = MessagePackWriter.write(to -> SerfWriter.write(state, to));

    try (MessageUnpacker unpacker =
        MessagePack.newDefaultUnpacker(written, 1, written.length - 1)) {
      assertEquals(6, unpacker.unpackValue().asMapValue().size());
      assertEquals(written.length - 1, unpacker.getTotalReadBytes());
    }
  }
}
