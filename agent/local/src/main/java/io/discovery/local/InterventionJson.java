package io.discovery.local;

import io.discovery.document.Fields;
import io.discovery.localstate.intervention.Intervention;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/** The stored form of an operator's intervention: JSON with readable times. Pure. */
final class InterventionJson {
  private static final int MAX_WEIGHT = 65_535;

  private InterventionJson() {}

  static byte[] write(Intervention one) {
    return DefinitionWriter.line("intervention", json -> write(json, one));
  }

  private static void write(JsonGenerator json, Intervention one) {
    json.writeStringProperty("kind", word(one.key().kind()));
    json.writeStringProperty("service_id", one.key().serviceId());
    json.writeNumberProperty("weight", one.weight());
    json.writeStringProperty("reason", one.reason());
    json.writeStringProperty("author", one.author());
    json.writeStringProperty("since", Instant.ofEpochMilli(one.since()).toString());
    if (one.until() != Intervention.NO_EXPIRY) {
      json.writeStringProperty("until", Instant.ofEpochMilli(one.until()).toString());
    }
  }

  /** Reads an intervention; errors go to the problems of the fields. */
  static Intervention read(Fields fields) {
    String kind = fields.text("kind", "");
    Intervention read =
        new Intervention(
            new Intervention.Key(kind(fields, kind), fields.text("service_id", "")),
            (int) fields.integer("weight", 0, 0, MAX_WEIGHT),
            fields.text("reason", ""),
            fields.text("author", ""),
            time(fields, "since", 0),
            time(fields, "until", Intervention.NO_EXPIRY));
    fields.finish();
    return read;
  }

  private static Intervention.Kind kind(Fields fields, String word) {
    for (Intervention.Kind kind : Intervention.Kind.values()) {
      if (word(kind).equals(word)) {
        return kind;
      }
    }
    fields.refuse("kind", "is not a known value", "write \"maintenance\" or \"weight\"");
    return Intervention.Kind.MAINTENANCE;
  }

  private static String word(Intervention.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static long time(Fields fields, String key, long fallback) {
    String text = fields.text(key, "");
    if (text.isEmpty()) {
      return fallback;
    }
    try {
      return Instant.parse(text).toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      fields.refuse(key, "is not a time", "write it as in 2026-12-17T14:30:00Z");
      return fallback;
    }
  }
}
