package io.discovery.simulator.disk;

import io.discovery.world.RandomSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of a file: as processes read it, and as it is after a power loss. */
final class FileContent {
  /** The unit that a disk writes atomically, bytes. */
  static final int SECTOR = 512;

  /** Changes every byte. */
  private static final byte OVERWRITE_MASK = 0x55;

  /** A change that is not durable: bytes at an offset, or a new length. */
  private record Change(long at, byte @Nullable [] bytes) {}

  private final List<Change> pending = new ArrayList<>();
  final Extent seen = new Extent();
  private final Extent durable = new Extent();

  /** The flipped bit, and which contents still have it. */
  private long flipped;

  private boolean flippedInSeen;
  private boolean flippedInDurable;

  void write(byte[] bytes, long at) {
    pending.add(new Change(at, bytes));
    seen.put(at, bytes, 0, bytes.length);
    flippedInSeen &= isOutside(at, bytes.length);
  }

  void truncate(long size) {
    pending.add(new Change(size, null));
    seen.resize((int) size);
    flippedInSeen &= flippedAt() < size;
  }

  private int flippedAt() {
    return (int) (flipped / Byte.SIZE);
  }

  private boolean isOutside(long at, int length) {
    return flippedAt() < at || flippedAt() >= at + length;
  }

  void sync() {
    for (Change change : pending) {
      byte[] bytes = change.bytes();
      if (bytes == null) {
        cutDurable(change.at());
      } else {
        putDurable(change.at(), bytes, 0, bytes.length);
      }
    }
    pending.clear();
  }

  private void cutDurable(long size) {
    durable.resize((int) size);
    flippedInDurable &= flippedAt() < size;
  }

  private void putDurable(long at, byte[] bytes, int offset, int length) {
    durable.put(at, bytes, offset, length);
    flippedInDurable &= isOutside(at, length);
  }

  /**
   * After a failed sync, the kernel considers the pages clean: they can be read until the power is
   * lost, but are never written.
   */
  void dropPending() {
    pending.clear();
  }

  /** The end of the data, before the zeros of preallocated space. */
  int dataEnd() {
    int dataEnd = seen.size();
    while (dataEnd > 0 && seen.at(dataEnd - 1) == 0) {
      dataEnd--;
    }
    return dataEnd;
  }

  /** Replaces a range by other bytes, durably. */
  void overwrite(int from, int to) {
    for (int i = from; i < to; i++) {
      seen.flipBits(i, OVERWRITE_MASK);
    }
    put(seen.copy());
  }

  /** Replaces the content, durably. */
  void put(byte[] bytes) {
    seen.resize(0);
    seen.put(0, bytes, 0, bytes.length);
    durable.copyFrom(seen);
    pending.clear();
    flippedInSeen = false;
    flippedInDurable = false;
  }

  /** Flips one bit, durably. */
  void flip(long bit) {
    flipped = bit;
    flippedInSeen = true;
    flippedInDurable = flippedAt() < durable.size();
    flipBits();
  }

  /** Flips the bit back, unless it was truncated or overwritten since. */
  void unflip() {
    flipBits();
    flippedInSeen = false;
    flippedInDurable = false;
  }

  private void flipBits() {
    byte mask = (byte) (1 << (flipped % Byte.SIZE));
    if (flippedInSeen) {
      seen.flipBits(flippedAt(), mask);
    }
    if (flippedInDurable) {
      durable.flipBits(flippedAt(), mask);
    }
  }

  /** Keeps a random part of the sectors that were not synced. Returns whether a write was torn. */
  boolean losePower(RandomSource random) {
    boolean torn = false;
    for (Change change : pending) {
      torn |= keepPart(change, random);
    }
    pending.clear();
    seen.copyFrom(durable);
    flippedInSeen = flippedInDurable;
    return torn;
  }

  private boolean keepPart(Change change, RandomSource random) {
    byte[] bytes = change.bytes();
    if (bytes == null) {
      if (random.nextBoolean()) {
        cutDurable(change.at());
      }
      return false;
    }
    // All, some or none of the sectors.
    int choice = random.below(3);
    int kept = 0;
    int sectors = 0;
    long at = change.at();
    while (at < change.at() + bytes.length) {
      long next = Math.min((at / SECTOR + 1) * SECTOR, change.at() + bytes.length);
      if (choice == 0 || (choice == 1 && random.nextBoolean())) {
        putDurable(at, bytes, (int) (at - change.at()), (int) (next - at));
        kept++;
      }
      sectors++;
      at = next;
    }
    return kept > 0 && kept < sectors;
  }
}
