package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Values of any shape, as in a snapshot of Consul. */
class MessagePackValuesTest {
  /** {"a": [true, 2^64-1]} */
  private static final byte[] RECORD = HexFormat.of().parseHex("81a16192c3cfffffffffffffffff");

  @Test
  void aRecordIsReadToItsEnd() throws MalformedMessage {
    MessagePackValues values = new MessagePackValues(RECORD);
    assertEquals(Map.of("a", List.<Object>of(true, -1L)), values.next());
    assertFalse(values.hasNext());
  }

  @Test
  void everyTruncationIsRefused() {
    for (int length = 0; length < RECORD.length; length++) {
      assertRefused(Arrays.copyOf(RECORD, length));
    }
  }

  @Test
  void aLengthBeyondTheEndAndEndlessNestingAreRefused() {
    assertRefused(HexFormat.of().parseHex("dbffffffff"));
    assertRefused(HexFormat.of().parseHex("ddffffffff"));
    assertRefused(HexFormat.of().parseHex("91".repeat(100_000) + "c0"));
  }

  private static void assertRefused(byte[] bytes) {
    assertThrows(MalformedMessage.class, () -> new MessagePackValues(bytes).next());
  }
}
