package io.discovery.api;

import io.discovery.api.parts.Lifecycle;
import io.discovery.backend.CommandFailure;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A server without which its cluster would have no majority, so that it refuses to leave. */
final class RequiredServer implements Lifecycle {
  /** The lines that a reload returns for settings and definitions that are not in effect. */
  volatile Reloaded notInEffect = Reloaded.refusing(List.of());

  @Override
  public CompletionStage<?> catalogApplied() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletionStage<Reloaded> reload(boolean restarting) {
    return CompletableFuture.completedStage(notInEffect);
  }

  @Override
  public CompletionStage<@Nullable Void> leave(boolean force) {
    return force
        ? CompletableFuture.completedStage(null)
        : CompletableFuture.failedStage(
            new CommandFailure(CommandFailure.Kind.REFUSED, "leaving would stop the cluster"));
  }

  @Override
  public CompletionStage<@Nullable Void> canRestart() {
    return CompletableFuture.failedStage(
        new CommandFailure(CommandFailure.Kind.REFUSED, "it could not start"));
  }

  @Override
  public CompletionStage<@Nullable Void> restart() {
    return CompletableFuture.completedStage(null);
  }
}
