package io.discovery.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Writes a JSON text to memory. Belongs to one thread. Methods declare {@link IOException} only
 * because the generator does.
 */
final class JsonText {
  private static final JsonFactory FACTORY =
      JsonFactory.builder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES).build();

  /** Enough for a typical answer; the buffer grows for a larger one. */
  private static final int INITIAL_BYTES = 4096;

  private static final String INDENT = "    ";

  private final Bytes bytes = new Bytes();
  private final JsonGenerator json;
  private boolean shared = true;

  /** The text written so far, at most {@link HttpLimits#MAX_ANSWER} bytes. */
  private static final class Bytes extends ByteArrayOutputStream {
    Bytes() {
      super(INITIAL_BYTES);
    }

    @Override
    public synchronized void write(byte[] more, int from, int length) {
      if (count + length > HttpLimits.MAX_ANSWER) {
        throw HttpProblem.bad(
            "answer refused: it has more than "
                + HttpLimits.MAX_ANSWER
                + " bytes; request less at once, with a longer prefix or ?keys");
      }
      super.write(more, from, length);
    }
  }

  JsonText(boolean pretty) throws IOException {
    json = FACTORY.createGenerator(bytes);
    json.setCharacterEscapes(HtmlSafe.ESCAPES);
    if (pretty) {
      json.setPrettyPrinter(printer());
    }
  }

  /** Records that the text depends on its client, so that no other client is given it. */
  void markPrivate() {
    shared = false;
  }

  boolean isShared() {
    return shared;
  }

  private static DefaultPrettyPrinter printer() {
    DefaultIndenter lines = new DefaultIndenter(INDENT, "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    DefaultPrettyPrinter printer = new DefaultPrettyPrinter(separators);
    printer.indentArraysWith(lines);
    printer.indentObjectsWith(lines);
    return printer;
  }

  /** Ends the text and returns it. */
  byte[] finish() throws IOException {
    json.close();
    return bytes.toByteArray();
  }

  JsonText object() throws IOException {
    json.writeStartObject();
    return this;
  }

  JsonText end() throws IOException {
    json.writeEndObject();
    return this;
  }

  JsonText list() throws IOException {
    json.writeStartArray();
    return this;
  }

  JsonText endList() throws IOException {
    json.writeEndArray();
    return this;
  }

  JsonText name(String name) throws IOException {
    json.writeFieldName(name);
    return this;
  }

  JsonText none() throws IOException {
    json.writeNull();
    return this;
  }

  JsonText text(String value) throws IOException {
    json.writeString(value);
    return this;
  }

  JsonText number(long value) throws IOException {
    json.writeNumber(value);
    return this;
  }

  /** Writes a value that is JSON already. */
  JsonText raw(byte[] value) throws IOException {
    json.writeRawValue(new String(value, StandardCharsets.UTF_8));
    return this;
  }

  /** Writes a finite number. */
  JsonText real(double value) throws IOException {
    json.writeNumber(value);
    return this;
  }

  JsonText flag(boolean value) throws IOException {
    json.writeBoolean(value);
    return this;
  }

  JsonText text(String name, String value) throws IOException {
    return name(name).text(value);
  }

  JsonText number(String name, long value) throws IOException {
    return name(name).number(value);
  }

  /** Writes all 64 bits as an unsigned number. */
  JsonText unsigned(String name, long value) throws IOException {
    name(name);
    if (value >= 0) {
      return number(value);
    }
    json.writeNumber(Long.toUnsignedString(value));
    return this;
  }

  JsonText flag(String name, boolean value) throws IOException {
    return name(name).flag(value);
  }

  /** Writes the bytes in Base64, or {@code null} if there are none, as Consul does. */
  JsonText base64(String name, byte[] value) throws IOException {
    name(name);
    if (value.length == 0) {
      return none();
    }
    json.writeBinary(value);
    return this;
  }

  JsonText texts(List<String> values) throws IOException {
    list();
    for (String value : values) {
      text(value);
    }
    return endList();
  }

  JsonText texts(String name, List<String> values) throws IOException {
    return name(name).texts(values);
  }

  JsonText texts(String name, SortedMap<String, String> values) throws IOException {
    name(name).object();
    for (Map.Entry<String, String> value : values.entrySet()) {
      text(value.getKey(), value.getValue());
    }
    return end();
  }

  /** Like {@link #texts(String, SortedMap)}, but writes {@code null} for an empty map. */
  JsonText textsOrNull(String name, SortedMap<String, String> values) throws IOException {
    return values.isEmpty() ? name(name).none() : texts(name, values);
  }
}
