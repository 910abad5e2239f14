package io.discovery.runtime;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;

/**
 * Starts threads, and tries again while a limit such as {@code TasksMax} refuses them. For the
 * caller, a refused thread is only a slow one, so it needs no cleanup. Any thread.
 */
public final class ThreadStarter {
  /** Starts the threads of {@link Threads}. */
  public static final ThreadStarter SYSTEM = new ThreadStarter(Scheduler.SYSTEM);

  /** The JVM prints two lines for each refusal. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** A script needs the thread that starts it, its shell, and the shell's children. */
  private static final int PROBE_THREADS = 4;

  /** Many checks may fail at once, and their probes must not take the last threads. */
  private static final Duration PROBE_VALID = Duration.ofMillis(100);

  private final Scheduler scheduler;
  private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
  private long delayedAt = Long.MIN_VALUE;
  private long roomUntil;

  ThreadStarter(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Runs a call that starts a thread: now, or after the earlier refused ones. A call that is
   * already waiting is not added again.
   */
  synchronized void start(Runnable call) {
    if (!waiting.isEmpty()) {
      waiting.add(call);
    } else if (!succeeds(call)) {
      waiting.add(call);
      scheduler.after(RETRY, this::retry);
    }
  }

  private synchronized void retry() {
    delayedAt = scheduler.nanos();
    while (!waiting.isEmpty() && succeeds(waiting.getFirst())) {
      waiting.removeFirst();
    }
    if (!waiting.isEmpty()) {
      scheduler.after(RETRY, this::retry);
    }
  }

  private boolean succeeds(Runnable call) {
    try {
      call.run();
      return true;
    } catch (OutOfMemoryError e) {
      // This is how the JVM reports that pthread_create has failed.
      delayedAt = scheduler.nanos();
      return false;
    }
  }

  /**
   * Returns whether a thread was refused, or has waited, since a time of {@link Scheduler#nanos}.
   */
  public synchronized boolean wasLimitedSince(long time) {
    return !waiting.isEmpty() || delayedAt >= time;
  }

  /** Returns whether the limits leave room for a script. Threads and processes share them. */
  public synchronized boolean hasRoom() {
    if (scheduler.nanos() < roomUntil) {
      return true;
    }
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    boolean room = true;
    for (int i = 0; room && i < PROBE_THREADS; i++) {
      room = succeeds(Threads.factory("probe").newThread(end::join)::start);
    }
    end.complete(room);
    roomUntil = room ? scheduler.nanos() + PROBE_VALID.toNanos() : 0;
    return room;
  }
}
