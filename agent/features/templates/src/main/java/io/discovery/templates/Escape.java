package io.discovery.templates;

import io.discovery.api.json.Json;
import java.nio.charset.StandardCharsets;

/** How a value of the catalog is written into a file. */
enum Escape {
  /** One word in any common syntax: other bytes are percent-encoded. */
  WORD,
  /** The inside of a JSON string. */
  JSON,
  NONE;

  private static final String SIGNS = "._:-/@";

  String apply(String value) {
    return switch (this) {
      case WORD -> isIpv6Endpoint(value) ? value : word(value);
      case JSON -> {
        String quoted = Json.text(value);
        yield quoted.substring(1, quoted.length() - 1);
      }
      case NONE -> value;
    };
  }

  private static boolean isIpv6Endpoint(String value) {
    return value.startsWith("[") && value.matches("\\[[0-9a-fA-F.]*:[0-9a-fA-F:.]+]:[0-9]+");
  }

  private static String word(String value) {
    StringBuilder word = new StringBuilder();
    for (byte each : value.getBytes(StandardCharsets.UTF_8)) {
      if (each > 0 && (Character.isLetterOrDigit(each) || SIGNS.indexOf(each) >= 0)) {
        word.append((char) each);
      } else {
        word.append("%%%02X".formatted(each));
      }
    }
    return word.toString();
  }
}
