package io.discovery.api.filter;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the values of an expression as Go's {@code strconv} does. */
final class Literals {
  /** Sign, prefix of the base, and digits that underscores may separate. */
  private static final Pattern INTEGER =
      Pattern.compile("([-+]?)(0[box]|0(?=[0-7_]+$))?((?:_?[0-9a-f]){1,70})");

  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:x(\\p{XDigit}{2})|([0-3][0-7]{2})|u(\\p{XDigit}{4})|U(00\\p{XDigit}{6})"
              + "|([0-7]{1,2}|.?))",
          Pattern.DOTALL);

  private Literals() {}

  /** Returns an integer in decimal digits, or null if the text is none. */
  static @Nullable String integer(String text) {
    Matcher parts = INTEGER.matcher(text.toLowerCase(Locale.ROOT));
    if (!parts.matches() || (parts.group(2) == null && parts.group(3).startsWith("_"))) {
      return null;
    }
    int base =
        switch (parts.group(2)) {
          case null -> 10;
          case "0b" -> 2;
          case "0x" -> 16;
          default -> 8;
        };
    try {
      return Long.toString(Long.parseLong(parts.group(1) + parts.group(3).replace("_", ""), base));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Returns {@code true} or {@code false}, or null if the text is neither. */
  static @Nullable String flag(String text) {
    return switch (text) {
      case "1", "t", "T", "true", "TRUE", "True" -> "true";
      case "0", "f", "F", "false", "FALSE", "False" -> "false";
      default -> null;
    };
  }

  /** Replaces the escapes in the text between two double quotation marks. */
  static String unescaped(String text) throws FilterException {
    // Hexadecimal and octal escapes are single bytes, of which several can form one character.
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Matcher escape = ESCAPE.matcher(text);
    int from = 0;
    while (escape.find()) {
      bytes.writeBytes(utf8(text.substring(from, escape.start())));
      bytes.writeBytes(bytesOf(escape, text));
      from = escape.end();
    }
    bytes.writeBytes(utf8(text.substring(from)));
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private static byte[] bytesOf(Matcher escape, String text) throws FilterException {
    if (escape.group(1) != null) {
      return new byte[] {(byte) Integer.parseInt(escape.group(1), 16)};
    }
    if (escape.group(2) != null) {
      return new byte[] {(byte) Integer.parseInt(escape.group(2), 8)};
    }
    try {
      return utf8(
          switch (escape.group(5)) {
            case null -> Character.toString(Integer.parseInt(escape.group().substring(2), 16));
            case "a" -> Character.toString(0x07);
            case "v" -> Character.toString(0x0b);
            case "" ->
                throw new FilterException(
                    "a backslash cannot escape a quotation mark: put the value between backticks,"
                        + " or write \\x22");
            default -> escape.group().translateEscapes();
          });
    } catch (IllegalArgumentException e) {
      throw new FilterException(
          "\"%s\" has the unknown escape %s: write \\\\ for a backslash, or put the value between backticks"
              .formatted(text, escape.group()));
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
