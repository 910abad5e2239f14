package io.discovery.agent;

import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Stops the started parts in the opposite order. Any thread. */
final class ShutdownStack {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** How long to wait for a part to stop, ms. After that, the end of the process stops it. */
  static final long STOP_TIMEOUT_MS = 800;

  /** How long to wait for a start to end, ms. Opening a large log may take longer. */
  private static final long START_TIMEOUT_MS = 2000;

  private final Deque<Part> started = new ArrayDeque<>();
  private final Lock starting = new ReentrantLock();
  private volatile boolean stopRequested;
  private boolean stopped;

  /** Stops one part. */
  interface Part {
    void stop() throws Exception;
  }

  /** Starts parts and adds each one with {@link #started}. */
  interface Start {
    void run() throws IOException;
  }

  /**
   * Runs a start. If {@link #stop} is called meanwhile, the start ends when it adds its next part,
   * and the parts are stopped after that: the start still uses them.
   */
  void start(Start start) throws IOException {
    starting.lock();
    try {
      start.run();
    } finally {
      starting.unlock();
    }
  }

  /**
   * Adds a part that was started.
   *
   * @throws IOException if the agent is stopping; the part is then stopped, too
   */
  void started(Part part) throws IOException {
    boolean late;
    synchronized (started) {
      late = stopped;
      if (!late) {
        started.push(part);
      }
    }
    if (late) {
      stop(part);
    }
    if (stopRequested) {
      throw new IOException("the agent was stopped during its start");
    }
  }

  /** Starts a loop that runs until the agent stops. */
  void run(String name, Loop.Step step) throws IOException {
    Loop loop = Scheduler.SYSTEM.loop(name, step);
    started(loop::close);
    loop.wake();
  }

  /** Stops all parts. A part that is added later is stopped at once. */
  void stop() {
    stopRequested = true;
    awaitEndOfStart();
    List<Part> parts;
    synchronized (started) {
      stopped = true;
      parts = List.copyOf(started);
      started.clear();
    }
    parts.forEach(ShutdownStack::stop);
  }

  private void awaitEndOfStart() {
    try {
      if (starting.tryLock(START_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        starting.unlock();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until a part has stopped, but not longer than {@link #STOP_TIMEOUT_MS}. */
  static void await(CompletionStage<?> stopping) throws Exception {
    Object _ = stopping.toCompletableFuture().get(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  /** Waits until a part has stopped, but not longer than {@link #STOP_TIMEOUT_MS}. */
  static void await(Future<?> stopping) throws Exception {
    Object _ = stopping.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  private static void stop(Part part) {
    try {
      part.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOG.log(
          System.Logger.Level.WARNING, "a component of the agent did not shut down cleanly: " + e);
    }
  }
}
