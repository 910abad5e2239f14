package io.discovery.api.json;

import io.discovery.document.JsonStreams;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/**
 * The JSON of records, lists, maps, texts, numbers and flags.
 *
 * <p>A component of a record is named as in Go: {@code checkId} becomes {@code CheckID}. An empty
 * {@link java.util.Optional} is left out, and bytes are written in Base64. A {@link Supplier} is
 * asked when its value is written. In reading, unknown members are skipped, and a missing or null
 * one is empty, zero or false; a record is then null.
 */
public final class Json {
  /** Leaves the member out if it is null, empty, zero or false. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface OmitEmpty {}

  /** Writes null for an empty list, map or array of bytes. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.RECORD_COMPONENT)
  public @interface NullIfEmpty {}

  /** A record whose members have the names of its components, unchanged. */
  public interface ExactNames {}

  /** A value that is JSON already. */
  public record Raw(String text) {}

  private Json() {}

  /** Returns the value as JSON without white space. */
  public static byte[] write(@Nullable Object value) {
    return write(value, /* pretty= */ false, new ByteArrayOutputStream());
  }

  /** Writes the value to the stream, and returns the stream's content. */
  public static byte[] write(@Nullable Object value, boolean pretty, ByteArrayOutputStream to) {
    try (JsonGenerator out = generator(to, pretty)) {
      write(value, out);
    }
    return to.toByteArray();
  }

  /** Writes the value with indentation, without keeping its text. The writer stays open. */
  public static void print(Object value, Writer to) {
    try (JsonGenerator out = JsonStreams.generator(to, printer())) {
      out.configure(StreamWriteFeature.AUTO_CLOSE_TARGET, false);
      write(value, out.setCharacterEscapes(HtmlSafe.ESCAPES));
    }
  }

  static JsonGenerator generator(OutputStream to, boolean pretty) {
    return JsonStreams.generator(to, pretty ? printer() : null)
        .setCharacterEscapes(HtmlSafe.ESCAPES);
  }

  /** Returns the value as JSON for another service: without Consul's escapes for HTML. */
  public static String text(Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JsonStreams.generator(text, null)) {
      write(value, out);
    }
    return text.toString();
  }

  /**
   * Reads one value.
   *
   * @throws IllegalArgumentException if the text is not JSON of that type
   */
  public static <T> T read(byte[] json, Class<T> type) {
    return type.cast(JsonReader.read(json, reader -> reader.required(type)));
  }

  /** Like {@link #read}, for a list; null is an empty one. */
  public static <T> List<T> readList(byte[] json, Class<T> element) {
    return JsonReader.read(json, reader -> reader.list(element)).stream()
        .map(element::cast)
        .toList();
  }

  /**
   * Like {@link #readList}, but passes on each element as it arrives, and keeps none.
   *
   * @throws IOException only if the stream throws it
   */
  public static <T> void readEach(InputStream json, Class<T> element, Consumer<T> each)
      throws IOException {
    JsonReader.readEach(json, element, each);
  }

  /** Like {@link #read}, for a map or another generic type. */
  @SuppressWarnings("unchecked") // the reader follows the type
  public static <T> T read(byte[] json, TypeReference<T> type) {
    return (T) JsonReader.read(json, reader -> reader.required(type.getType()));
  }

  /** Returns the members of a record, as if the one with this name were {@link NullIfEmpty}. */
  public static Map<String, @Nullable Object> nullIfEmpty(Record record, String name) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    for (Property property : Property.of(record.getClass())) {
      Object value = property.get(record);
      if (!(value instanceof Optional)) {
        boolean none = property.name().equals(name) && Property.isEmpty(value);
        members.put(property.name(), none ? null : value);
      }
    }
    return members;
  }

  /** The text with at most so many characters, and an ellipsis if it had more. */
  public static String beginning(String text, int characters) {
    return text.codePointCount(0, text.length()) <= characters
        ? text
        : text.substring(0, text.offsetByCodePoints(0, characters)) + "…";
  }

  static void write(@Nullable Object value, JsonGenerator out) {
    switch (value) {
      case null -> out.writeNull();
      case String text -> out.writeString(text);
      case Long number -> out.writeNumber(number);
      case Integer number -> out.writeNumber(number);
      case Boolean flag -> out.writeBoolean(flag);
      case Enum<?> word -> out.writeString(word.name().toLowerCase(Locale.ROOT));
      case Raw raw -> out.writeRawValue(raw.text());
      case Record record -> record(record, out);
      case Map<?, ?> members -> object(members, out);
      case Collection<?> items -> list(items.iterator(), out);
      case Stream<?> items -> list(items.iterator(), out);
      case Supplier<?> later -> write(later.get(), out);
      case byte[] bytes -> out.writeBinary(bytes);
      case Double number -> out.writeNumber(number);
      case BigInteger number -> out.writeNumber(number);
      default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
    }
  }

  private static void record(Record record, JsonGenerator out) {
    out.writeStartObject();
    for (Property property : Property.of(record.getClass())) {
      Object value = property.get(record);
      if (!(value instanceof Optional)) {
        out.writeName(property.encodedName());
        write(value, out);
      }
    }
    out.writeEndObject();
  }

  private static void object(Map<?, ?> members, JsonGenerator out) {
    out.writeStartObject();
    for (Map.Entry<?, ?> member : members.entrySet()) {
      out.writeName((String) member.getKey());
      write(member.getValue(), out);
    }
    out.writeEndObject();
  }

  private static void list(Iterator<?> items, JsonGenerator out) {
    out.writeStartArray();
    while (items.hasNext()) {
      write(items.next(), out);
    }
    out.writeEndArray();
  }

  private static DefaultPrettyPrinter printer() {
    DefaultIndenter lines = new DefaultIndenter("    ", "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    return new DefaultPrettyPrinter(separators).withArrayIndenter(lines).withObjectIndenter(lines);
  }
}
