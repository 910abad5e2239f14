package io.discovery.backend.topics;

import io.discovery.backend.CatalogAccess;
import io.discovery.federation.Publisher;
import io.discovery.federation.Update;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A poll that a server holds until it has news or its time is over. */
public final class HeldPoll<T> {
  /**
   * An attempt to answer.
   *
   * @param updates the result of {@link Publisher#answer}
   * @param watch has a task run, on any thread, once another attempt may have news
   */
  public record Attempt(
      @Nullable List<Update> updates, Function<Runnable, CatalogAccess.Watch> watch) {}

  /** The topics of one poll. Called by the thread that answers it. */
  public interface Source {
    /**
     * Tries to answer from the present topics.
     *
     * @throws CommandFailure if this server must not answer now
     */
    Attempt attempt(boolean mayWait);

    /** Runs the first or the last attempt to answer, once the source is prepared for it. */
    default void prepare(boolean first, Runnable attempt) {
      attempt.run();
    }
  }

  private final Executor thread;
  private final Source source;
  private final Function<List<Update>, T> encoding;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private CatalogAccess.Watch watch = () -> {};

  private HeldPoll(Executor thread, Source source, Function<List<Update>, T> encoding) {
    this.thread = thread;
    this.source = source;
    this.encoding = encoding;
  }

  /**
   * Answers a poll. Any thread; the caller cancels the result if it no longer waits for it.
   *
   * @param thread runs one task at a time, among them {@code encoding}
   * @param hold time after which it answers without news
   */
  public static <T> CompletableFuture<T> answer(
      Scheduler scheduler,
      Executor thread,
      Source source,
      Duration hold,
      Function<List<Update>, T> encoding) {
    HeldPoll<T> held = new HeldPoll<>(thread, source, encoding);
    thread.execute(() -> source.prepare(true, () -> held.attempt(true)));
    Scheduler.Timer end =
        scheduler.after(
            hold, () -> thread.execute(() -> source.prepare(false, () -> held.attempt(false))));
    var _ =
        held.result.whenComplete((_, failure) -> {
          end.cancel();
          if (failure != null) {
            thread.execute(() -> held.watch.cancel());
          }
        });
    return held.result;
  }

  private void attempt(boolean mayWait) {
    watch.cancel();
    if (result.isDone()) {
      return;
    }
    try {
      Attempt attempt = source.attempt(mayWait);
      List<Update> updates = attempt.updates();
      if (updates != null) {
        result.complete(encoding.apply(updates));
      } else {
        watch = attempt.watch().apply(() -> thread.execute(() -> attempt(true)));
      }
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
    }
  }
}
