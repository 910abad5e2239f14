package io.discovery.telemetry.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * Writes lines such as {@code 2026-01-31T12:00:00.000Z [INFO] dns: listening
 * address=127.0.0.1:8600}.
 */
final class LogFormat extends Formatter {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final int LEVEL_WIDTH = 5;
  private static final String PROJECT = "io.discovery.";

  @Override
  public String format(LogRecord record) {
    StringBuilder line = new StringBuilder(160);
    String level = level(record.getLevel()).toUpperCase(Locale.ROOT);
    line.append(time(record)).append(" [").append(level).append("] ");
    line.repeat(' ', LEVEL_WIDTH - level.length());
    line.append(area(record.getLoggerName())).append(": ");
    appendLine(line, formatMessage(record));
    line.append('\n');
    if (record.getThrown() != null) {
      line.append(trace(record.getThrown()));
    }
    return line.toString();
  }

  static String time(LogRecord record) {
    return TIME.format(Instant.ofEpochMilli(record.getMillis()));
  }

  static String trace(Throwable thrown) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    return trace.toString();
  }

  /**
   * Escapes line ends and control characters, which quoted text may contain. One line of the log is
   * one event, and a terminal executes nothing in it.
   */
  private static void appendLine(StringBuilder line, String message) {
    for (int i = 0; i < message.length(); i++) {
      char c = message.charAt(i);
      if (c == '\r') {
        line.append("\\r");
      } else if (c == '\n') {
        line.append("\\n");
      } else if (isUnprintable(c) && c != '\t') {
        line.append("\\u%04x".formatted((int) c));
      } else {
        line.append(c);
      }
    }
  }

  /**
   * Returns whether a terminal interprets the character, or a reader takes it for a line end or a
   * change of the text direction.
   */
  static boolean isUnprintable(char c) {
    return Character.isISOControl(c)
        || (c >= '\u2028' && c <= '\u202e')
        || (c >= '\u2066' && c <= '\u2069');
  }

  static String level(Level level) {
    int value = level.intValue();
    if (value >= Level.SEVERE.intValue()) {
      return "error";
    }
    if (value >= Level.WARNING.intValue()) {
      return "warn";
    }
    if (value >= Level.INFO.intValue()) {
      return "info";
    }
    return value >= Level.FINE.intValue() ? "debug" : "trace";
  }

  /** Returns {@code files} for the logger {@code io.discovery.files}. */
  static String area(String logger) {
    return logger.startsWith(PROJECT) ? logger.substring(PROJECT.length()) : logger;
  }
}
