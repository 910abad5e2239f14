package io.discovery.checks;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Reads a configuration version that the script {@code puppet-state} has copied as its source. */
final class ConfigVersion {
  /** Ruby writes a text with this tag if it has bytes above 127 and no encoding. */
  private static final String BINARY = "binary";

  private ConfigVersion() {}

  /**
   * Returns the version, or null if it cannot be read.
   *
   * @param hexadecimal the key {@code config} with its value, in YAML
   */
  static @Nullable String decode(String hexadecimal) {
    // The script cuts a long value, which then lacks its closing quote.
    for (String end : List.of("", "'", " \"")) {
      try {
        return value(text(HexFormat.of().parseHex(hexadecimal)) + end);
      } catch (YAMLException | IllegalArgumentException e) {
        // The next end may fit.
      }
    }
    return null;
  }

  private static @Nullable String value(String yaml) {
    Parser events = new ParserImpl(new StreamReader(yaml), new LoaderOptions());
    for (Event.ID each :
        List.of(
            Event.ID.StreamStart, Event.ID.DocumentStart, Event.ID.MappingStart, Event.ID.Scalar)) {
      if (!events.getEvent().is(each)) {
        return null;
      }
    }
    if (!(events.getEvent() instanceof ScalarEvent value)) {
      return null;
    }
    return value.getTag() != null && value.getTag().endsWith(BINARY)
        ? text(Base64.getMimeDecoder().decode(value.getValue()))
        : value.getValue();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
