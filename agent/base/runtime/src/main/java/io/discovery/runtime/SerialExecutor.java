package io.discovery.runtime;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One thread for tasks and timers that share state. It starts with the first task. A task that
 * throws is logged and affects no other. The caller bounds the number of tasks. Any thread.
 */
public final class SerialExecutor implements Executor, AutoCloseable {
  private final String name;
  private final ScheduledThreadPoolExecutor executor;

  /**
   * Starts nothing yet.
   *
   * @param name of the thread, and in the log
   */
  public SerialExecutor(String name) {
    this.name = name;
    executor =
        new ScheduledThreadPoolExecutor(
            1, Threads.factory(name), new ThreadPoolExecutor.DiscardPolicy());
    executor.setRemoveOnCancelPolicy(true);
  }

  @Override
  public void execute(Runnable task) {
    try {
      executor.execute(Threads.logged(name, task));
    } catch (OutOfMemoryError e) {
      // The thread was refused, but the task is in the queue.
      ThreadStarter.SYSTEM.start(executor::prestartCoreThread);
    }
  }

  /** Runs a task after a delay. */
  public Scheduler.Timer after(Duration delay, Runnable task) {
    return timer(
        executor.schedule(
            Threads.logged(name, task), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS));
  }

  /** Runs a task again and again, each time after a pause. */
  public Scheduler.Timer every(Duration pause, Runnable task) {
    return timer(
        executor.scheduleWithFixedDelay(
            Threads.logged(name, task), pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS));
  }

  private static Scheduler.Timer timer(Future<?> scheduled) {
    return () -> scheduled.cancel(false);
  }

  /** Interrupts the current task, and drops all waiting and later ones. */
  @Override
  public void close() {
    var _ = executor.shutdownNow();
  }
}
