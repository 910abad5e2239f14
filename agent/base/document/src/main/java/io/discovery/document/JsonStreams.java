package io.discovery.document;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Creates Jackson's parsers and generators, all with the same settings. They throw unchecked
 * exceptions: a failure of their stream is a {@code JacksonIOException}. Thread-safe.
 */
public final class JsonStreams {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          // Released versions write such characters as two escapes, also into stored files.
          .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
          // All parsers would share one table of names, which a request could fill or make slow.
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
          .rootValueSeparator("")
          .build();

  /**
   * Without a table of names, Jackson replaces invalid UTF-8 in silence. So each parser of bytes
   * gets a copy of this, with a table of its own.
   */
  private static final JsonFactory FOR_BYTES = new JsonFactory();

  private JsonStreams() {}

  public static JsonParser parser(byte[] json) {
    return FOR_BYTES.copy().createParser(ObjectReadContext.empty(), json);
  }

  public static JsonParser parser(char[] json) {
    return FACTORY.createParser(ObjectReadContext.empty(), json);
  }

  public static JsonParser parser(InputStream json) {
    return FOR_BYTES.copy().createParser(ObjectReadContext.empty(), json);
  }

  /** With a null printer, the JSON has no white space. */
  public static JsonGenerator generator(OutputStream to, @Nullable PrettyPrinter printer) {
    return FACTORY.createGenerator(new Layout(printer), to);
  }

  /** With a null printer, the JSON has no white space. */
  public static JsonGenerator generator(Writer to, @Nullable PrettyPrinter printer) {
    return FACTORY.createGenerator(new Layout(printer), to);
  }

  private static final class Layout extends ObjectWriteContext.Base {
    private final @Nullable PrettyPrinter printer;

    Layout(@Nullable PrettyPrinter printer) {
      this.printer = printer;
    }

    @Override
    public @Nullable PrettyPrinter getPrettyPrinter() {
      return printer;
    }
  }
}
