package io.discovery.telemetry.metrics;

import java.util.List;

/**
 * A metric that a feature declares in its own module.
 *
 * @param after the metric that it follows in the output and in docs/reference/metrics.md
 */
public record FeatureMetric(
    Metric after, String published, Metric.Kind kind, String help, List<String> labels)
    implements MetricFamily {
  public FeatureMetric {
    labels = List.copyOf(labels);
  }

  /** Declares a gauge. */
  public static FeatureMetric gauge(Metric after, String published, String help, String... labels) {
    return new FeatureMetric(after, published, Metric.Kind.GAUGE, help, List.of(labels));
  }
}
