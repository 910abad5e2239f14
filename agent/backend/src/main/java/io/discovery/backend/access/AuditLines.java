package io.discovery.backend.access;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;

/** Encodes events of the audit log as JSON lines. */
final class AuditLines {
  private static final JsonFactory JSON = new JsonFactory();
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
    try (JsonGenerator out = JSON.createGenerator(to)) {
      out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET).setRootValueSeparator(null);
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
    }
  }

  private static void write(AuditEvent event, String time, JsonGenerator out) throws IOException {
    out.writeStartObject();
    text(out, TIME, time);
    text(out, CLIENT, event.client());
    optional(out, VIA, event.via());
    optional(out, ACCESSOR, event.accessor());
    text(out, ACTION, event.change().action());
    optional(out, OBJECT, event.change().object());
    text(out, RESULT, event.result());
    if (event.newIndex() > 0) {
      out.writeFieldName(OLD_INDEX);
      out.writeNumber(event.change().oldIndex());
      out.writeFieldName(NEW_INDEX);
      out.writeNumber(event.newIndex());
    }
    out.writeEndObject();
    out.writeRaw('\n');
  }

  private static void optional(JsonGenerator out, SerializableString name, String value)
      throws IOException {
    if (!value.isEmpty()) {
      text(out, name, value);
    }
  }

  private static void text(JsonGenerator out, SerializableString name, String value)
      throws IOException {
    out.writeFieldName(name);
    out.writeString(value);
  }
}
