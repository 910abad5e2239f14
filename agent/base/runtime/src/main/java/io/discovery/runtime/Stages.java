package io.discovery.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Waits for several asynchronous results. */
public final class Stages {
  private Stages() {}

  /** Completes when all have completed, and fails if one has failed. */
  public static CompletableFuture<?> all(Stream<? extends CompletionStage<?>> stages) {
    return CompletableFuture.allOf(
        stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
  }
}
