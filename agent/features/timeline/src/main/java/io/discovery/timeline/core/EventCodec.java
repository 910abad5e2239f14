package io.discovery.timeline.core;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an event as a fixed sequence of the numbers and strings of Protocol Buffers. What a scan
 * needs of most events comes first. A later version may append components, which {@link
 * EventDecoder} ignores.
 */
public final class EventCodec {
  /** Bytes that most events fit into. */
  private static final int USUAL_BYTES = 128;

  private EventCodec() {}

  @SuppressWarnings("EnumOrdinal") // both enums say that their order is stored
  public static byte[] encode(Event event) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BYTES);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, USUAL_BYTES);
    try {
      out.writeUInt32NoTag(event.kind().ordinal());
      write(event.services(), out);
      out.writeUInt64NoTag(event.millis());
      out.writeUInt32NoTag(event.count());
      write(event.before(), out);
      write(event.after(), out);
      out.writeUInt64NoTag(event.index());
      out.writeUInt32NoTag(event.ordinal());
      out.writeUInt32NoTag(event.cause().ordinal());
      out.writeUInt64NoTag(event.durationMillis());
      out.writeUInt64NoTag(event.millis() - event.firstMillis());
      out.writeStringNoTag(event.node());
      out.writeStringNoTag(event.subject());
      out.writeStringNoTag(event.check());
      out.writeStringNoTag(event.text());
      out.writeStringNoTag(event.actor());
      out.writeStringNoTag(event.token());
      out.writeStringNoTag(event.version());
      write(event.details(), out);
      out.flush();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return bytes.toByteArray();
  }

  private static void write(List<String> texts, CodedOutputStream out) throws IOException {
    out.writeUInt32NoTag(texts.size());
    for (String each : texts) {
      out.writeStringNoTag(each);
    }
  }

  /** Always three numbers, of which the first is 0 without counts. */
  private static void write(Event.@Nullable Counts counts, CodedOutputStream out)
      throws IOException {
    out.writeUInt32NoTag(counts == null ? 0 : counts.healthy() + 1);
    out.writeUInt32NoTag(counts == null ? 0 : counts.answered());
    out.writeUInt32NoTag(counts == null ? 0 : counts.total());
  }
}
