package io.discovery.simulator.disk;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** An array of bytes that grows with spare capacity, because files grow in small steps. */
final class Extent {
  /** Contains zeros from {@link #size} on. */
  private byte[] data = {};

  private int size;

  int size() {
    return size;
  }

  byte[] copy() {
    return Arrays.copyOf(data, size);
  }

  byte at(int position) {
    return data[position];
  }

  /** Flips the bits of the mask. */
  void flipBits(int position, byte mask) {
    data[position] ^= mask;
  }

  /** Returns the number of bytes that were read, or -1 at the end. */
  int read(ByteBuffer into, long position) {
    if (position >= size) {
      return -1;
    }
    int n = (int) Math.min(into.remaining(), size - position);
    into.put(data, (int) position, n);
    return n;
  }

  void put(long at, byte[] from, int offset, int length) {
    int dataEnd = (int) at + length;
    if (dataEnd > size) {
      resize(dataEnd);
    }
    System.arraycopy(from, offset, data, (int) at, length);
  }

  /** Truncates the content or appends zeros. */
  void resize(int another) {
    if (another > data.length) {
      data = Arrays.copyOf(data, Math.max(another, 2 * data.length));
    } else if (another < size) {
      Arrays.fill(data, another, size, (byte) 0);
    }
    size = another;
  }

  /** Copies the content of another one. */
  void copyFrom(Extent other) {
    data = other.copy();
    size = other.size;
  }
}
