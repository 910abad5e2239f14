package io.discovery.document;

/** Quotes values from outside for log lines of the form {@code key=value}. */
public final class LogText {
  private LogText() {}

  /**
   * The value, quoted if it could be mistaken for further keys or values. The log writer escapes
   * control characters.
   */
  public static String value(String text) {
    boolean plain = !text.isEmpty();
    for (int i = 0; plain && i < text.length(); i++) {
      char c = text.charAt(i);
      plain = c != '"' && c != '=' && c != ';' && !Character.isWhitespace(c);
    }
    return plain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
