package io.discovery.api.http;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Topic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A blocking query for a handler that reads several parts of a snapshot, and caches no answer. */
public final class TopicWait {
  private TopicWait() {}

  /**
   * Runs {@code answer} once the state is as new as the client requires, and a topic has a higher
   * index than the request or its wait is over.
   */
  public static void then(
      HttpExchange exchange, CatalogAccess catalog, Supplier<List<Topic>> topics, Runnable answer) {
    ReadOptions options = ReadOptions.of(exchange.query());
    options.whenCurrent(
        exchange,
        catalog,
        () -> {
          CompletableFuture<Boolean> over = new CompletableFuture<>();
          List<CatalogAccess.Watch> watches =
              topics.get().stream()
                  .map(topic -> catalog.watch(topic, options.index(), () -> over.complete(true)))
                  .toList();
          long timer = exchange.later(options.maxWait(), () -> over.complete(false));
          exchange.response().onClose(() -> over.complete(false));
          exchange.after(
              over,
              _ -> {
                exchange.cancel(timer);
                watches.forEach(CatalogAccess.Watch::cancel);
                if (!exchange.response().isOver()) {
                  exchange.reauthenticated(answer);
                }
              });
        });
  }
}
