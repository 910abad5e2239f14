package io.discovery.rpc;

import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts calls by the label of their method. Any thread. */
final class RpcCounters {
  private final Metric metric;
  private final Map<String, LongAdder> calls = new ConcurrentHashMap<>();

  /**
   * @param metric the metric, whose only label is the method
   */
  RpcCounters(Metric metric) {
    this.metric = metric;
  }

  void add(Call.Method method) {
    calls.computeIfAbsent(method.label, _ -> new LongAdder()).increment();
  }

  void collectMetrics(MetricValues values) {
    calls.forEach((label, count) -> values.add(metric, count.sum(), label));
  }
}
