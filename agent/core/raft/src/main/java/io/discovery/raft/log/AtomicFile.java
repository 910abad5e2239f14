package io.discovery.raft.log;

import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Files that are replaced atomically: a synced copy is renamed over the file, and the directory is
 * synced. After a crash either the old or the new file exists.
 */
final class AtomicFile {
  /** Length and checksum of the content. */
  private static final int FRAME_BYTES = 2 * Integer.BYTES;

  /** Longest file, bytes; a bootstrap state with long addresses comes close to it. */
  static final int MAX_BYTES = 4096;

  static final String UNFINISHED = ".tmp";

  private AtomicFile() {}

  static void replace(Disk disk, String name, FileHeader header, byte[] content)
      throws IOException {
    ByteBuffer b = ByteBuffer.allocate(FileHeader.BYTES + FRAME_BYTES + content.length);
    header.write(b);
    b.putInt(content.length).putInt(crc(content)).put(content).flip();
    create(disk, name, b).close();
  }

  /** Creates a file with this content atomically, and leaves it open. */
  static Disk.Handle create(Disk disk, String name, ByteBuffer content) throws IOException {
    Disk.Handle file = prepare(disk, name, content);
    try {
      disk.rename(name + UNFINISHED, name);
    } catch (StorageFull e) {
      file.close();
      disk.delete(name + UNFINISHED);
      throw e;
    } catch (IOException e) {
      file.close();
      throw e;
    }
    disk.syncNames();
    return file;
  }

  /**
   * Creates a temporary file with this content, durable except for its name, and leaves it open.
   */
  static Disk.Handle prepare(Disk disk, String name, ByteBuffer content) throws IOException {
    String unfinished = name + UNFINISHED;
    Disk.Handle file = disk.create(unfinished);
    try {
      file.write(content, 0);
      file.sync();
      return file;
    } catch (StorageFull e) {
      file.close();
      disk.delete(unfinished);
      throw e;
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /** Reads the content of this length after the header. */
  static ByteBuffer content(Disk.Handle file, String name, int length) throws IOException {
    return content(name, ByteBuffer.wrap(ExactReads.exactly(file, 0, MAX_BYTES)), length);
  }

  /** Reads the content of any length after the header. */
  static byte[] content(Disk.Handle file, String name) throws IOException {
    ByteBuffer b = ByteBuffer.wrap(ExactReads.exactly(file, 0, MAX_BYTES));
    return content(name, b, b.remaining() - FileHeader.BYTES - FRAME_BYTES).array();
  }

  private static ByteBuffer content(String name, ByteBuffer b, int length) throws LogCorruption {
    int expected = FileHeader.BYTES + FRAME_BYTES + length;
    if (length < 0 || b.remaining() != expected || b.getInt(FileHeader.BYTES) != length) {
      throw new LogCorruption(
          name,
          FileHeader.BYTES,
          "the file has " + b.remaining() + " bytes, not " + expected,
          "The file was truncated or extended after it had been written.",
          LogCorruption.RESTORE);
    }
    byte[] content = new byte[length];
    b.get(FileHeader.BYTES + FRAME_BYTES, content);
    if (b.getInt(FileHeader.BYTES + Integer.BYTES) != crc(content)) {
      throw new LogCorruption(
          name,
          FileHeader.BYTES + FRAME_BYTES,
          "the checksum is wrong",
          "The file was changed after it had been written.",
          LogCorruption.RESTORE);
    }
    return ByteBuffer.wrap(content);
  }

  private static int crc(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content, 0, content.length);
    return (int) crc.getValue();
  }
}
