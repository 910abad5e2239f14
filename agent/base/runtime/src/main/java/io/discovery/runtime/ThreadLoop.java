package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A loop with a thread of its own. During a long pause a timer takes the place of the thread. */
final class ThreadLoop implements Loop {
  private final String name;
  private final Step step;
  private final Scheduler scheduler;
  private final long idleNanos;
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Time of the next step. */
  private long due = Scheduler.NEVER;

  private boolean hasThread;
  private boolean closed;
  private Scheduler.@Nullable Timer timer;

  /**
   * @param idle the longest time for which the thread waits
   */
  ThreadLoop(String name, Step step, Scheduler scheduler, Duration idle) {
    this.name = name;
    this.step = new RetriedStep(name, step);
    this.scheduler = scheduler;
    idleNanos = idle.toNanos();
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

  /** Makes sure that the thread or a timer waits for {@link #due}. */
  private void schedule() {
    if (hasThread) {
      changed.signal();
      return;
    }
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    if (closed || due == Scheduler.NEVER) {
      return;
    }
    Duration left = scheduler.until(due);
    if (left.isZero()) {
      Threads.start(name, this::run);
      hasThread = true;
    } else {
      timer = scheduler.after(left, this::timerFired);
    }
  }

  private void timerFired() {
    lock.lock();
    try {
      schedule();
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    while (awaitStep()) {
      wakeWithin(step.run());
    }
  }

  /** Returns false if the thread is no longer needed. */
  private boolean awaitStep() {
    lock.lock();
    try {
      long now = scheduler.nanos();
      for (long end = now + idleNanos; !closed && now < Math.min(due, end); ) {
        try {
          long _ = changed.awaitNanos(Math.min(due, end) - now);
        } catch (InterruptedException e) {
          // A step has left the flag set. Only close() ends a loop.
        }
        now = scheduler.nanos();
      }
      if (!closed && now >= due) {
        due = Scheduler.NEVER;
        return true;
      }
      hasThread = false;
      schedule();
      if (!closed) {
        return false;
      }
    } finally {
      lock.unlock();
    }
    ended.complete(null);
    return false;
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
