package io.discovery.telemetry.metrics;

import io.discovery.runtime.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/**
 * Collects the metrics of all components, on a thread of its own. Requests that arrive meanwhile
 * get the same result. Any thread; returns at once.
 */
public final class MetricsCollector {
  private final List<MetricValues.Source> sources = new CopyOnWriteArrayList<>();
  private final Executor thread = Threads.pool("metrics", 1, 1);
  private CompletableFuture<MetricValues> current =
      CompletableFuture.completedFuture(new MetricValues());

  /** Adds a component. */
  public void add(MetricValues.Source source) {
    sources.add(source);
  }

  /** Collects the current metrics. The result does not change any more. */
  public synchronized CompletionStage<MetricValues> take() {
    if (current.isDone()) {
      current = CompletableFuture.supplyAsync(this::collect, thread);
    }
    return current;
  }

  private MetricValues collect() {
    MetricValues values = new MetricValues();
    sources.forEach(source -> source.collect(values));
    return values;
  }
}
