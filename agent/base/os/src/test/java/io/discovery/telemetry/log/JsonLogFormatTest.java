package io.discovery.telemetry.log;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

/** Tests the log format for programs. */
class JsonLogFormatTest {
  private static LogRecord event(Level level, String message) {
    LogRecord event = new LogRecord(level, message);
    event.setLoggerName("io.discovery.dns");
    event.setInstant(Instant.parse("2026-01-31T12:00:00Z"));
    return event;
  }

  @Test
  void eachEventIsOneObjectOnOneLine() {
    assertEquals(
        "{\"@timestamp\":\"2026-01-31T12:00:00.000Z\",\"@level\":\"warn\",\"@module\":\"dns\","
            + "\"@message\":\"say \\\"no\\\" \\\\ \\u000a ä\"}\n",
        new JsonLogFormat().format(event(Level.WARNING, "say \"no\" \\ \n ä")));
  }

  @Test
  void aStackTraceStaysOnTheLineOfItsEvent() {
    LogRecord event = event(Level.SEVERE, "broken");
    event.setThrown(new IllegalStateException("why"));
    String line = new JsonLogFormat().format(event);
    assertEquals(1, line.lines().count());
    assertContains(line, "\"@trace\":\"java.lang.IllegalStateException: why\\u000a");
  }
}
