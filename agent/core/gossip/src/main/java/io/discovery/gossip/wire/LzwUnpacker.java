package io.discovery.gossip.wire;

import java.util.Arrays;

/**
 * Decompresses LZW. Each code stands for a part of the output, so the table stores only its
 * position.
 */
final class LzwUnpacker {
  private final int[] starts;
  private final int[] lengths;
  private final int most;
  private byte[] unpacked;
  private int length;

  private LzwUnpacker(int packed, int most) {
    this.most = most;
    // Each code takes more than one byte.
    int codes = Math.min(Lzw.CODES, Lzw.FIRST + packed);
    starts = new int[codes];
    lengths = new int[codes];
    unpacked = new byte[Math.min(2 * packed, most)];
  }

  /**
   * @param most limit of the result, bytes
   */
  static byte[] unpack(byte[] packed, int most) throws MalformedMessage {
    LzwUnpacker unpacker = new LzwUnpacker(packed.length, most);
    unpacker.unpack(packed);
    return Arrays.copyOf(unpacker.unpacked, unpacker.length);
  }

  private void unpack(byte[] packed) throws MalformedMessage {
    int next = Lzw.FIRST;
    int width = Lzw.MIN_WIDTH;
    int last = -1;
    int bits = 0;
    int held = 0;
    for (byte octet : packed) {
      bits |= (octet & 0xff) << held;
      held += 8;
      if (held < width) {
        continue;
      }
      int code = bits & (1 << width) - 1;
      bits >>>= width;
      held -= width;
      if (code == Lzw.END) {
        return;
      }
      if (code == Lzw.CLEAR) {
        next = Lzw.FIRST;
        width = Lzw.MIN_WIDTH;
        last = -1;
        continue;
      }
      int start = length;
      if (last >= 0 && next < Lzw.CODES) {
        // The new code stands for the previous sequence and the first byte of the current one.
        starts[next] = last;
        lengths[next] = start - last + 1;
        next++;
      }
      append(code, next);
      last = start;
      if (next >= 1 << width && width < Lzw.MAX_WIDTH) {
        width++;
      }
    }
    throw new MalformedMessage("the compressed message has no end code");
  }

  private void append(int code, int next) throws MalformedMessage {
    if (code >= next) {
      throw new MalformedMessage("the compressed message has an undefined code");
    }
    int start = code < Lzw.CLEAR ? 0 : starts[code];
    int size = code < Lzw.CLEAR ? 1 : lengths[code];
    if (size > most - length) {
      throw new MalformedMessage("the decompressed message has more than " + most + " bytes");
    }
    if (size > unpacked.length - length) {
      unpacked = Arrays.copyOf(unpacked, (int) Math.min(most, 2L * (length + size)));
    }
    if (code < Lzw.CLEAR) {
      unpacked[length++] = (byte) code;
      return;
    }
    // Copies byte by byte, because the last byte may be the first one of this very sequence.
    for (int i = 0; i < size; i++) {
      unpacked[length++] = unpacked[start + i];
    }
  }
}
