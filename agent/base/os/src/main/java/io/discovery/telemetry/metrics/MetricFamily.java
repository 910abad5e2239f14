package io.discovery.telemetry.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The declaration of a metric. A published name keeps its meaning; a metric with another meaning
 * gets a new name.
 */
public sealed interface MetricFamily permits Metric, FeatureMetric {
  /** Returns the published name. */
  String published();

  /** Returns the type of the metric. */
  Metric.Kind kind();

  /** Returns the help text. */
  String help();

  /** Returns the names of the labels; each value has all of them. */
  List<String> labels();

  /**
   * Returns all of {@link Metric} and these, in the order of the output and of
   * docs/reference/metrics.md.
   */
  static List<MetricFamily> allWith(Collection<FeatureMetric> ofFeatures) {
    List<MetricFamily> all = new ArrayList<>();
    for (Metric metric : Metric.values()) {
      all.add(metric);
      ofFeatures.stream().filter(each -> each.after() == metric).forEach(all::add);
    }
    return all;
  }
}
