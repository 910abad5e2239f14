package io.discovery.document;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;

/** Parsers of different requests share nothing. */
class JsonStreamsTest {
  private static final String JSON = "{\"name\": 1}";

  private static String firstName(Supplier<JsonParser> source) {
    try (JsonParser parser = source.get()) {
      parser.nextToken();
      return parser.nextName();
    }
  }

  @Test
  void invalidUtf8IsRefused() {
    byte[] latin = "{\"caf\u00e9\": 1}".getBytes(StandardCharsets.ISO_8859_1);
    assertThrows(StreamReadException.class, () -> firstName(() -> JsonStreams.parser(latin)));
  }

  @Test
  void noNameIsKeptForTheNextParser() {
    Supplier<JsonParser> bytes = () -> JsonStreams.parser(JSON.getBytes(StandardCharsets.UTF_8));
    Supplier<JsonParser> characters = () -> JsonStreams.parser(JSON.toCharArray());
    assertNotSame(firstName(bytes), firstName(bytes));
    assertNotSame(firstName(characters), firstName(characters));
  }
}
