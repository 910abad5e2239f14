package io.discovery.watches;

import io.discovery.backend.forwarding.QueryCursor;
import io.discovery.command.ApiException;
import io.discovery.command.Response;
import io.discovery.runtime.retry.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** The loop of one watch, on its own thread; ends when the thread is interrupted. */
final class WatchLoop implements Runnable {
  private static final System.Logger LOG = System.getLogger("io.discovery.watches");

  /** How long a query waits for a change if no other agent waits for this one. */
  private static final Duration WAIT = Duration.ofMinutes(10);

  /** How long a query waits if a session must be renewed in between: see {@link HandlerLock}. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(10);

  /** Pause between two queries, ms, so that a burst is one change. */
  private static final long BURST_MILLIS = 50;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
  private static final Duration MAX_RETRY = Duration.ofMinutes(5);

  /** An event asks for an action now, which must not surprise anybody hours later. */
  private static final Duration LAST_RETRY_OF_EVENTS = Duration.ofSeconds(32);

  private final Watch watch;
  private final LocalApi api;
  private final WatchHandlers handlers;
  private final HandlerLock lock;
  private ChangeDetector changes;
  private final QueryCursor cursor = new QueryCursor();
  private final Backoff pauses = new Backoff(FIRST_PAUSE, MAX_PAUSE);
  private final Backoff retries = new Backoff(FIRST_RETRY, MAX_RETRY);

  /** The data for which the handler has failed, and when it runs again, ns; empty if none. */
  private String retried = "";

  private long retryAt;

  /** Why the last run has failed; empty if it has not. */
  private volatile String failure = "";

  final LongAdder done = new LongAdder();
  final LongAdder failed = new LongAdder();

  WatchLoop(Watch watch, LocalApi api, WatchHandlers handlers, ChangeDetector changes) {
    this.watch = watch;
    this.api = api;
    this.handlers = handlers;
    lock = new HandlerLock(api, watch);
    this.changes = changes;
  }

  /** Why changes are not handled; empty if they are. Any thread. */
  String problem() {
    return api.isDenied() ? "the watch lacks a permission" : failure;
  }

  @Override
  public void run() {
    try {
      while (true) {
        try {
          switch (watch.scope()) {
            case AGENT -> follow();
            case CLUSTER -> followWithLock();
          }
        } catch (IOException | ApiException e) {
          pauseAfter(e);
        }
      }
    } catch (InterruptedException e) {
      // The watch was removed, or the agent stops.
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "an internal error has stopped the watch on " + watch.title(),
          e);
    }
  }

  /**
   * Pauses after a failure: no leader, no server, or too many requests. Only the first is logged.
   */
  private void pauseAfter(Exception why) throws InterruptedException {
    System.Logger.Level first =
        api.isDenied() ? System.Logger.Level.WARNING : System.Logger.Level.INFO;
    LOG.log(
        pauses.hasBegun() ? System.Logger.Level.DEBUG : first,
        "the watch on " + watch.title() + " is paused and will be retried: " + why.getMessage());
    cursor.restart();
    Thread.sleep(pauses.next());
  }

  private void follow() throws IOException, InterruptedException {
    while (true) {
      poll(WAIT);
    }
  }

  private void followWithLock() throws IOException, InterruptedException {
    try {
      // The lock is still held if the servers could not be told what was handled.
      if (!lock.renew()) {
        // The agent with the lock reports the failures.
        failure = "";
        changes = lock.await();
      }
      cursor.restart();
      while (lock.renew()) {
        poll(SHORT_WAIT);
        lock.read();
        lock.store(changes);
      }
    } catch (InterruptedException e) {
      // A failure below must not hide it.
      Thread.currentThread().interrupt();
      throw e;
    } finally {
      // Otherwise the next agent would wait for the end of the session, and repeat the last run.
      // The interrupt is cleared, because an interrupted thread cannot send a request.
      boolean interrupted = Thread.interrupted();
      try {
        lock.store(changes);
        lock.release();
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  private void poll(Duration longest) throws IOException, InterruptedException {
    Duration wait =
        retried.isEmpty()
            ? longest
            : Duration.ofNanos(Math.clamp(retryAt - System.nanoTime(), 0, longest.toNanos()));
    String target = cursor.next(watch.view().target(), (wait.toMillis() + 1) + "ms");
    Response answer = api.ask("GET", target, "");
    pauses.reset();
    cursor.answered(answer.index());
    String data = changes.seen(watch.view().shown(answer.status(), answer.body()));
    if (data == null) {
      // Another agent may have handled it.
      retried = "";
    } else if (isDue() && (watch.scope() == Watch.Scope.AGENT || lock.renew())) {
      // The lock may have passed to another agent while the query waited.
      handle(answer.index(), data);
    }
    Thread.sleep(BURST_MILLIS);
  }

  private boolean isDue() {
    return !changes.pending().equals(retried) || System.nanoTime() - retryAt >= 0;
  }

  private void scheduleRetry() {
    if (watch.view().type() == WatchQuery.Type.EVENT
        && retries.peek().compareTo(LAST_RETRY_OF_EVENTS) > 0) {
      finish();
      return;
    }
    changes.failed();
    retried = changes.pending();
    retryAt = System.nanoTime() + retries.next().toNanos();
  }

  private void finish() {
    changes.handled();
    retried = "";
    retries.reset();
  }

  private void handle(long index, String data) throws InterruptedException {
    try {
      handlers.run(watch.handler(), index, data);
      finish();
      failure = "";
      done.increment();
      LOG.log(System.Logger.Level.DEBUG, () -> "watch handled watch=" + watch.title());
    } catch (HandlerFailure e) {
      scheduleRetry();
      failure = String.valueOf(e.getMessage());
      failed.increment();
      LOG.log(
          System.Logger.Level.WARNING,
          "watch handler failed (watch="
              + watch.title()
              + " index="
              + Long.toUnsignedString(index)
              + "): "
              + e.getMessage()
              + (e.output().isEmpty() ? "" : ": " + e.output()));
    }
  }
}
