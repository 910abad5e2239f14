package io.discovery.telemetry.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** Tests the log format for operators, who read it on a terminal. */
class LogFormatTest {
  @Test
  void controlCharactersAreEscaped() {
    LogRecord event = new LogRecord(Level.INFO, "output=\u001b[31mred\u0000\u009b2J\r\na\tä");
    event.setLoggerName("io.discovery.local");
    event.setInstant(Instant.parse("2026-01-31T12:00:00Z"));
    assertEquals(
        "2026-01-31T12:00:00.000Z [INFO]  local:"
            + " output=\\u001b[31mred\\u0000\\u009b2J\\r\\na\tä\n",
        new LogFormat().format(event));
  }
}
