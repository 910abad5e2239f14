package io.discovery.backend.clientrpc;

import io.discovery.acl.Permissions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.forwarding.TopicRequest;
import io.discovery.backend.forwarding.TopicUpdate;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.TopicView;
import io.discovery.runtime.Threads;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Calls of client agents that wait for a change of a topic. Any thread. */
final class TopicSubscribers {

  /**
   * After each response this thread pauses for one nanosecond per byte. A change of a topic that a
   * thousand agents follow must not delay the consensus messages on the servers' event loop.
   */
  private static final long NANOS_PER_BYTE = 1;

  /** Shorter pauses are added up, because the kernel makes each one some 50 µs longer. */
  private static final long MIN_PAUSE_NANOS = 1_000_000;

  private final CatalogAccess catalog;
  private final Supplier<@Nullable UUID> cluster;
  private final TopicViewCache views = new TopicViewCache();

  /** Used by the thread. */
  private long owedNanos;

  /** Extracts and encodes topics. Its queue is bounded by the number of calls in progress. */
  private final Executor thread = Threads.pool("topics", 1, Threads.UNBOUNDED);

  /**
   * @param cluster returns the cluster of the catalog, or null
   */
  TopicSubscribers(CatalogAccess catalog, Supplier<@Nullable UUID> cluster) {
    this.catalog = catalog;
    this.cluster = cluster;
  }

  /**
   * Completes once the content of a topic differs from what the client has. The caller cancels the
   * result if it no longer waits for it.
   *
   * @param timeoutMillis the timeout of the client, ms; the result completes before it in any case
   * @param permissions returns what the client may read at the time of the response
   * @param tickets keeps the rest of a long response and returns its number
   * @return the body of the response
   */
  CompletableFuture<byte[]> follow(
      TopicRequest request,
      int timeoutMillis,
      Function<Topic, Permissions> permissions,
      ToLongFunction<ResponsePart.Continuation> tickets) {
    UUID here = cluster.get();
    long seen = here != null && here.equals(request.cluster()) ? request.seen() : 0;
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    thread.execute(() -> check(request, seen, permissions, tickets, answer));
    // Completes a little earlier, so that the response arrives in time.
    return answer.completeOnTimeout(
        unchanged(here, 0, seen), timeoutMillis - timeoutMillis / 10, TimeUnit.MILLISECONDS);
  }

  private static byte[] unchanged(@Nullable UUID cluster, long index, long mark) {
    return ForwardingCodec.encode(new TopicUpdate(cluster, index, mark, null), _ -> 0);
  }

  private void check(
      TopicRequest request,
      long seen,
      Function<Topic, Permissions> permissions,
      ToLongFunction<ResponsePart.Continuation> tickets,
      CompletableFuture<byte[]> answer) {
    if (answer.isDone()) {
      return;
    }
    try {
      Snapshot snapshot = catalog.published().snapshot();
      long mark = TopicView.mark(snapshot, request.topic());
      if (mark > seen) {
        byte[] content =
            views.answer(
                snapshot,
                request.topic(),
                permissions.apply(request.topic()),
                cluster.get(),
                tickets);
        answer.complete(content);
        pause(content.length * NANOS_PER_BYTE);
      } else if (request.atOnce()) {
        // The client's content is newer than this server's state, so the server cannot confirm it
        // for any index.
        long holds = mark == seen ? snapshot.index() : 0;
        answer.complete(unchanged(cluster.get(), holds, seen));
      } else {
        watch(request, seen, snapshot, permissions, tickets, answer);
      }
    } catch (RuntimeException e) {
      answer.completeExceptionally(e);
    }
  }

  private void pause(long nanos) {
    owedNanos += nanos;
    if (owedNanos >= MIN_PAUSE_NANOS) {
      LockSupport.parkNanos(owedNanos);
      owedNanos = 0;
    }
  }

  private void watch(
      TopicRequest request,
      long seen,
      Snapshot snapshot,
      Function<Topic, Permissions> permissions,
      ToLongFunction<ResponsePart.Continuation> tickets,
      CompletableFuture<byte[]> answer) {
    for (Topic source : TopicView.sources(snapshot, request.topic())) {
      CatalogAccess.Watch watch =
          catalog.watch(
              source,
              seen,
              () -> thread.execute(() -> check(request, seen, permissions, tickets, answer)));
      var _ = answer.whenComplete((_, _) -> watch.cancel());
    }
  }
}
