package io.discovery.api.json;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a value as {@link Json} does, in pieces, so that a long text is never in memory at once. A
 * piece ends after an element of a list or a member of an object. Used by one thread.
 */
public final class JsonPieces {
  private final JsonGenerator out;
  private final boolean pretty;

  /** The rest of each list and object that has begun, the innermost first. */
  private final Deque<Iterator<?>> open = new ArrayDeque<>(2);

  private final CurrentPiece piece = new CurrentPiece();

  /**
   * @param value must not change until the last piece is taken
   * @param pretty whether to indent, and to end the last line
   */
  public JsonPieces(@Nullable Object value, boolean pretty) {
    this.pretty = pretty;
    out = Json.generator(piece, pretty);
    begin(value instanceof Record record && !(value instanceof Json.Raw) ? members(record) : value);
  }

  /** Whether the last piece was taken. */
  public boolean isComplete() {
    return out.isClosed();
  }

  /** Returns the next piece. Unless it is the last one, it has at least that many bytes. */
  public byte[] next(int bytes) {
    while (!open.isEmpty() && piece.size < bytes) {
      advance(open.getFirst());
    }
    if (open.isEmpty()) {
      out.close();
      if (pretty) {
        piece.write('\n');
      }
    }
    return piece.take();
  }

  private void advance(Iterator<?> rest) {
    boolean inList = out.streamWriteContext().inArray();
    if (!rest.hasNext()) {
      open.removeFirst();
      if (inList) {
        out.writeEndArray();
      } else {
        out.writeEndObject();
      }
    } else if (inList) {
      Json.write(rest.next(), out);
    } else {
      Map.Entry<?, ?> member = (Map.Entry<?, ?>) rest.next();
      out.writeName((String) member.getKey());
      begin(member.getValue());
    }
  }

  private void begin(@Nullable Object value) {
    switch (value) {
      case Collection<?> items -> beginList(items.iterator());
      case Stream<?> items -> beginList(items.iterator());
      case Map<?, ?> members -> {
        out.writeStartObject();
        open.addFirst(members.entrySet().iterator());
      }
      case null, default -> Json.write(value, out);
    }
  }

  private void beginList(Iterator<?> items) {
    out.writeStartArray();
    open.addFirst(items);
  }

  private static Map<String, @Nullable Object> members(Record record) {
    return Json.nullIfEmpty(record, "");
  }

  /** Keeps the generator's buffers apart: an array that grows would allocate twice as much. */
  private static final class CurrentPiece extends OutputStream {
    private final List<byte[]> parts = new ArrayList<>(1);
    private int size;

    @Override
    public void write(int one) {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      parts.add(Arrays.copyOfRange(bytes, from, from + length));
      size += length;
    }

    byte[] take() {
      byte[] taken = parts.size() == 1 ? parts.getFirst() : joined();
      parts.clear();
      size = 0;
      return taken;
    }

    private byte[] joined() {
      ByteBuffer all = ByteBuffer.allocate(size);
      for (byte[] each : parts) {
        all.put(each);
      }
      return all.array();
    }
  }
}
