package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** {@link RecordedSerfMessagesTest} shows that the format is the same as that of Serf. */
class LzwTest {
  @Test
  void decompressionRestoresDataAlsoAfterManyFullTables() throws MalformedMessage {
    for (int seed = 0; seed < 400; seed++) {
      Random random = new Random(seed);
      byte[] plain = new byte[random.nextInt(seed % 50 == 0 ? 200_000 : 3_000)];
      int letters = 1 + random.nextInt(6);
      for (int i = 0; i < plain.length; i++) {
        boolean repeated = i > 100 && random.nextInt(10) > 0;
        plain[i] =
            repeated ? plain[i - 1 - random.nextInt(3) * 33] : (byte) random.nextInt(letters);
      }

      byte[] packed = LzwPacker.pack(plain);

      if (packed != null) {
        assertArrayEquals(plain, LzwUnpacker.unpack(packed, plain.length), "seed " + seed);
      }
    }
  }

  @Test
  void dataThatWouldNotGetShorterIsNotCompressed() {
    byte[] noise = new byte[10_000];
    new Random(1).nextBytes(noise);

    assertNull(LzwPacker.pack(noise));
    assertNull(LzwPacker.pack(new byte[0]));
    assertNull(LzwPacker.pack("abcdefgh".getBytes(StandardCharsets.US_ASCII)));
  }

  @Test
  void dataAboveTheLimitIsRefused() {
    byte[] packed = LzwPacker.pack(new byte[1_000_000]);

    assertNotNull(packed);
    assertEquals(
        "the decompressed message has more than 999999 bytes",
        assertThrows(MalformedMessage.class, () -> LzwUnpacker.unpack(packed, 999_999))
            .getMessage());
  }

  @Test
  void truncatedDataAndUndefinedCodesAreRefused() {
    byte[] packed = LzwPacker.pack(new byte[100]);
    assertNotNull(packed);
    byte[] cut = Arrays.copyOf(packed, packed.length - 2);

    assertThrows(MalformedMessage.class, () -> LzwUnpacker.unpack(cut, 1_000));
    // Code 300 as the first one, with 9 bits.
    assertThrows(
        MalformedMessage.class, () -> LzwUnpacker.unpack(HexFormat.of().parseHex("2c01"), 1_000));
  }

  /** Readers of Serf continue with the codes that they have when the table is full. */
  @Test
  void aFullTableStaysUnchanged() throws MalformedMessage {
    // Each 7 adds one code to the table, which stands for two of them.
    Codes codes = new Codes();
    int expected = 0;
    for (int code = 258; code < 5_000; code++) {
      codes.write(7);
      expected++;
    }
    codes.write(4_095);
    expected += 2;
    codes.write(Lzw.END);

    byte[] plain = new byte[expected];
    Arrays.fill(plain, (byte) 7);
    assertArrayEquals(plain, LzwUnpacker.unpack(codes.bytes(), 10_000));
  }

  /** Writes codes without ever clearing the table. */
  private static final class Codes {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int bits;
    private int held;
    private int written;

    void write(int code) {
      int width = Math.min(12, 32 - Integer.numberOfLeadingZeros(257 + written));
      bits |= code << held;
      held += width;
      written++;
      while (held >= 8) {
        bytes.write(bits);
        bits >>>= 8;
        held -= 8;
      }
    }

    byte[] bytes() {
      bytes.write(bits);
      return bytes.toByteArray();
    }
  }
}
