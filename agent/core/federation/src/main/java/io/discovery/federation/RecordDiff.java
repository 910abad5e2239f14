package io.discovery.federation;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The difference of two {@link io.discovery.catalog.codec.StateStream}s or JSON texts, as
 * instructions that build the second from the first. Each begins with an int: after a positive one
 * follow that many new bytes; after a negative one follows the offset from which that many bytes
 * are copied; 0 is the end.
 */
public final class RecordDiff {
  /** Bounds the number of records, bytes. */
  private static final int MIN_JSON_RECORD = 40;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  /** The copy that is not written yet, because the next record may extend it. */
  private int copyFrom;

  private int copyLength;

  private RecordDiff() {}

  static byte[] between(byte[] old, byte[] next) {
    return between(old, next, RecordDiff::records);
  }

  private static byte[] between(byte[] old, byte[] next, Function<byte[], List<ByteBuffer>> split) {
    Map<ByteBuffer, Integer> offsets = new HashMap<>();
    for (ByteBuffer record : split.apply(old)) {
      offsets.putIfAbsent(record, record.position());
    }
    RecordDiff diff = new RecordDiff();
    for (ByteBuffer record : split.apply(next)) {
      // A record that occurs often must not interrupt a copy.
      int end = diff.copyFrom + diff.copyLength;
      if (ByteBuffer.wrap(old, end, Math.min(record.remaining(), old.length - end))
          .equals(record)) {
        diff.copy(end, record.remaining());
        continue;
      }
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

  /** Works for any bytes, and is short for JSON in which few objects differ. */
  public static byte[] betweenJson(byte[] old, byte[] next) {
    return between(old, next, RecordDiff::objects);
  }

  private static List<ByteBuffer> objects(byte[] json) {
    List<ByteBuffer> records = new ArrayList<>();
    int from = 0;
    int brace = 0;
    for (int at = 1; at <= json.length; at++) {
      boolean closes = json[at - 1] == '}';
      // Counted from the last brace, so that both texts are split alike after a change.
      if ((closes && at - brace >= MIN_JSON_RECORD) || at == json.length) {
        records.add(ByteBuffer.wrap(json, from, at - from));
        from = at;
      }
      brace = closes ? at : brace;
    }
    return records;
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
  public static byte[] apply(byte[] old, ByteBuffer diff, int maxBytes) {
    ByteArrayOutputStream next = new ByteArrayOutputStream(old.length + diff.remaining());
    try {
      for (int length = diff.getInt(); length != 0; length = diff.getInt()) {
        if (Math.abs((long) length) > maxBytes - next.size()) {
          throw new IllegalArgumentException(
              "an incremental update from a server makes the cached data too large");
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
      throw new IllegalArgumentException(
          "an incremental update from a server does not match the cached data", e);
    }
    return next.toByteArray();
  }
}
