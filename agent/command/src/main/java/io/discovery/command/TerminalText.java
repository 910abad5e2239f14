package io.discovery.command;

import java.io.PrintWriter;

/**
 * Text from other programs, such as the output of a check, made safe for a terminal: it must not
 * move the cursor, rename the window or hide other lines.
 */
public final class TerminalText {
  private TerminalText() {}

  /** Like {@link #of}, but a file or pipe gets the text unchanged. */
  public static String ifTerminal(PrintWriter out, String text) {
    return Terminal.of(out) == Terminal.NONE ? text : of(text);
  }

  /** Escapes control characters, except tabs and line ends. */
  public static String of(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (Character.isISOControl(c) && c != '\t' && c != '\n') {
        shown.append("\\u00").append(Character.forDigit(c >> 4, 16));
        shown.append(Character.forDigit(c & 15, 16));
      } else {
        shown.append(c);
      }
    }
    return shown.toString();
  }
}
