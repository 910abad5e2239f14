package io.discovery.command;

import java.io.PrintWriter;
import java.util.Locale;

/**
 * A status that has a colour on a terminal, as a cell of {@link Columns} or a part of {@link
 * Verb#show}. The colour is added after control characters have been escaped and widths computed.
 */
public final class StatusText {
  private static final String GREEN = "\033[32m";
  private static final String YELLOW = "\033[33m";
  private static final String RED = "\033[31m";
  private static final String CYAN = "\033[36m";
  private static final String RESET = "\033[0m";

  private final String colour;
  private final String text;

  private StatusText(String colour, String text) {
    this.colour = colour;
    this.text = text;
  }

  /** A status such as {@code passing} or {@code failed}; an unknown one has no colour. */
  public static StatusText of(String status) {
    return of(status, status);
  }

  /** Another text in the colour of that status. */
  public static StatusText of(String status, String text) {
    return switch (status.toLowerCase(Locale.ROOT)) {
      case "passing", "ok", "alive" -> good(text);
      case "warning", "degraded", "unknown", "leaving", "held", "overdue" -> warning(text);
      case "critical", "down", "failed", "problem", "refused" -> bad(text);
      case "maintenance", "left", "disabled" -> new StatusText(CYAN, text);
      default -> new StatusText("", text);
    };
  }

  public static StatusText good(String text) {
    return new StatusText(GREEN, text);
  }

  public static StatusText warning(String text) {
    return new StatusText(YELLOW, text);
  }

  public static StatusText bad(String text) {
    return new StatusText(RED, text);
  }

  /** The same, with blanks at the end up to that width. */
  public StatusText padded(int width) {
    return new StatusText(colour, text + " ".repeat(Math.max(0, width - text.length())));
  }

  /** Joins texts and statuses for that writer, each without its own control characters. */
  public static String join(PrintWriter out, Object... parts) {
    StringBuilder line = new StringBuilder();
    for (Object part : parts) {
      String safe = TerminalText.line(out, part.toString());
      if (part instanceof StatusText status
          && !status.colour.isEmpty()
          && Terminal.of(out) == Terminal.COLOUR) {
        line.append(status.colour).append(safe).append(RESET);
      } else {
        line.append(safe);
      }
    }
    return line.toString();
  }

  /** The text without colour. */
  @Override
  public String toString() {
    return text;
  }
}
