package io.discovery.federation;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The difference of two {@link io.discovery.catalog.StateStream}s, as instructions that build the
 * second from the first. Each begins with an int: after a positive one follow that many new bytes;
 * after a negative one follows the offset from which that many bytes are copied; 0 is the end.
 */
final class RecordDiff {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** The copy that is not written yet, because the next record may extend it. */
  private int copyFrom;

  private int copyLength;

  private RecordDiff() {}

  static byte[] between(byte[] old, byte[] next) {
    Map<ByteBuffer, Integer> offsets = new HashMap<>();
    for (ByteBuffer record : records(old)) {
      offsets.putIfAbsent(record, record.position());
    }
    RecordDiff diff = new RecordDiff();
    for (ByteBuffer record : records(next)) {
      Integer offset = offsets.get(record);
      if (offset == null) {
        diff.insert(next, record.position(), record.remaining());
      } else {
        diff.copy(offset, record.remaining());
      }
    }
    diff.insert(next, 0, 0);
    return diff.out.toByteArray();
  }

  private static List<ByteBuffer> records(byte[] stream) {
    List<ByteBuffer> records = new ArrayList<>();
    ByteBuffer lengths = ByteBuffer.wrap(stream);
    for (int at = 0; at < stream.length; at = records.getLast().limit()) {
      records.add(ByteBuffer.wrap(stream, at, Integer.BYTES + lengths.getInt(at)));
    }
    return records;
  }

  private void copy(int from, int length) {
    if (from != copyFrom + copyLength) {
      flush();
      copyFrom = from;
    }
    copyLength += length;
  }

  private void insert(byte[] bytes, int from, int length) {
    flush();
    write(length);
    out.write(bytes, from, length);
  }

  private void flush() {
    if (copyLength > 0) {
      write(-copyLength);
      write(copyFrom);
      copyLength = 0;
    }
  }

  private void write(int number) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  /**
   * Reads one difference and applies it.
   *
   * @throws IllegalArgumentException if it does not fit, or the result has more than {@code
   *     maxBytes}
   */
  static byte[] apply(byte[] old, ByteBuffer diff, int maxBytes) {
    ByteArrayOutputStream next = new ByteArrayOutputStream(old.length + diff.remaining());
    try {
      for (int length = diff.getInt(); length != 0; length = diff.getInt()) {
        if (Math.abs((long) length) > maxBytes - next.size()) {
          throw new IllegalArgumentException("the result of applying a diff is too large");
        }
        if (length < 0) {
          next.write(old, diff.getInt(), -length);
        } else {
          byte[] added = new byte[length];
          diff.get(added);
          next.writeBytes(added);
        }
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("a diff does not match the cached content", e);
    }
    return next.toByteArray();
  }
}
