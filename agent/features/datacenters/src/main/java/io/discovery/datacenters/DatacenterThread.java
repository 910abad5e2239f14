package io.discovery.datacenters;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread on which the state of other datacenters changes. It starts with the first task. */
final class DatacenterThread implements Executor {
  private static final System.Logger LOG = System.getLogger("io.discovery.datacenters");

  /** Its queue is bounded by the numbers of calls and of waiting queries. */
  private final ScheduledThreadPoolExecutor executor =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().name("datacenters").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  DatacenterThread() {
    executor.setRemoveOnCancelPolicy(true);
  }

  @Override
  public void execute(Runnable task) {
    executor.execute(logged(task));
  }

  ScheduledFuture<?> after(long nanos, Runnable task) {
    return executor.schedule(logged(task), nanos, TimeUnit.NANOSECONDS);
  }

  ScheduledFuture<?> every(long millis, Runnable task) {
    return executor.scheduleWithFixedDelay(logged(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  /** The executor would hide the failure, and never run a periodic task again. */
  private static Runnable logged(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.ERROR, "task for other datacenters failed; report this bug", e);
      }
    };
  }

  void close() {
    executor.shutdownNow();
  }
}
