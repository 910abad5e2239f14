package io.discovery.agent.access;

import com.fasterxml.jackson.core.JsonGenerator;
import io.discovery.access.AuditedChange;
import java.io.IOException;
import java.time.Instant;

/**
 * One line of the audit log. It must contain no secret and no stored value.
 *
 * @param time ms since the epoch
 * @param via the client agent that forwarded the request, or empty
 * @param accessor accessor id of the token, or empty
 * @param result such as {@code done} or {@code denied}
 * @param newIndex index of the log entry that made the change, or 0
 */
public record AuditEvent(
    long time,
    String client,
    String via,
    String accessor,
    AuditedChange change,
    String result,
    long newIndex) {
  void write(JsonGenerator out) throws IOException {
    out.writeStartObject();
    out.writeStringField("time", Instant.ofEpochMilli(time).toString());
    out.writeStringField("client", client);
    optional(out, "via", via);
    optional(out, "token_accessor", accessor);
    out.writeStringField("action", change.action());
    optional(out, "object", change.object());
    out.writeStringField("result", result);
    if (newIndex > 0) {
      out.writeNumberField("old_index", change.oldIndex());
      out.writeNumberField("new_index", newIndex);
    }
    out.writeEndObject();
    out.writeRaw('\n');
  }

  private static void optional(JsonGenerator out, String name, String value) throws IOException {
    if (!value.isEmpty()) {
      out.writeStringField(name, value);
    }
  }

  /** Length of its texts. */
  int characters() {
    return client.length() + via.length() + change.action().length() + change.object().length();
  }
}
