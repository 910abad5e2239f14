package io.discovery.cli.kv;

import io.discovery.command.ApiException;
import io.discovery.command.Verb;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs only while a lock is held: it is stopped when the lock is lost, and the lock
 * is released after the process has ended. {@link #end} may be called by any thread and more than
 * once.
 */
final class LockedProcess {
  /** Time until another session can acquire a lost lock, s; see {@link Lock}. */
  private static final long GRACE_S = 5;

  private final Lock lock;
  private final PrintWriter err;
  private volatile @Nullable Process process;
  private volatile boolean lost;
  private boolean ended;

  LockedProcess(Lock lock, PrintWriter err) {
    this.lock = lock;
    this.err = err;
  }

  /** Runs the process while the lock is held, and returns its exit status. */
  int run(ProcessBuilder builder) throws InterruptedException {
    Process started = start(builder);
    if (started == null) {
      return Verb.FAILED;
    }
    Threads.startVirtual("lock-watch", () -> watch(started));
    return started.waitFor();
  }

  /** Starts the process; returns null after {@link #end}. */
  private synchronized @Nullable Process start(ProcessBuilder builder) {
    if (ended) {
      return null;
    }
    try {
      Process started = builder.start();
      process = started;
      return started;
    } catch (IOException e) {
      throw new ApiException("Error executing handler: " + e.getMessage());
    }
  }

  /** Returns whether the process was stopped because the lock was lost. */
  boolean isLost() {
    return lost;
  }

  private void watch(Process running) {
    String why = lock.awaitLoss();
    // After the process has ended, the lock is released as well: that is no loss.
    if (running.isAlive()) {
      lost = true;
      err.println("The lock is lost, so the command is being stopped. Cause: " + why);
      stop(running);
    }
  }

  private static void stop(Process running) {
    List<ProcessHandle> all =
        Stream.concat(running.descendants(), Stream.of(running.toHandle())).toList();
    all.forEach(ProcessHandle::destroy);
    try {
      boolean _ = running.waitFor(GRACE_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    all.forEach(ProcessHandle::destroyForcibly);
  }

  /** Stops the process and then releases the lock. */
  synchronized void end() {
    if (ended) {
      return;
    }
    ended = true;
    Process running = process;
    if (running != null && running.isAlive()) {
      stop(running);
    }
    try {
      lock.end();
    } catch (ApiException e) {
      err.println("The lock could not be released (it expires within a minute): " + e.getMessage());
    }
  }
}
