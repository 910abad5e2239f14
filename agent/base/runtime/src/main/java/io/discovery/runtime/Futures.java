package io.discovery.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The JDK does not pass a cancellation on to the stage before, so its call would stay open. */
public final class Futures {
  private Futures() {}

  /** Like {@link CompletableFuture#thenApply}, but cancelling the result cancels the source. */
  public static <T, R> CompletableFuture<R> map(CompletableFuture<T> source, Function<T, R> then) {
    CompletableFuture<R> result = source.thenApply(then);
    var _ = result.whenComplete((_, _) -> source.cancel(false));
    return result;
  }
}
