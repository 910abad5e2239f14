package io.discovery.backend;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether this server is the leader. All methods may be called from any thread and return at
 * once.
 */
@FunctionalInterface
public interface Leadership {
  /** Returns whether this server assumed that it was the leader when the state was published. */
  boolean leads(PublishedState published);

  /**
   * Completes, on an unspecified thread, once it is certain that this server was the leader at some
   * moment since the call. Fails with {@link CommandFailure} if it was not, or if this cannot be
   * determined. For a sole voter it is certain at once, because no other server can become leader.
   */
  default CompletionStage<@Nullable Void> confirmed(PublishedState published) {
    return leads(published)
        ? CompletableFuture.completedStage(null)
        : CompletableFuture.failedStage(CommandFailure.noLeader());
  }
}
