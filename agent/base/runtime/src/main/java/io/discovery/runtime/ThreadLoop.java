package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A loop with a thread of its own. It keeps the thread during pauses, because a host that has run
 * out of processes would refuse a new one.
 */
final class ThreadLoop implements Loop {
  private final String name;
  private final Step step;
  private final Scheduler scheduler;
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Time of the next step. */
  private long due = Scheduler.NEVER;

  private boolean hasThread;
  private boolean closed;

  ThreadLoop(String name, Step step, Scheduler scheduler) {
    this.name = name;
    this.step = new RetriedStep(name, step);
    this.scheduler = scheduler;
  }

  @Override
  public void wakeWithin(Duration delay) {
    long now = scheduler.nanos();
    long time = now + Math.min(TimeUnit.NANOSECONDS.convert(delay), Scheduler.NEVER - now);
    lock.lock();
    try {
      if (time < due) {
        due = time;
        schedule();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Makes sure that the thread waits for {@link #due}. */
  private void schedule() {
    if (hasThread) {
      changed.signal();
    } else if (!closed) {
      Threads.start(name, this::run);
      hasThread = true;
    }
  }

  private void run() {
    while (awaitStep()) {
      wakeWithin(step.run());
    }
    ended.complete(null);
  }

  /** Returns false if the loop is closed. */
  private boolean awaitStep() {
    lock.lock();
    try {
      for (long now = scheduler.nanos(); !closed && now < due; now = scheduler.nanos()) {
        try {
          long _ = changed.awaitNanos(due - now);
        } catch (InterruptedException e) {
          // A step has left the flag set. Only close() ends a loop.
        }
      }
      due = Scheduler.NEVER;
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      schedule();
      if (hasThread) {
        return;
      }
    } finally {
      lock.unlock();
    }
    ended.complete(null);
  }

  @Override
  public CompletableFuture<@Nullable Void> ended() {
    return ended;
  }
}
