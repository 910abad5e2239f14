package io.discovery.checks;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a network check. It ends once, by a result, by its timeout or by a cancellation, and
 * then releases its connection. Confined to one Vert.x context.
 */
final class NetworkProbe implements CheckRun {
  private final Vertx vertx;
  private final Context context;
  private final Consumer<CheckResult> done;
  private final long deadline;
  private final long timer;
  private Supplier<CheckResult> timeoutResult = () -> CheckResult.critical("i/o timeout");
  private @Nullable Runnable release;
  private boolean over;

  /** Called on the context. */
  NetworkProbe(Vertx vertx, Context context, Duration timeout, Consumer<CheckResult> done) {
    this.vertx = vertx;
    this.context = context;
    this.done = done;
    this.deadline = System.nanoTime() + timeout.toNanos();
    this.timer = vertx.setTimer(Math.max(1, timeout.toMillis()), _ -> end(timeoutResult.get()));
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

  /** Sets the result for the case that the timeout expires from now on. */
  void onTimeout(Supplier<CheckResult> result) {
    timeoutResult = result;
  }

  /** Sets what releases the connection at the end; runs it at once if the run has ended. */
  void releaseAtEnd(Runnable action) {
    if (over) {
      action.run();
    } else {
      release = action;
    }
  }

  void end(CheckResult result) {
    if (finish()) {
      done.accept(result);
    }
  }

  private boolean finish() {
    if (over) {
      return false;
    }
    over = true;
    vertx.cancelTimer(timer);
    if (release != null) {
      release.run();
    }
    return true;
  }

  /** Callable from any thread. */
  @Override
  public void cancel() {
    context.runOnContext(_ -> finish());
  }
}
