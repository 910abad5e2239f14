package io.discovery.agent;

import io.discovery.local.LocalLoop;
import io.discovery.localstate.definition.Declaration;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes definitions to the local state once the agent listens. Checks start with their
 * definitions, so a check that uses this agent's DNS or HTTP would otherwise fail at every restart.
 */
final class FirstDefinitions {
  /** Longest time for which requests wait for the files, s: a file system may block. */
  private static final long WAIT_SECONDS = 5;

  private final LocalLoop local;
  private final CompletableFuture<@Nullable Void> listening = new CompletableFuture<>();
  private final CompletableFuture<@Nullable Void> loaded = new CompletableFuture<>();
  private CompletableFuture<?> passed = listening;

  FirstDefinitions(LocalLoop local) {
    this.local = local;
  }

  /** Passes them on in the order of the calls; at once if the agent listens. One thread. */
  void inEffect(SortedMap<String, Declaration> byPath, boolean incomplete) {
    passed =
        passed.whenComplete((_, _) -> {
          var _ = local.definitionsInEffect(byPath, incomplete).thenAccept(loaded::complete);
        });
  }

  /** Called when the ports for clients are bound. */
  void listening() {
    listening.complete(null);
  }

  /** Completes when the definitions of the start are in the local state. */
  CompletableFuture<@Nullable Void> loaded() {
    return loaded;
  }

  /** Completes at the same time, or when requests have waited long enough. */
  CompletableFuture<?> loadedOrOverdue() {
    return listening.thenCompose(
        _ -> loaded.copy().completeOnTimeout(null, WAIT_SECONDS, TimeUnit.SECONDS));
  }
}
