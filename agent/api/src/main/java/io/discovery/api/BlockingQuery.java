package io.discovery.api;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.ReadOptions;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.List;

/**
 * A blocking query: the client waits until the data that it reads has changed. Level-triggered: the
 * query stores topics and an index, and when it is woken, it compares the newest state. It ends
 * with an answer, at its timeout, or when the client disconnects. Belongs to one event loop.
 */
final class BlockingQuery {
  private final CatalogReadHandler reads;
  private final CatalogAccess catalog;
  private final Context loop;
  private final HttpExchange exchange;
  private final CatalogRead read;
  private final ReadOptions options;
  private final List<CatalogAccess.Watch> watches = new ArrayList<>();

  /** The index beyond which the query is woken. */
  private long seen;

  private long timer;
  private boolean ended;

  BlockingQuery(
      CatalogReadHandler reads,
      CatalogAccess catalog,
      Context loop,
      HttpExchange exchange,
      CatalogRead read,
      ReadOptions options) {
    this.reads = reads;
    this.catalog = catalog;
    this.loop = loop;
    this.exchange = exchange;
    this.read = read;
    this.options = options;
  }

  /** Starts to wait; {@code jitterMillis} is added to the client's wait time. */
  void start(Snapshot state, long jitterMillis) {
    seen = Math.max(options.index(), read.index(state));
    long millis = Math.max(1, options.maxWait().toMillis() + jitterMillis);
    timer = loop.owner().setTimer(millis, ignored -> answer());
    exchange.response().onClose(this::end);
    watch();
  }

  private void watch() {
    for (Topic topic : read.topics()) {
      watches.add(catalog.watch(topic, seen, () -> loop.runOnContext(ignored -> recheck())));
    }
  }

  private void recheck() {
    if (ended) {
      return;
    }
    PublishedState published = catalog.published(read.topics());
    stopWatching();
    if (published == null) {
      answer();
    } else if (read.index(published.snapshot()) <= seen) {
      watch();
    } else if (isHidden()) {
      seen = read.index(published.snapshot());
      exchange.reauthenticated(this::afterHiddenChange);
    } else {
      answer();
    }
  }

  /** A client learns of the change only if it has got the permission meanwhile. */
  private void afterHiddenChange() {
    if (!isHidden()) {
      answer();
    } else if (!ended) {
      watch();
    }
  }

  private boolean isHidden() {
    return read.isHidden(exchange.grant().effective());
  }

  private void answer() {
    if (!ended) {
      end();
      exchange.reauthenticated(() -> reads.answer(exchange, read, options, /* cached= */ true));
    }
  }

  private void end() {
    ended = true;
    loop.owner().cancelTimer(timer);
    stopWatching();
  }

  private void stopWatching() {
    watches.forEach(CatalogAccess.Watch::cancel);
    watches.clear();
  }
}
