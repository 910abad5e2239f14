package io.discovery.server.replica;

import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Writes that wait until this server has applied their entry too. The next read at this server must
 * show what the leader has acknowledged. Any thread.
 */
final class ApplyWaiters {
  /**
   * A follower is one round trip behind the leader. A follower that is further behind does not
   * delay writes for longer than this.
   */
  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * Interval at which one timer ends the overdue waiters. A timer for each write would wake another
   * thread each time.
   */
  static final long SWEEP_MILLIS = 250;

  private static final long SWEEPS_TO_TIMEOUT = TIMEOUT_MILLIS / SWEEP_MILLIS;

  /**
   * @param lastSweep number of the sweep that ends it
   */
  private record Waiter(long index, long lastSweep, CompletableFuture<Boolean> done) {}

  private final Executor afterInterval;
  private final PriorityQueue<Waiter> waiters =
      new PriorityQueue<>(Comparator.comparingLong(Waiter::index));
  private long applied;
  private long sweeps;
  private boolean sweepScheduled;

  ApplyWaiters(Scheduler scheduler) {
    this((Executor) task -> scheduler.after(Duration.ofMillis(SWEEP_MILLIS), task));
  }

  /**
   * @param afterInterval runs a task after {@link #SWEEP_MILLIS}
   */
  ApplyWaiters(Executor afterInterval) {
    this.afterInterval = afterInterval;
  }

  /** Completes the waiters of all entries up to this index, which are published. */
  void reached(long index) {
    while (true) {
      Waiter next;
      synchronized (waiters) {
        applied = Math.max(applied, index);
        next = waiters.peek();
        if (next == null || next.index() > applied) {
          return;
        }
        waiters.remove();
      }
      next.done().complete(true);
    }
  }

  /**
   * Completes with true when the entry is applied on this server, or with false after a timeout;
   * never exceptionally.
   */
  CompletionStage<Boolean> await(long index) {
    synchronized (waiters) {
      if (index <= applied) {
        return CompletableFuture.completedStage(true);
      }
      Waiter waiter = new Waiter(index, sweeps + SWEEPS_TO_TIMEOUT, new CompletableFuture<>());
      waiters.add(waiter);
      scheduleSweep();
      return waiter.done();
    }
  }

  private void scheduleSweep() {
    if (!sweepScheduled && !waiters.isEmpty()) {
      sweepScheduled = true;
      afterInterval.execute(this::sweep);
    }
  }

  private void sweep() {
    List<Waiter> overdue = new ArrayList<>();
    synchronized (waiters) {
      sweeps++;
      sweepScheduled = false;
      waiters.removeIf(each -> each.lastSweep() <= sweeps && overdue.add(each));
      scheduleSweep();
    }
    overdue.forEach(each -> each.done().complete(false));
  }
}
