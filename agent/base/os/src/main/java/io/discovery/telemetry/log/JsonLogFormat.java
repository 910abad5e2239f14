package io.discovery.telemetry.log;

import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/**
 * Writes one JSON object per line with the member names of Consul: {@code @timestamp},
 * {@code @level}, {@code @module} and {@code @message}; a stack trace is in {@code @trace}.
 */
final class JsonLogFormat extends Formatter {
  @Override
  public String format(LogRecord event) {
    StringBuilder line = new StringBuilder(200);
    member(line.append('{'), "@timestamp", LogFormat.time(event));
    member(line.append(','), "@level", LogFormat.level(event.getLevel()));
    member(line.append(','), "@module", LogFormat.area(event.getLoggerName()));
    member(line.append(','), "@message", formatMessage(event));
    if (event.getThrown() != null) {
      member(line.append(','), "@trace", LogFormat.trace(event.getThrown()));
    }
    return line.append("}\n").toString();
  }

  private static void member(StringBuilder line, String name, String value) {
    line.append('"').append(name).append("\":\"");
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '"' || c == '\\') {
        line.append('\\').append(c);
      } else if (LogFormat.isUnprintable(c)) {
        line.append("\\u%04x".formatted((int) c));
      } else {
        line.append(c);
      }
    }
    line.append('"');
  }
}
