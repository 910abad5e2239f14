package io.discovery.command;

import java.io.PrintWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Text from other programs, such as the output of a check, made safe for a terminal: it must not
 * move the cursor, rename the window, hide other lines or reverse its own.
 */
public final class TerminalText {
  /** RFC 3339 in UTC as a word of its own, not as a part of a name or of quoted text. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?<![^\\s(])(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d)(\\.\\d+)?Z(?=[.,:;)]*(\\s|$))");

  private TerminalText() {}

  /**
   * Like {@link #of}; a terminal also gets the times in this machine's zone. They are found in the
   * text, because agents also send them within sentences. Programs keep getting UTC.
   */
  static String shown(PrintWriter out, String text) {
    return of(Terminal.of(out) == Terminal.NONE ? text : inZone(text, ZoneId.systemDefault()));
  }

  /** Like {@link #shown}, for a text that must not begin a line of its own, such as a name. */
  static String line(PrintWriter out, String text) {
    return withoutBreaks(shown(out, text));
  }

  static String withoutBreaks(String text) {
    return text.replace("\n", "\\u000a");
  }

  /** A name that a file or pipe gets unchanged, and a terminal on one line. */
  public static String name(PrintWriter out, String text) {
    return Terminal.of(out) == Terminal.NONE ? text : withoutBreaks(of(text));
  }

  static String inZone(String text, ZoneId zone) {
    return TIME.matcher(text).replaceAll(time -> inZone(time, zone));
  }

  private static String inZone(MatchResult time, ZoneId zone) {
    try {
      ZonedDateTime local = Instant.parse(time.group(1) + "Z").atZone(zone);
      return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local)
          + Objects.requireNonNullElse(time.group(2), "")
          + local.getOffset();
    } catch (DateTimeException e) {
      return time.group();
    }
  }

  /** Like {@link #of}, but a file or pipe gets the text unchanged. */
  public static String ifTerminal(PrintWriter out, String text) {
    return Terminal.of(out) == Terminal.NONE ? text : of(text);
  }

  /** Escapes direction controls and control characters, except tabs and line ends. */
  public static String of(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((Character.isISOControl(c) && c != '\t' && c != '\n') || changesDirection(c)) {
        shown.append("\\u").append(HexFormat.of().toHexDigits(c));
      } else {
        shown.append(c);
      }
    }
    return shown.toString();
  }

  /** The embeddings, overrides and isolates of Unicode, which last until the end of the line. */
  private static boolean changesDirection(char c) {
    return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
  }
}
