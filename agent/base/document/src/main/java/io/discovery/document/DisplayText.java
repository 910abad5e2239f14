package io.discovery.document;

import io.discovery.document.secret.Secret;
import java.util.HexFormat;

/**
 * Formats keys and values from documents for messages: on one line, shortened and without secrets.
 */
public final class DisplayText {
  /** Maximum length of a displayed value or key, in characters: enough to recognise it. */
  static final int LONGEST = 60;

  private DisplayText() {}

  /** A value that may hold a secret: empty for a string or a number. */
  static String withoutContent(Value value) {
    return value instanceof Value.Text || value instanceof Value.Num ? "" : value(value);
  }

  /** A plain value; empty if it looks like credentials. */
  static String value(Value value) {
    return switch (value) {
      case Value.Text text -> hasCredentials(text.text()) ? "" : '"' + printable(text.text()) + '"';
      case Value.Num number -> printable(number.digits());
      case Value.Bool bool -> bool.value() ? "true" : "false";
      case Value.Null none -> "null";
      case Value.Obj object -> object.members().isEmpty() ? "{}" : "{…}";
      case Value.Arr list -> list.items().isEmpty() ? "[]" : "[…]";
    };
  }

  /** A plain text in quotes, for a message outside of a {@link Problem}. */
  public static String quoted(String text) {
    return hasCredentials(text) ? Secret.HIDDEN : '"' + printable(text) + '"';
  }

  /**
   * Users write a URL with a password or a query, or {@code provider=aws secret_access_key=…},
   * where an address belongs. No plain value has these forms.
   */
  private static boolean hasCredentials(String text) {
    int colon = text.indexOf(':');
    return text.indexOf('=') >= 0 || (colon >= 0 && text.indexOf('@', colon) >= 0);
  }

  /** The type of the value, with an article. */
  static String sort(Value value) {
    return switch (value) {
      case Value.Text text -> "a string";
      case Value.Num number -> "a number";
      case Value.Bool bool -> "a boolean";
      case Value.Null none -> "null";
      case Value.Obj object -> "an object";
      case Value.Arr list -> "a list";
    };
  }

  /** The text with escaped control characters, cut after {@link #LONGEST}. */
  static String printable(String text) {
    int end = Math.min(text.length(), LONGEST);
    if (end < text.length() && Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    StringBuilder shown = new StringBuilder(end + 1);
    for (int i = 0; i < end; i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
        shown.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        shown.append(c);
      }
    }
    if (end < text.length()) {
      shown.append('…');
    }
    return shown.toString();
  }
}
