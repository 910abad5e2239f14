package io.discovery.gossip.wire;

/**
 * Constants of LZW for the packer and the unpacker: 8 bits per literal, the least significant bit
 * first.
 */
final class Lzw {
  /** The code that clears the table. */
  static final int CLEAR = 256;

  static final int END = 257;

  /** The first code for a sequence. */
  static final int FIRST = 258;

  /** Bits of a code while the table is new. */
  static final int MIN_WIDTH = 9;

  /** Bits of a code when the table is full. */
  static final int MAX_WIDTH = 12;

  static final int CODES = 1 << MAX_WIDTH;

  private Lzw() {}
}
