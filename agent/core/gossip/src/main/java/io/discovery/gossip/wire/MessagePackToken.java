package io.discovery.gossip.wire;

/**
 * One token of MessagePack: a complete number or flag, or the head of a longer value. It also reads
 * the formats of the new specification. The object is reused for each token, because there are very
 * many.
 */
final class MessagePackToken {
  enum Kind {
    NOTHING,
    FLAG,
    NUMBER,
    REAL,
    /** Text or bytes, which the old specification does not distinguish. */
    RAW,
    LIST,
    MAP,
    /** An extension of an application, which this protocol does not use. */
    EXTENSION
  }

  Kind kind = Kind.NOTHING;

  /** Length of the token, bytes. */
  int length;

  /**
   * The number, which is negative if it needs 64 bits unsigned; the flag; the bits of a double; or
   * the number of bytes, values or pairs that follow.
   */
  long value;

  /**
   * Reads the token at an index.
   *
   * @param end of the received bytes
   * @return false if it is not complete yet
   */
  boolean read(byte[] bytes, int at, int end) throws MalformedMessage {
    if (at >= end) {
      return false;
    }
    int form = bytes[at] & 0xff;
    if (form < 0x80 || form >= 0xe0) {
      return is(Kind.NUMBER, 1, (byte) form);
    }
    if (form < 0x90) {
      return is(Kind.MAP, 1, form & 0x0f);
    }
    if (form < 0xa0) {
      return is(Kind.LIST, 1, form & 0x0f);
    }
    if (form < 0xc0) {
      return is(Kind.RAW, 1, form & 0x1f);
    }
    int width = width(form);
    if (end - at - 1 < width) {
      return false;
    }
    long number = 0;
    for (int i = 1; i <= width; i++) {
      number = (number << 8) | (bytes[at + i] & 0xff);
    }
    return is(kind(form), 1 + width, value(form, width, number));
  }

  /**
   * Returns the length of the token with its text or bytes, but without the values in a list or
   * map.
   */
  long reach() {
    return kind == Kind.RAW || kind == Kind.EXTENSION ? length + value : length;
  }

  /** Returns the number of values in a list or map. */
  long within() {
    return switch (kind) {
      case LIST -> value;
      case MAP -> 2 * value;
      case NOTHING, FLAG, NUMBER, REAL, RAW, EXTENSION -> 0;
    };
  }

  private boolean is(Kind kind, int length, long value) {
    this.kind = kind;
    this.length = length;
    this.value = value;
    return true;
  }

  /** Returns the length of the number after a format byte. */
  private static int width(int form) {
    return switch (form) {
      case 0xc4, 0xc7, 0xcc, 0xd0, 0xd9 -> 1;
      case 0xc5, 0xc8, 0xcd, 0xd1, 0xda, 0xdc, 0xde -> 2;
      case 0xc6, 0xc9, 0xca, 0xce, 0xd2, 0xdb, 0xdd, 0xdf -> 4;
      case 0xcb, 0xcf, 0xd3 -> 8;
      default -> 0;
    };
  }

  private static Kind kind(int form) throws MalformedMessage {
    return switch (form) {
      case 0xc0 -> Kind.NOTHING;
      case 0xc2, 0xc3 -> Kind.FLAG;
      case 0xc4, 0xc5, 0xc6, 0xd9, 0xda, 0xdb -> Kind.RAW;
      case 0xca, 0xcb -> Kind.REAL;
      case 0xcc, 0xcd, 0xce, 0xcf, 0xd0, 0xd1, 0xd2, 0xd3 -> Kind.NUMBER;
      case 0xdc, 0xdd -> Kind.LIST;
      case 0xde, 0xdf -> Kind.MAP;
      case 0xc7, 0xc8, 0xc9, 0xd4, 0xd5, 0xd6, 0xd7, 0xd8 -> Kind.EXTENSION;
      default -> throw new MalformedMessage("it is not MessagePack: no value begins with " + form);
    };
  }

  private static long value(int form, int width, long number) {
    return switch (form) {
      case 0xc3 -> 1;
      // The type of an extension precedes its bytes.
      case 0xc7, 0xc8, 0xc9 -> number + 1;
      case 0xd4, 0xd5, 0xd6, 0xd7, 0xd8 -> 1 + (1L << (form - 0xd4));
      case 0xca -> Double.doubleToRawLongBits(Float.intBitsToFloat((int) number));
      case 0xd0, 0xd1, 0xd2 -> (number << (64 - 8 * width)) >> (64 - 8 * width);
      default -> number;
    };
  }
}
