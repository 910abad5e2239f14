package io.discovery.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ExecutorLoopTest {
  private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);
  private final Loop loop = new ExecutorLoop("test", this::step, thread);

  private Duration step() {
    begun.release();
    mayEnd.acquireUninterruptibly();
    return Duration.ofDays(1);
  }

  @AfterEach
  void stop() {
    thread.shutdownNow();
  }

  @Test
  void wakesDuringAStepCauseOneMoreStep() throws Exception {
    loop.wake();
    begun.acquire();
    loop.wake();
    loop.wake();
    mayEnd.release(3);
    begun.acquire();
    thread.submit(() -> {}).get();
    thread.submit(() -> {}).get();
    assertEquals(0, begun.availablePermits());
  }

  @Test
  void stepsThatPostponeTheNextOneShareATimer() throws Exception {
    for (int i = 0; i < 10; i++) {
      mayEnd.release();
      loop.wake();
      thread.submit(() -> {}).get();
    }
    assertEquals(10, begun.availablePermits());
    assertEquals(1, thread.getQueue().size());
  }

  @Test
  void aPostponedStepRunsAfterTheEarlierTimer() throws Exception {
    Loop paused =
        new ExecutorLoop(
            "test",
            () -> {
              begun.release();
              return Duration.ofMillis(50);
            },
            thread);
    paused.wakeWithin(Duration.ofMillis(20));
    paused.wake();
    begun.acquire(3);
    paused.close();
    assertTrue(paused.awaitEnd(Duration.ofMinutes(1)));
  }

  @Test
  void itEndsAfterTheCurrentStep() throws Exception {
    loop.wake();
    begun.acquire();
    loop.wake();
    loop.close();
    assertFalse(loop.ended().isDone());
    mayEnd.release();
    loop.ended().get();
    assertEquals(0, begun.availablePermits());
  }

  @Test
  void itEndsIfItsThreadIsGone() {
    thread.shutdown();
    loop.wake();
    assertTrue(loop.awaitEnd(Duration.ofMinutes(1)));
  }
}
