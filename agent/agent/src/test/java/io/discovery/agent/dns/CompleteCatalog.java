package io.discovery.agent.dns;

import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Registry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A catalog that needs no fetches. */
record CompleteCatalog(Supplier<Registry> published) implements DnsCatalog {
  @Override
  public Registry registry(Topic topic) {
    return published.get();
  }

  @Override
  public CompletionStage<?> fetch(Topic topic) {
    return CompletableFuture.completedStage(null);
  }
}
