package io.discovery.telemetry.log;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log with a reader that stalls or is gone. */
@Timeout(60)
class QueuedHandlerTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final CompletableFuture<Boolean> reading = new CompletableFuture<>();
  private final CompletableFuture<Boolean> writing = new CompletableFuture<>();
  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private final AtomicInteger writes = new AtomicInteger();
  private final QueuedHandler handler =
      new QueuedHandler(
          new OutputStream() {
            @Override
            public void write(byte[] lines) throws IOException {
              writes.incrementAndGet();
              super.write(lines);
            }

            @Override
            public void write(int b) throws IOException {
              writing.complete(true);
              if (!reading.join()) {
                throw new IOException("Broken pipe");
              }
              read.write(b);
            }
          },
          new LogFormat());

  private void log(String text) {
    log(Level.INFO, text);
  }

  private void log(Level level, String text) {
    LogRecord event = new LogRecord(level, text);
    event.setInstant(Instant.EPOCH);
    event.setLoggerName("io.discovery.test");
    handler.publish(event);
  }

  @Test
  void aStalledReaderBlocksNobodyAndLearnsHowManyLinesItHasMissed() {
    int count = QueuedHandler.MAX_WAITING / 40;
    for (int i = 0; i < count; i++) {
      log("line " + i + " " + "x".repeat(100));
      assertTrue(writing.join());
    }
    assertTrue(handler.dropped() > 0);
    reading.complete(true);
    assertTrue(handler.awaitWritten(LONG));

    List<String> lines = read.toString(StandardCharsets.UTF_8).lines().toList();
    assertTrue(lines.getFirst().contains("line 0 "));
    assertEquals(
        count - handler.dropped(), lines.stream().filter(it -> it.contains("xxx")).count());
    assertContains(lines.getLast(), "log lines dropped count=");
  }

  @Test
  void linesForAClosedPipeAreCounted() {
    reading.complete(false);
    log("one");
    log("two");
    assertTrue(handler.awaitWritten(LONG));
    assertEquals(2, handler.dropped());
  }

  @Test
  void aFloodIsWrittenInBatchesWithoutALoss() {
    reading.complete(true);
    int count = 20 * QueuedHandler.FLOOD;
    for (int i = 0; i < count; i++) {
      log("line " + i);
    }
    log(Level.WARNING, "last");

    assertTrue(handler.awaitWritten(LONG));
    assertEquals(count + 1, read.toString(StandardCharsets.UTF_8).lines().count());
    assertTrue(writes.get() < count / 2, writes + " writes");
  }
}
