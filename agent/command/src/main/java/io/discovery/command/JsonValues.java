package io.discovery.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import io.discovery.document.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON of the API. Missing members and null read as empty. */
public final class JsonValues {
  private JsonValues() {}

  public static @Nullable Value member(Value of, String key) {
    if (of instanceof Value.Obj object) {
      Value.Member member = object.members().get(key);
      return member == null ? null : member.value();
    }
    return null;
  }

  public static String text(Value of, String key) {
    return text(member(of, key));
  }

  public static String text(@Nullable Value value) {
    return switch (value) {
      case null -> "";
      case Value.Text t -> t.text();
      case Value.Num n -> n.digits();
      case Value.Bool b -> Boolean.toString(b.value());
      case Value.Null _, Value.Obj _, Value.Arr _ -> "";
    };
  }

  public static List<Value> items(@Nullable Value value) {
    return value instanceof Value.Arr list ? list.items() : List.of();
  }

  /** Members of an object, in their original order. */
  public static Map<String, Value> members(@Nullable Value value) {
    Map<String, Value> found = new LinkedHashMap<>();
    if (value instanceof Value.Obj object) {
      object.members().forEach((key, member) -> found.put(key, member.value()));
    }
    return found;
  }

  /** Joins {@code key=value} of every member, sorted by key. */
  public static String pairs(@Nullable Value value, String between) {
    return String.join(
        between,
        members(value).entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(e -> e.getKey() + "=" + text(e.getValue()))
            .toList());
  }

  /** Returns a value as JSON text. */
  public static String write(Value value) {
    return text(out -> write(value, out));
  }

  /** Returns a value as JSON text with Consul's indentation. */
  public static String indented(Value value) {
    DefaultIndenter lines = new DefaultIndenter("    ", "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("");
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(separators).withArrayIndenter(lines).withObjectIndenter(lines);
    return text(out -> write(value, out.setPrettyPrinter(printer)));
  }

  /** Writes JSON to a generator. */
  public interface Body {
    void to(JsonGenerator out) throws IOException;
  }

  /** Returns the written JSON as text. */
  public static String text(Body body) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
      body.to(out);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return text.toString();
  }

  private static void write(Value value, JsonGenerator out) throws IOException {
    switch (value) {
      case Value.Obj object -> {
        out.writeStartObject();
        for (Map.Entry<String, Value> member : members(object).entrySet()) {
          out.writeFieldName(member.getKey());
          write(member.getValue(), out);
        }
        out.writeEndObject();
      }
      case Value.Arr list -> {
        out.writeStartArray();
        for (Value item : list.items()) {
          write(item, out);
        }
        out.writeEndArray();
      }
      case Value.Text text -> out.writeString(text.text());
      case Value.Num number -> out.writeNumber(number.digits());
      case Value.Bool bool -> out.writeBoolean(bool.value());
      case Value.Null _ -> out.writeNull();
    }
  }
}
