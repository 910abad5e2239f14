package io.discovery.local.why;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.os.Failures;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a topic.
 *
 * @param published contains the topic; null if this agent does not have it
 * @param failure why it could not be fetched; else empty
 */
record TopicRead(@Nullable PublishedState published, String failure, boolean fromDisk) {
  /** Longest wait for servers, s. They may be the cause of the problem that is being explained. */
  private static final long TIMEOUT_SECONDS = 3;

  /** Reads a topic, from servers if it is not available here. Never fails. */
  static CompletableFuture<TopicRead> of(CatalogAccess catalog, Topic topic) {
    List<Topic> topics = List.of(topic);
    PublishedState known = catalog.published(topics);
    if (known != null) {
      return CompletableFuture.completedFuture(new TopicRead(known, "", false));
    }
    return catalog
        .fetch(topics)
        .toCompletableFuture()
        .copy()
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .handle((_, failure) ->
            new TopicRead(
                catalog.published(topics), failure == null ? "" : reason(failure), false));
  }

  /** Prefers a view from the disk. Never fails. */
  CompletableFuture<TopicRead> orStored(CompletableFuture<Snapshot> stored) {
    return stored
        .thenApply(view -> new TopicRead(new PublishedState(view, 0, ""), failure, true))
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(_ -> this);
  }

  /** Why there is no published state. */
  String whyMissing() {
    return failure.isEmpty() ? "this agent's copy of the data is too old" : failure;
  }

  private static String reason(Throwable failure) {

    return Failures.cause(failure) instanceof TimeoutException
        ? "no answer for " + TIMEOUT_SECONDS + "s"
        : Failures.reason(failure);
  }
}
