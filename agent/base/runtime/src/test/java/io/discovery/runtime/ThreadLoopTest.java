package io.discovery.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A step that does not come ends in the timeout. */
@Timeout(60)
class ThreadLoopTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final BlockingQueue<Thread> steps = new LinkedBlockingQueue<>();
  private final Semaphore proceed = new Semaphore(0);

  private Loop loop(Loop.Step step) {
    return new ThreadLoop(
        "test",
        () -> {
          steps.add(Thread.currentThread());
          return step.run();
        },
        Scheduler.SYSTEM);
  }

  private Duration block() {
    proceed.acquireUninterruptibly();
    return Loop.UNTIL_WOKEN;
  }

  @Test
  void wakesDuringAStepCauseOneMoreStep() throws InterruptedException {
    Loop loop = loop(this::block);
    loop.wake();
    Thread thread = steps.take();
    loop.wake();
    loop.wake();
    proceed.release(3);
    assertEquals(thread, steps.take());
    // Only a pause of the loop has a time limit.
    while (thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    assertTrue(steps.isEmpty());
    loop.close();
  }

  @Test
  void theEarliestWakeCounts() throws InterruptedException {
    try (Loop loop = loop(() -> LONG)) {
      loop.wakeWithin(LONG);
      loop.wakeWithin(Duration.ofMillis(1));
      loop.wakeWithin(Loop.UNTIL_WOKEN);
      Thread first = steps.take();
      loop.wake();
      assertEquals(first, steps.take());
    }
  }

  @Test
  void theSameThreadRunsTheStepAfterAPause() throws InterruptedException {
    try (Loop loop = loop(() -> Duration.ofMillis(50))) {
      loop.wake();
      Thread first = steps.take();
      assertEquals("test", first.getName());
      assertEquals(first, steps.take());
    }
  }

  @Test
  void aStepThatThrowsIsRepeated() {
    AtomicInteger calls = new AtomicInteger();
    try (Loop loop =
        loop(() -> {
          if (calls.incrementAndGet() == 1) {
            throw new IllegalStateException("planted");
          }
          proceed.release();
          return Loop.UNTIL_WOKEN;
        })) {
      loop.wake();
      proceed.acquireUninterruptibly();
      assertEquals(2, calls.get());
    }
  }

  @Test
  void aClosedLoopEndsAfterItsStepAndBeginsNoOther() throws InterruptedException {
    Loop loop = loop(this::block);
    loop.wake();
    Thread thread = steps.take();
    loop.wake();
    loop.close();
    assertFalse(loop.awaitEnd(Duration.ZERO));
    proceed.release();
    assertTrue(loop.awaitEnd(LONG));
    thread.join();
    loop.wake();
    assertTrue(steps.isEmpty());
  }

  @Test
  void aLoopWithoutAThreadEndsAtOnce() {
    Loop loop = loop(this::block);
    loop.close();
    assertTrue(loop.ended().isDone());
  }
}
