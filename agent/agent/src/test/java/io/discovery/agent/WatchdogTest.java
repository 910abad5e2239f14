package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.os.ServiceManager;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When the service manager gets signs of life. */
class WatchdogTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private int resets;
  private final Watchdog watchdog =
      new Watchdog(
          Map.of(
              "raft",
              () -> CompletableFuture.runAsync(() -> {}, tasks::add),
              "gossip",
              () -> CompletableFuture.failedStage(new IllegalStateException("off"))),
          TIMEOUT,
          () -> resets++);

  @Test
  void noneIsSentWhileALoopHangs() {
    for (int i = 0; i < 10; i++) {
      assertTrue(watchdog.run().compareTo(TIMEOUT.dividedBy(2)) < 0);
    }
    assertEquals(1, resets);
    assertEquals(1, tasks.size(), "tasks do not pile up");

    tasks.remove().run();
    var _ = watchdog.run();
    assertEquals(2, resets);
  }

  @Test
  void onlyAValidTimeoutForThisProcessCounts() {
    String own = Long.toString(ProcessHandle.current().pid());
    assertEquals(
        Optional.of(TIMEOUT),
        ServiceManager.watchdogTimeout(Map.of("WATCHDOG_USEC", "180000000", "WATCHDOG_PID", own)));
    assertEquals(
        Optional.empty(),
        ServiceManager.watchdogTimeout(
            Map.of("WATCHDOG_USEC", "180000000", "WATCHDOG_PID", own + "0")));
    for (String each : List.of("", "0", "-1", "3m", "18446744073709551615")) {
      assertEquals(Optional.empty(), ServiceManager.watchdogTimeout(Map.of("WATCHDOG_USEC", each)));
    }
  }
}
