package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Refusal;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameReaderTest {
  private static final int MAX_BYTES = 100;

  private final List<String> read = new ArrayList<>();
  private final List<String> invalid = new ArrayList<>();
  private final FrameReader reader =
      new FrameReader(MAX_BYTES, frame -> read.add(frame.getRefusal().getWhy()), invalid::add);

  @Test
  void framesAreCompleteHoweverTheyAreSplit() {
    Buffer sent = Buffer.buffer();
    List<String> sentTexts = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      sentTexts.add("x".repeat(i % 90));
      FrameReader.append(sent, frame(sentTexts.getLast()));
    }
    Random random = new Random(5);
    for (int at = 0; at < sent.length(); ) {
      int end = Math.min(sent.length(), at + 1 + random.nextInt(150));
      reader.handle(sent.getBuffer(at, end));
      at = end;
    }
    assertEquals(sentTexts, read);
    assertTrue(invalid.isEmpty());
  }

  @Test
  void anExcessiveLengthIsRejectedBeforeAnythingIsStored() {
    reader.handle(Buffer.buffer().appendInt(Integer.MAX_VALUE));
    assertEquals(
        List.of("a frame has the length 2147483647, which is not between 0 and 100 bytes"),
        invalid);
    reader.handle(FrameReader.buffer(frame("later")));
    assertEquals(List.of(), read);
  }

  @Test
  void aNegativeLengthIsRejected() {
    reader.handle(Buffer.buffer().appendInt(-1));
    assertEquals(1, invalid.size());
  }

  @Test
  void invalidDataIsReportedOnce() {
    Random random = new Random(9);
    byte[] garbage = new byte[50];
    random.nextBytes(garbage);
    reader.handle(Buffer.buffer().appendInt(50).appendBytes(garbage));
    reader.handle(Buffer.buffer().appendInt(50).appendBytes(garbage));
    assertEquals(1, invalid.size(), invalid::toString);
  }

  @Test
  void theMaximumSizeCanBeRaised() {
    reader.allow(1000);
    reader.handle(FrameReader.buffer(frame("y".repeat(500))));
    assertEquals(List.of("y".repeat(500)), read);
  }

  private static Frame frame(String why) {
    return Frame.newBuilder().setRefusal(Refusal.newBuilder().setWhy(why)).build();
  }
}
