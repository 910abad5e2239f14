package io.discovery.external;

import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.Metric;
import java.util.List;

/** The metrics of external services. */
final class ExternalMetrics {
  static final FeatureMetric CHECKS =
      FeatureMetric.gauge(
          Metric.TEMPLATE_STUCK,
          "discovery_external_checks",
          "Checks that this agent runs for external services.");

  static final FeatureMetric UNCHECKED =
      FeatureMetric.gauge(
          Metric.TEMPLATE_STUCK,
          "discovery_external_unchecked",
          "On servers: external services that no machine is checking.");

  static final List<FeatureMetric> ALL = List.of(CHECKS, UNCHECKED);

  private ExternalMetrics() {}
}
