package io.discovery.runtime;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A pool whose tasks wait in order while no thread can be started. */
final class ThreadPool extends ThreadPoolExecutor {
  /** Applies only after {@link #allowCoreThreadTimeOut}. */
  private static final long IDLE_SECONDS = 10;

  private final Runnable addThread = this::prestartCoreThread;

  ThreadPool(String name, int threads, int waiting, RejectedExecutionHandler ifFull) {
    super(
        threads,
        threads,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(waiting),
        Threads.factory(name),
        ifFull);
  }

  /** The superclass hands the task to a new thread, and loses it if that thread is refused. */
  @Override
  public void execute(Runnable task) {
    if (isShutdown() || !getQueue().offer(task) || (isShutdown() && remove(task))) {
      getRejectedExecutionHandler().rejectedExecution(task, this);
    } else {
      ThreadStarter.SYSTEM.start(addThread);
    }
  }
}
