package io.discovery.backend.forwarding;

import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Follows a route of the API for a {@link Loop}, by one blocking query at a time. Each step calls
 * {@link #receive} and then {@link #follow}. Used by that loop; times are monotonic, in
 * nanoseconds.
 */
public final class QueryFollower<T> {
  /**
   * Who follows.
   *
   * @param node in whose name the queries are sent
   * @param loop is woken when a query or a pause has ended
   */
  public record Owner(RequestForwarder api, String node, Loop loop) {}

  /** How a query has ended. */
  public sealed interface Result<T> {}

  /** The query was answered. */
  public record Answered<T>(T value) implements Result<T> {}

  /** There was no answer, or the parser has refused it. */
  public record Failed<T>(Throwable cause) implements Result<T> {
    public String why() {
      return String.valueOf(cause.getMessage());
    }
  }

  private record Query<T>(CompletableFuture<?> request, CompletableFuture<T> result) {}

  private final Duration retry;
  private final int maxBytes;
  private final BiFunction<ForwardedResponse, byte[], T> parser;
  private final ToLongFunction<T> indexOf;
  private final QueryCursor cursor = new QueryCursor();
  private @Nullable Query<T> open;
  private long pausedUntil = Long.MIN_VALUE;

  /**
   * @param retry the pause after a failure
   * @param maxBytes limit of a body
   * @param parser gets a response of any status and its whole body, on any thread; throws to refuse
   */
  public QueryFollower(
      Duration retry,
      int maxBytes,
      BiFunction<ForwardedResponse, byte[], T> parser,
      ToLongFunction<T> indexOf) {
    this.retry = retry;
    this.maxBytes = maxBytes;
    this.parser = parser;
    this.indexOf = indexOf;
  }

  /** Takes the result that has arrived; null if there is none. */
  public @Nullable Result<T> receive(long now) {
    Query<T> ended = open;
    if (ended == null || !ended.result().isDone()) {
      return null;
    }
    open = null;
    if (ended.result().isCompletedExceptionally()) {
      restartAfter(now, retry);
      return new Failed<>(ended.result().exceptionNow());
    }
    T value = ended.result().join();
    cursor.answered(indexOf.applyAsLong(value));
    return new Answered<>(value);
  }

  /** Sends the {@linkplain QueryCursor#next next query}, unless one is open or a pause lasts. */
  public void follow(long now, Owner owner, String target, String wait) {
    if (isPaused(now)) {
      owner.loop().wakeWithin(Duration.ofNanos(pausedUntil - now));
    } else if (open == null) {
      ForwardedRequest request =
          new ForwardedRequest(
              "GET", cursor.next(target, wait), List.of(), new byte[0], owner.node());
      CompletableFuture<ForwardedResponse> asked = owner.api().ask(request);
      CompletableFuture<T> result =
          asked.thenCompose(
              it -> it.body().whole(maxBytes).thenApply(body -> parser.apply(it, body)));
      open = new Query<>(asked, result);
      var _ = result.whenComplete((_, _) -> owner.loop().wake());
    }
  }

  /** Whether a query was sent whose result has not been taken. */
  public boolean isOpen() {
    return open != null;
  }

  public boolean isPaused(long now) {
    return now < pausedUntil;
  }

  /** Ends the open query without a result. The next one is answered at once. */
  public void cancel() {
    if (open != null) {
      open.request().cancel(false);
      open = null;
    }
    cursor.restart();
  }

  /** Like {@link #cancel}, and sends nothing for that time. */
  public void restartAfter(long now, Duration pause) {
    cancel();
    pausedUntil = now + pause.toNanos();
  }
}
