package io.discovery.gossip.wire;

/** Compresses messages. A compressed message is a record with its own type. */
final class Compression {
  /** Number of LZW, the only defined algorithm. */
  private static final int LZW = 0;

  /**
   * Limit of the compression ratio for data beyond {@link #FREE_BYTES}. Real messages stay below
   * it: ten thousand equal events of one letter reach 132. Without the limit a few bytes could
   * decompress to 20 MiB.
   */
  private static final int MAX_RATIO = 400;

  private static final int FREE_BYTES = 64 << 10;

  private Compression() {}

  /** Returns the compressed message, or the plain one if that is shorter. */
  static byte[] pack(byte[] plain) {
    byte[] packed = LzwPacker.pack(plain);
    if (packed == null) {
      return plain;
    }
    byte[] message =
        MessagePackWriter.write(to -> {
          to.octet(MessageType.COMPRESSED).map(2);
          to.text("Algo").number(LZW);
          to.text("Buf").raw(packed);
        });
    return message.length < plain.length ? message : plain;
  }

  /**
   * Decompresses a message.
   *
   * @param at index after the type
   * @param most limit of the result, bytes
   */
  static byte[] unpack(byte[] bytes, int at, int end, int most) throws MalformedMessage {
    Fields fields = new Fields(bytes, at, end);
    long algorithm = fields.get("Algo").number(ValueLimits.UNSIGNED_32);
    if (algorithm != LZW) {
      throw new MalformedMessage("the compression algorithm " + algorithm + " is unknown");
    }
    byte[] packed = fields.get("Buf").raw(most);
    long limit = FREE_BYTES + (long) MAX_RATIO * packed.length;
    return LzwUnpacker.unpack(packed, (int) Math.min(most, limit));
  }
}
