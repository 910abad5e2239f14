package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A loop on a thread that has other work too, such as an event loop. Its steps must not block. */
public final class ExecutorLoop implements Loop {
  private final Step step;
  private final ScheduledExecutorService thread;
  private final Runnable task = this::run;
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

  /** Time of the next step. */
  private long due = Scheduler.NEVER;

  /** Most steps only postpone the next one, so a timer that is too early is kept. */
  private @Nullable Future<?> timer;

  private long timerAt = Scheduler.NEVER;

  /** Whether a step runs or waits for the thread. */
  private boolean active;

  private boolean closed;

  /**
   * @param name in the log
   * @param thread runs one task at a time
   */
  public ExecutorLoop(String name, Step step, ScheduledExecutorService thread) {
    this.step = new RetriedStep(name, step);
    this.thread = thread;
  }

  @Override
  public synchronized void wakeWithin(Duration delay) {
    long now = Scheduler.SYSTEM.nanos();
    due = Math.min(due, now + Math.min(TimeUnit.NANOSECONDS.convert(delay), Scheduler.NEVER - now));
    if (active || closed) {
      return;
    }
    try {
      if (due <= now) {
        thread.execute(task);
        active = true;
      } else if (due < timerAt) {
        cancelTimer();
        timer = thread.schedule(this::timerFired, due - now, TimeUnit.NANOSECONDS);
        timerAt = due;
      }
    } catch (RejectedExecutionException e) {
      close();
    }
  }

  private synchronized void timerFired() {
    cancelTimer();
    wakeWithin(UNTIL_WOKEN);
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
    timerAt = Scheduler.NEVER;
  }

  private void run() {
    stepped(begin() ? step.run() : UNTIL_WOKEN);
  }

  private synchronized boolean begin() {
    due = Scheduler.NEVER;
    return !closed;
  }

  private synchronized void stepped(Duration pause) {
    active = false;
    if (closed) {
      close();
    } else {
      wakeWithin(pause);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    cancelTimer();
    if (!active) {
      // Dependent stages may block, and may stop the executor.
      Threads.SHARED.execute(() -> ended.complete(null));
    }
  }

  @Override
  public CompletableFuture<@Nullable Void> ended() {
    return ended;
  }
}
