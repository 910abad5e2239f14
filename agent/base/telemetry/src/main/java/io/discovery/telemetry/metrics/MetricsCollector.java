package io.discovery.telemetry.metrics;

import io.discovery.runtime.Threads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Collects the metrics of all components, on a thread that exists only during the collection.
 * Requests that arrive meanwhile get the same result. Any thread; returns at once.
 */
public final class MetricsCollector {
  private final List<MetricValues.Source> sources = new CopyOnWriteArrayList<>();
  private CompletableFuture<MetricValues> current =
      CompletableFuture.completedFuture(new MetricValues());

  /** Adds a component. */
  public void add(MetricValues.Source source) {
    sources.add(source);
  }

  /** Collects the current metrics. The result does not change any more. */
  public synchronized CompletionStage<MetricValues> take() {
    if (current.isDone()) {
      current = CompletableFuture.supplyAsync(this::collect, Threads.perTask("metrics"));
    }
    return current;
  }

  private MetricValues collect() {
    MetricValues values = new MetricValues();
    sources.forEach(source -> source.collect(values));
    return values;
  }
}
