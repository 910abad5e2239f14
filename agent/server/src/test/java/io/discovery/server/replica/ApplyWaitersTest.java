package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ApplyWaitersTest {
  private final Deque<Runnable> timers = new ArrayDeque<>();
  private final ApplyWaiters waiters = new ApplyWaiters(timers::add);

  private CompletableFuture<Boolean> await(long index) {
    return waiters.await(index).toCompletableFuture();
  }

  private void pass(long millis) {
    for (long i = 0; i < millis / ApplyWaiters.SWEEP_MILLIS; i++) {
      timers.remove().run();
    }
  }

  @Test
  void aWriteWaitsUntilItsEntryIsApplied() {
    CompletableFuture<Boolean> later = await(8);
    CompletableFuture<Boolean> earlier = await(7);
    waiters.reached(7);
    assertTrue(earlier.resultNow());
    assertFalse(later.isDone());
    assertTrue(await(7).resultNow());
  }

  @Test
  void eachWriteWaitsForOneSecondAtMost() {
    CompletableFuture<Boolean> first = await(8);
    pass(750);
    assertFalse(first.isDone());
    CompletableFuture<Boolean> second = await(7);
    pass(250);
    assertFalse(first.resultNow());
    assertFalse(second.isDone());
    pass(750);
    assertFalse(second.resultNow());
  }

  @Test
  void allWritesShareOneTimerThatEndsWithThem() {
    for (int index = 1; index <= 100; index++) {
      var _ = await(index);
    }
    assertEquals(1, timers.size());
    waiters.reached(100);
    pass(ApplyWaiters.SWEEP_MILLIS);
    assertTrue(timers.isEmpty());
  }
}
