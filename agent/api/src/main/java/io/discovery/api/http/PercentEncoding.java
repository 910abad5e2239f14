package io.discovery.api.http;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Percent-encoding of RFC 3986. In queries, {@code +} is a space, as in HTML forms. */
public final class PercentEncoding {
  private PercentEncoding() {}

  /** Decodes a path or a part of it. */
  public static String decodePath(String text) {
    return decode(text, false);
  }

  /** Decodes a name or value of a query. */
  static String decodeQuery(String text) {
    return decode(text, true);
  }

  /** Encodes a segment of a path, or a value of a query. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Encodes a path, except its slashes. */
  public static String encodePath(String path) {
    return encode(path).replace("%2F", "/");
  }

  /** Replaces each {@code {}} of a path and its query by the next value, encoded. */
  public static String target(String template, String... values) {
    String target = template;
    for (String value : values) {
      int at = target.indexOf("{}");
      target = target.substring(0, at) + encode(value) + target.substring(at + 2);
    }
    return target;
  }

  /** A parameter with each of the values, each after an ampersand. */
  public static String repeated(String name, List<String> values) {
    return values.stream()
        .map(each -> "&" + name + "=" + encode(each))
        .collect(Collectors.joining());
  }

  private static String decode(String text, boolean plusIsSpace) {
    if (text.indexOf('%') < 0 && (!plusIsSpace || text.indexOf('+') < 0) && isAscii(text)) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = 0;
    for (int i = 0; i < bytes.length; i++) {
      byte b = bytes[i];
      if (b == '%') {
        bytes[length++] = (byte) (hex(text, bytes, i + 1) << 4 | hex(text, bytes, i + 2));
        i += 2;
      } else {
        bytes[length++] = plusIsSpace && b == '+' ? (byte) ' ' : b;
      }
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, 0, length))
          .toString();
    } catch (CharacterCodingException e) {
      throw HttpProblem.bad("\"" + text + "\" is not valid UTF-8: encode its characters as UTF-8");
    }
  }

  private static int hex(String text, byte[] bytes, int at) {
    int digit = at < bytes.length ? Character.digit(bytes[at], 16) : -1;
    if (digit < 0) {
      throw HttpProblem.bad("\"" + text + "\" is not percent-encoded: write a literal % as %25");
    }
    return digit;
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0x7f) {
        return false;
      }
    }
    return true;
  }

  /** Whether every character can be printed, as Consul requires of a path. */
  public static boolean isPrintable(String text) {
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      if (Character.isISOControl(c) || !Character.isDefined(c)) {
        return false;
      }
      i += Character.charCount(c);
    }
    return true;
  }
}
