package io.discovery.timeline.core;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an event as a fixed sequence of the numbers and strings of Protocol Buffers. A later
 * version may append components, which this one ignores.
 */
public final class EventCodec {
  /** Bytes that most events fit into. */
  private static final int USUAL_BYTES = 128;

  private static final List<EventKind> KINDS = List.of(EventKind.values());
  private static final List<Event.Cause> CAUSES = List.of(Event.Cause.values());

  private EventCodec() {}

  @SuppressWarnings("EnumOrdinal") // both enums say that their order is stored
  public static byte[] encode(Event event) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BYTES);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, USUAL_BYTES);
    try {
      out.writeUInt32NoTag(event.kind().ordinal());
      out.writeUInt64NoTag(event.index());
      out.writeUInt32NoTag(event.ordinal());
      out.writeUInt64NoTag(event.millis());
      out.writeStringNoTag(event.node());
      write(event.services(), out);
      out.writeStringNoTag(event.subject());
      out.writeUInt32NoTag(event.cause().ordinal());
      out.writeStringNoTag(event.check());
      out.writeStringNoTag(event.text());
      out.writeStringNoTag(event.actor());
      out.writeStringNoTag(event.token());
      out.writeStringNoTag(event.version());
      write(event.details(), out);
      out.writeUInt64NoTag(event.durationMillis());
      write(event.before(), out);
      write(event.after(), out);
      out.writeUInt32NoTag(event.count());
      out.writeSInt64NoTag(event.millis() - event.firstMillis());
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

  private static void write(Event.@Nullable Counts counts, CodedOutputStream out)
      throws IOException {
    out.writeBoolNoTag(counts != null);
    if (counts != null) {
      out.writeUInt32NoTag(counts.healthy());
      out.writeUInt32NoTag(counts.answered());
      out.writeUInt32NoTag(counts.total());
    }
  }

  /**
   * Decodes one event; null if only a later version knows its kind.
   *
   * @throws IOException if the bytes are no event
   */
  public static @Nullable Event decode(byte[] bytes, int offset, int length) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(bytes, offset, length);
    int kind = in.readUInt32();
    if (kind < 0 || kind >= KINDS.size()) {
      return null;
    }
    long index = in.readUInt64();
    int ordinal = in.readUInt32();
    long millis = in.readUInt64();
    return Event.of(KINDS.get(kind))
        .at(index, ordinal, millis)
        .node(in.readString())
        .services(texts(in))
        .subject(in.readString())
        .cause(cause(in.readUInt32()))
        .check(in.readString())
        .text(in.readString())
        .actor(in.readString())
        .token(in.readString())
        .version(in.readString())
        .details(texts(in))
        .durationMillis(in.readUInt64())
        .counts(counts(in), counts(in))
        .repeated(in.readUInt32(), millis - in.readSInt64())
        .build();
  }

  private static Event.Cause cause(int number) {
    return number >= 0 && number < CAUSES.size() ? CAUSES.get(number) : Event.Cause.NONE;
  }

  private static List<String> texts(CodedInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readUInt32(); left > 0; left--) {
      texts.add(in.readString());
    }
    return texts;
  }

  private static Event.@Nullable Counts counts(CodedInputStream in) throws IOException {
    return in.readBool()
        ? new Event.Counts(in.readUInt32(), in.readUInt32(), in.readUInt32())
        : null;
  }
}
