package io.discovery.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The format of the chunks of a snapshot file; their layout is in the package documentation. */
final class SnapshotFormat {
  static final int CHUNK_HEADER_BYTES = 16;
  static final int CRC_AT = 0;
  static final int LENGTH_AT = 4;
  static final int TYPE_AT = 8;
  static final int SEQUENCE_AT = 12;

  static final int TYPE_DATA = 1;
  static final int TYPE_END = 2;
  static final int TYPE_CONFIGURATION = 3;

  /**
   * Longest content of a chunk, bytes. All data chunks except the last have this length, so that
   * their positions can be computed.
   */
  static final int MAX_CHUNK_BYTES = 64 << 10;

  /** Length of the end chunk, bytes. */
  static final int END_BYTES = CHUNK_HEADER_BYTES + Long.BYTES;

  /**
   * A valid chunk.
   *
   * @param end position after it
   */
  record Chunk(int type, byte[] content, long end) {}

  private final CRC32C crc = new CRC32C();

  /** Encodes a chunk. */
  ByteBuffer chunk(int type, int sequence, byte[] content, int length) {
    ByteBuffer b = ByteBuffer.allocate(CHUNK_HEADER_BYTES + length);
    b.putInt(LENGTH_AT, length).putInt(TYPE_AT, type).putInt(SEQUENCE_AT, sequence);
    b.put(CHUNK_HEADER_BYTES, content, 0, length);
    return b.putInt(CRC_AT, crc(b.array(), content, length));
  }

  /**
   * Reads the chunk at the position.
   *
   * @throws LogCorruption if it is damaged or another chunk
   */
  Chunk read(Disk.Handle file, String name, long position, int sequence) throws IOException {
    byte[] header = ExactReads.exactly(file, position, CHUNK_HEADER_BYTES);
    if (header.length < CHUNK_HEADER_BYTES) {
      throw damage(name, position, "the file ends too early");
    }
    ByteBuffer h = ByteBuffer.wrap(header);
    int length = h.getInt(LENGTH_AT);
    if (length < 0 || length > MAX_CHUNK_BYTES) {
      throw damage(name, position, "the length of a chunk is wrong: " + length + " bytes");
    }
    byte[] content = ExactReads.exactly(file, position + CHUNK_HEADER_BYTES, length);
    if (content.length < length
        || h.getInt(CRC_AT) != crc(header, content, length)
        || h.getInt(SEQUENCE_AT) != sequence) {
      throw damage(name, position, "the checksum of a chunk is wrong");
    }
    return new Chunk(h.getInt(TYPE_AT), content, position + CHUNK_HEADER_BYTES + length);
  }

  static LogCorruption damage(String name, long position, String what) {
    return new LogCorruption(
        name,
        position,
        what,
        "The snapshot was changed or truncated after it had been written.",
        LogCorruption.RESTORE);
  }

  private int crc(byte[] header, byte[] content, int length) {
    crc.reset();
    crc.update(header, LENGTH_AT, CHUNK_HEADER_BYTES - LENGTH_AT);
    crc.update(content, 0, length);
    return (int) crc.getValue();
  }
}
