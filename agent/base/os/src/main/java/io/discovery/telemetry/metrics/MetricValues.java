package io.discovery.telemetry.metrics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of all metrics at one moment. Filled by one thread, then only read. */
public final class MetricValues {
  /**
   * Maximum number of values of one metric. An agent with more checks has other problems, and
   * monitoring systems would not accept more.
   */
  static final int MAX_VALUES = 5_000;

  /** A component that provides metrics. */
  public interface Source {
    /**
     * Adds the values of this component. Called for each request, on a thread that may wait for a
     * file but for nothing else.
     */
    void collect(MetricValues values);
  }

  /**
   * One value.
   *
   * @param labels label values by name
   * @param counted content of a histogram or summary; null for gauges and counters, which have only
   *     the value
   */
  public record Value(
      SortedMap<String, String> labels,
      double value,
      DurationHistogram.@Nullable Counted counted) {}

  private final Map<MetricFamily, List<Value>> values = new LinkedHashMap<>();

  /**
   * Adds a value of a gauge or a counter.
   *
   * @param labels one value for each label of the metric, in the metric's order
   */
  public void add(MetricFamily metric, double value, String... labels) {
    store(metric, value, null, labels);
  }

  /** Adds a whole number; beyond 2^53 it is not exact. */
  public void add(MetricFamily metric, long value, String... labels) {
    add(metric, (double) value, labels);
  }

  /** Adds 1 for true and 0 for false. */
  public void add(MetricFamily metric, boolean value, String... labels) {
    add(metric, value ? 1 : 0, labels);
  }

  /** Adds a histogram. */
  public void add(MetricFamily metric, DurationHistogram durations, String... labels) {
    store(metric, 0, durations.counted(), labels);
  }

  /** Adds a summary: a number of events and their total duration. */
  public void add(MetricFamily metric, long count, double seconds, String... labels) {
    store(metric, 0, DurationHistogram.Counted.of(count, seconds), labels);
  }

  private void store(
      MetricFamily metric,
      double value,
      DurationHistogram.@Nullable Counted counted,
      String... labels) {
    List<String> names = metric.labels();
    if (labels.length != names.size()) {
      throw new IllegalArgumentException(metric + " has the labels " + names);
    }
    List<Value> all = values.computeIfAbsent(metric, _ -> new ArrayList<>());
    if (all.size() == MAX_VALUES) {
      return;
    }
    SortedMap<String, String> named = new TreeMap<>();
    for (int i = 0; i < labels.length; i++) {
      named.put(names.get(i), labels[i]);
    }
    all.add(new Value(named, value, counted));
  }

  /** Returns the metrics that have a value, in the order of the output. */
  public List<MetricFamily> families() {
    List<FeatureMetric> ofFeatures = new ArrayList<>();
    for (MetricFamily each : values.keySet()) {
      if (each instanceof FeatureMetric ofFeature) {
        ofFeatures.add(ofFeature);
      }
    }
    return MetricFamily.allWith(ofFeatures).stream().filter(values::containsKey).toList();
  }

  /** Returns the values of a metric, or an empty list. */
  public List<Value> of(MetricFamily metric) {
    return List.copyOf(values.getOrDefault(metric, List.of()));
  }
}
