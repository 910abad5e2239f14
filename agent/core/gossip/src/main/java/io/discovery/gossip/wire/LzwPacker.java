package io.discovery.gossip.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Compresses with LZW, so that the readers of memberlist can decompress it. */
final class LzwPacker {
  /** The table is cleared before the last code is used, as Go's writer does. */
  private static final int FULL = Lzw.CODES - 1;

  /** Spreads adjacent keys over the table: 2^32 divided by the golden ratio. */
  private static final int SPREAD = 0x9e3779b1;

  /** Maps a code and the byte after it to the code of both together; 0 is empty. */
  private final int[] table;

  private final byte[] packed;
  private int length;
  private int bits;
  private int held;
  private int next = Lzw.FIRST;
  private int width = Lzw.MIN_WIDTH;

  private LzwPacker(int size) {
    packed = new byte[size];
    // At least half of the table stays empty, so that lookups are short.
    table = new int[4 * Integer.highestOneBit(Math.clamp(size, 1, Lzw.CODES))];
  }

  /** Returns the compressed bytes, or null if they are not shorter. */
  static byte @Nullable [] pack(byte[] plain) {
    LzwPacker packer = new LzwPacker(plain.length);
    packer.compress(plain);
    return packer.length < plain.length ? Arrays.copyOf(packer.packed, packer.length) : null;
  }

  private void compress(byte[] plain) {
    write(Lzw.CLEAR);
    if (plain.length > 0) {
      int code = plain[0] & 0xff;
      for (int i = 1; i < plain.length; i++) {
        int octet = plain[i] & 0xff;
        int key = code << 8 | octet;
        int place = place(key);
        if (table[place] != 0) {
          code = table[place] & Lzw.CODES - 1;
        } else {
          table[place] = key << Lzw.MAX_WIDTH | next;
          writeAndExtend(code);
          code = octet;
        }
      }
      writeAndExtend(code);
    }
    write(Lzw.END);
    if (held > 0) {
      write((byte) bits);
    }
  }

  /** Returns the index of a key, or the index at which to insert it. */
  private int place(int key) {
    int place = (key * SPREAD) >>> (Integer.numberOfLeadingZeros(table.length) + 1);
    while (table[place] != 0 && table[place] >>> Lzw.MAX_WIDTH != key) {
      place = place + 1 & table.length - 1;
    }
    return place;
  }

  /**
   * The reader adds one code to its table for each code that it reads, whether that is used or not.
   */
  private void writeAndExtend(int code) {
    write(code);
    if (next == 1 << width) {
      width++;
    }
    if (next == FULL) {
      write(Lzw.CLEAR);
      Arrays.fill(table, 0);
      next = Lzw.FIRST;
      width = Lzw.MIN_WIDTH;
    } else {
      next++;
    }
  }

  private void write(int code) {
    bits |= code << held;
    held += width;
    while (held >= 8) {
      write((byte) bits);
      bits >>>= 8;
      held -= 8;
    }
  }

  private void write(byte octet) {
    if (length < packed.length) {
      packed[length] = octet;
    }
    length++;
  }
}
