package io.discovery.backend.access;

import io.discovery.document.JsonStreams;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.io.SerializedString;

/** Encodes events of the audit log as JSON lines. */
final class AuditLines {
  private static final SerializableString TIME = new SerializedString("time");
  private static final SerializableString CLIENT = new SerializedString("client");
  private static final SerializableString VIA = new SerializedString("via");
  private static final SerializableString ACCESSOR = new SerializedString("token_accessor");
  private static final SerializableString ACTION = new SerializedString("action");
  private static final SerializableString OBJECT = new SerializedString("object");
  private static final SerializableString RESULT = new SerializedString("result");
  private static final SerializableString OLD_INDEX = new SerializedString("old_index");
  private static final SerializableString NEW_INDEX = new SerializedString("new_index");

  private AuditLines() {}

  /** Writes one line for each event, and leaves the stream open. */
  static void write(List<AuditEvent> events, OutputStream to) throws IOException {
    try (JsonGenerator out = JsonStreams.generator(to, null)) {
      out.configure(StreamWriteFeature.AUTO_CLOSE_TARGET, false);
      long millis = 0;
      String time = "";
      for (AuditEvent each : events) {
        // The writes of one commit have the same time, which is slow to format.
        if (time.isEmpty() || each.time() != millis) {
          millis = each.time();
          time = Instant.ofEpochMilli(millis).toString();
        }
        write(each, time, out);
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private static void write(AuditEvent event, String time, JsonGenerator out) {
    out.writeStartObject();
    text(out, TIME, time);
    text(out, CLIENT, event.client());
    optional(out, VIA, event.via());
    optional(out, ACCESSOR, event.accessor());
    text(out, ACTION, event.change().action());
    optional(out, OBJECT, event.change().object());
    text(out, RESULT, event.result());
    if (event.newIndex() > 0) {
      out.writeName(OLD_INDEX);
      out.writeNumber(event.change().oldIndex());
      out.writeName(NEW_INDEX);
      out.writeNumber(event.newIndex());
    }
    out.writeEndObject();
    out.writeRaw('\n');
  }

  private static void optional(JsonGenerator out, SerializableString name, String value) {
    if (!value.isEmpty()) {
      text(out, name, value);
    }
  }

  private static void text(JsonGenerator out, SerializableString name, String value) {
    out.writeName(name);
    out.writeString(value);
  }
}
