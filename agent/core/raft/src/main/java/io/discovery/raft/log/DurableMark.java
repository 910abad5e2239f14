package io.discovery.raft.log;

import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Stores next to the log up to which index it is durable, so that a log that ends too early is
 * detected. Written after each sync of the log but not synced itself: after a crash of the machine
 * it may be behind, never ahead. Two slots are written in turns, so that a torn write leaves the
 * other one intact. It also contains the boot of the machine: during the same boot no write has
 * been lost.
 */
final class DurableMark {
  private static final int CONTENT_BYTES = 4 * Long.BYTES;
  private static final int SLOT_BYTES = CONTENT_BYTES + Integer.BYTES;

  /** A sector each. */
  private static final int[] SLOT_AT = {512, 1024};

  private static final int FILE_BYTES = 1536;

  private final Disk.Handle file;
  private final ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
  private final CRC32C crc = new CRC32C();
  private final UUID boot;
  private long count;
  private long index;
  private boolean ofThisBoot;

  private DurableMark(Disk disk, Disk.Handle file) throws IOException {
    this.file = file;
    boot = disk.boot();
  }

  static DurableMark create(Disk disk, UUID cluster) throws IOException {
    ByteBuffer b = ByteBuffer.allocate(FILE_BYTES);
    new FileHeader(FileHeader.MARK, cluster, 0, 0).write(b);
    return new DurableMark(disk, AtomicFile.create(disk, FileNames.MARK, b.clear()));
  }

  static DurableMark open(Disk disk, UUID cluster) throws IOException {
    Disk.Handle file = disk.open(FileNames.MARK);
    FileHeader.read(file, FileNames.MARK, FileHeader.MARK, cluster);
    if (file.size() != FILE_BYTES) {
      throw new LogCorruption(
          FileNames.MARK,
          file.size(),
          "the file has " + file.size() + " bytes, not " + FILE_BYTES,
          "The file was truncated or extended after it had been written.",
          LogCorruption.RESTORE);
    }
    DurableMark mark = new DurableMark(disk, file);
    mark.read(SLOT_AT[0]);
    mark.read(SLOT_AT[1]);
    return mark;
  }

  private void read(int at) throws IOException {
    ByteBuffer b = ByteBuffer.wrap(ExactReads.exactly(file, at, SLOT_BYTES));
    if (b.remaining() == SLOT_BYTES) {
      long number = b.getLong();
      long value = b.getLong();
      UUID writtenIn = new UUID(b.getLong(), b.getLong());
      if (number > count && b.getInt() == crc(b)) {
        count = number;
        index = value;
        ofThisBoot = writtenIn.equals(boot);
      }
    }
  }

  /** Last index known to be durable; 0 when nothing is known. */
  long index() {
    return index;
  }

  /**
   * Whether the machine has not restarted since the mark was written. Then an incomplete record was
   * being written when a process ended, and never was durable.
   */
  boolean isOfThisBoot() {
    return ofThisBoot;
  }

  void write(long durable) throws IOException {
    count++;
    index = durable;
    slot.clear();
    slot.putLong(count).putLong(durable);
    slot.putLong(boot.getMostSignificantBits()).putLong(boot.getLeastSignificantBits());
    slot.putInt(crc(slot)).flip();
    try {
      file.write(slot, SLOT_AT[(int) (count % SLOT_AT.length)]);
    } catch (StorageFull e) {
      // The file has its full size already, so this happens only on copy-on-write file systems. The
      // mark may be behind.
      count--;
    }
  }

  /**
   * Lowers the mark, before a suffix is replaced. It is durable in both slots when this returns,
   * because the next start may read either, and neither may exceed the log.
   *
   * @throws StorageFull if it could not be written; the log must not be changed then
   */
  void lower(long durable) throws IOException {
    for (int i = 0; i < SLOT_AT.length; i++) {
      long before = count;
      write(durable);
      if (count == before) {
        throw new StorageFull(
            "the disk is too full to write raft/" + FileNames.MARK + "; free some space");
      }
      sync();
    }
  }

  void sync() throws IOException {
    file.sync();
  }

  void close() throws IOException {
    file.close();
  }

  private int crc(ByteBuffer of) {
    crc.reset();
    crc.update(of.array(), of.arrayOffset(), CONTENT_BYTES);
    return (int) crc.getValue();
  }
}
