package io.discovery.backend;

import io.discovery.catalog.Topic;
import io.discovery.runtime.Loop;
import org.jspecify.annotations.Nullable;

/** Wakes a loop when a topic of the catalog changes. Its watch ends with the loop. */
public final class TopicWakeup {
  private final CatalogAccess catalog;
  private final Topic topic;
  private final Loop loop;
  private CatalogAccess.@Nullable Watch watch;
  private volatile boolean watching;

  /** Watches nothing before {@link #renew}. */
  public TopicWakeup(CatalogAccess catalog, Topic topic, Loop loop) {
    this.catalog = catalog;
    this.topic = topic;
    this.loop = loop;
    var _ = loop.ended().thenRun(this::cancel);
  }

  /** Watches for the next change. A step calls it before it reads the state, so it misses none. */
  public void renew() {
    if (!watching) {
      watching = true;
      watch = catalog.watch(topic, catalog.published().snapshot().indexOf(topic), this::changed);
    }
  }

  private void changed() {
    watching = false;
    loop.wake();
  }

  private void cancel() {
    if (watch != null) {
      watch.cancel();
    }
  }
}
