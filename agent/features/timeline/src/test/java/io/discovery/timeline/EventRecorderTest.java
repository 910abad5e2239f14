package io.discovery.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.AppliedEntries;
import io.discovery.runtime.Scheduler;
import io.discovery.timeline.core.derive.TestLog;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventRecorderTest {
  private record Range(long after, long last, int events) {}

  private final TestLog log = new TestLog(false);
  private final AppliedEntries applied = new AppliedEntries();
  private final BlockingQueue<Range> stored = new LinkedBlockingQueue<>();
  private final CompletableFuture<Boolean> disk = new CompletableFuture<>();
  private final EventRecorder recorder =
      new EventRecorder(
          Scheduler.SYSTEM,
          applied,
          false,
          (after, last, _, events) -> {
            stored.add(new Range(after, last, events.size()));
            disk.join();
          });
  private int written;

  @AfterEach
  void stop() {
    disk.complete(true);
    recorder.close();
  }

  private void write(long wallMillis, int payloadBytes) {
    applied.add(log.entry(TestLog.put("k".repeat(1000), "" + ++written), wallMillis), payloadBytes);
  }

  @Test
  void aReplayedEntryWithoutATimeIsAGap() throws InterruptedException {
    disk.complete(true);
    write(1, 0);
    write(0, 0);
    write(1, 0);
    recorder.start();
    assertEquals(new Range(0, 1, 1), stored.take());
    assertEquals(new Range(2, 3, 1), stored.take());
  }

  @Test
  void ofTooManyEntriesTheNewestAreKept() throws InterruptedException {
    IntStream.range(0, 100).forEach(_ -> write(1, 1 << 20));
    recorder.start();
    assertEquals(new Range(85, 100, 15), stored.take());
  }

  @Test
  void aDiskThatHangsDelaysNoEntryAndLeavesAGap() throws InterruptedException {
    write(1, 0);
    recorder.start();
    assertEquals(new Range(0, 1, 1), stored.take());
    while (written < 1000 + EventRecorder.MAX_PENDING_BYTES / 1000) {
      write(1, 0);
    }
    while (!applied.isEmpty()) {
      Thread.onSpinWait();
    }
    disk.complete(true);
    Range kept = stored.take();
    assertEquals(kept.last() - kept.after(), kept.events());
    write(1, 0);
    assertTrue(stored.take().after() > kept.last());
  }
}
