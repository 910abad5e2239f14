package io.discovery.checks;

import io.vertx.core.Context;
import io.vertx.core.http.HttpClientRequest;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of a network check, or one request. It ends once, by a result, by its timeout or by a
 * cancellation, and then releases its connection. Confined to one Vert.x context.
 *
 * @param <R> the type of its result
 */
final class NetworkProbe<R> implements CheckRun {
  private final Context context;
  private final Consumer<R> done;
  private final long deadline;
  private long timer = -1;
  private Runnable release = () -> {};
  private boolean over;

  NetworkProbe(Context context, Duration timeout, Consumer<R> done) {
    this.context = context;
    this.done = done;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  Context context() {
    return context;
  }

  boolean over() {
    return over;
  }

  /** Remaining time, ms; at least 1. */
  int remaining() {
    return Math.clamp((deadline - System.nanoTime()) / 1_000_000, 1, Integer.MAX_VALUE);
  }

  /**
   * Sets the result for the case that the timeout expires from now on. Every run calls this before
   * it first waits.
   */
  void onTimeout(Supplier<R> result) {
    if (!over) {
      context.owner().cancelTimer(timer);
      timer = context.owner().setTimer(remaining(), _ -> end(result.get()));
    }
  }

  /** Sets what releases the connection at the end; runs it at once if the run has ended. */
  void releaseAtEnd(Runnable action) {
    if (over) {
      action.run();
    } else {
      release = action;
    }
  }

  /** The same for the connection of a request. */
  void closeAtEnd(HttpClientRequest request) {
    releaseAtEnd(() -> {
      var _ = request.connection().close();
    });
  }

  void end(R result) {
    if (finish()) {
      done.accept(result);
    }
  }

  private boolean finish() {
    if (over) {
      return false;
    }
    over = true;
    context.owner().cancelTimer(timer);
    release.run();
    return true;
  }

  /** Callable from any thread. */
  @Override
  public void cancel() {
    context.runOnContext(_ -> finish());
  }
}
