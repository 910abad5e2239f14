package io.discovery.dns.wire;

import java.util.Arrays;

/**
 * Encodes records for messages with one question. Names may be compressed to pointers to the
 * question's name, which follows the header in every message (RFC 1035 §4.1.4).
 */
public final class WireWriter {
  /** The position of the question's name in a message. */
  public static final int QUESTION_AT = 12;

  /** The two upper bits of a pointer. */
  public static final int POINTER = 0xC000;

  /** A pointer has 14 bits, so it cannot refer to a later position. */
  public static final int FARTHEST_POINTED = 0x3FFF;

  private static final int CLASS_IN = 1;

  private final WireName question;
  private byte[] bytes = new byte[256];
  private int size;

  public WireWriter(WireName question) {
    this.question = question;
  }

  public int size() {
    return size;
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  public void u8(int value) {
    ensureCapacity(Byte.BYTES);
    bytes[size++] = (byte) value;
  }

  public void u16(int value) {
    u8(value >>> 8);
    u8(value);
  }

  public void u32(int value) {
    u16(value >>> 16);
    u16(value);
  }

  public void bytes(byte[] from) {
    bytes(from, 0, from.length);
  }

  public void bytes(byte[] from, int at, int length) {
    ensureCapacity(length);
    System.arraycopy(from, at, bytes, size, length);
    size += length;
  }

  public void name(WireName name) {
    bytes(name.bytes());
  }

  /** Writes a name; the end that it shares with the question's name is replaced by a pointer. */
  public void compressibleName(WireName name) {
    byte[] wire = name.bytes();
    for (int label = 0; wire[label] != 0; label += wire[label] + 1) {
      int shared = question.endsWith(name, label);
      if (shared >= 0) {
        bytes(wire, 0, label);
        u16(POINTER | (QUESTION_AT + shared));
        return;
      }
    }
    name(name);
  }

  /** Writes a record without its owner: type, class, time to live, length and data. */
  public void body(ResourceRecord record) {
    u16(record.data().type());
    u16(CLASS_IN);
    u32(record.ttlSeconds());
    int lengthAt = size;
    u16(0);
    record.data().writeTo(this);
    int length = size - lengthAt - Short.BYTES;
    bytes[lengthAt] = (byte) (length >>> 8);
    bytes[lengthAt + 1] = (byte) length;
  }

  private void ensureCapacity(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
    }
  }
}
