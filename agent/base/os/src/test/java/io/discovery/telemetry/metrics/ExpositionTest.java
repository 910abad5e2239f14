package io.discovery.telemetry.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the text that Prometheus reads. */
class ExpositionTest {
  private final MetricValues values = new MetricValues();

  @Test
  void theMetricOfAFeatureIsWrittenAtItsDeclaredPosition() {
    MetricValues values = new MetricValues();
    values.add(Metric.THREADS, 3);
    values.add(FeatureMetric.gauge(Metric.RAFT_TERM, "discovery_own", "Own.", "name"), 2, "a");
    values.add(Metric.RAFT_LEADING, 1);
    assertEquals(
        List.of("discovery_raft_leading 1", "discovery_own{name=\"a\"} 2", "jvm_threads_current 3"),
        Exposition.of(values).lines().filter(line -> !line.startsWith("#")).toList());
  }

  @Test
  void valuesFollowTheHelpTextOfTheirMetric() {
    values.add(Metric.CHECKS, 2, "passing");
    values.add(Metric.CHECKS, 0.5, "warning");
    values.add(Metric.RAFT_LEADING, true);
    assertEquals(
        """
        # HELP discovery_raft_leading 1 on the leader, 0 on other servers.
        # TYPE discovery_raft_leading gauge
        discovery_raft_leading 1
        # HELP discovery_checks Checks of this agent, by status.
        # TYPE discovery_checks gauge
        discovery_checks{status="passing"} 2
        discovery_checks{status="warning"} 0.5
        """,
        Exposition.of(values));
  }

  @Test
  void labelValuesAreEscaped() {
    values.add(Metric.CHECKS, 1, "a\"b\\c\nd");
    assertEquals(
        "{status=\"a\\\"b\\\\c\\nd\"} 1", lastLine().substring("discovery_checks".length()));
  }

  @Test
  void theBucketsOfAHistogramAreCumulative() {
    DurationHistogram durations = new DurationHistogram();
    durations.add(TimeUnit.MILLISECONDS.toNanos(1));
    durations.add(TimeUnit.MILLISECONDS.toNanos(40));
    durations.add(TimeUnit.MINUTES.toNanos(1));
    values.add(Metric.CHECK_RUNS, durations, "tcp");
    String name = "discovery_check_run_seconds";
    String text = Exposition.of(values);
    assertEquals("0", value(text, name + "_bucket{type=\"tcp\",le=\"5.0E-4\"}"));
    assertEquals("1", value(text, name + "_bucket{type=\"tcp\",le=\"0.001\"}"));
    assertEquals("1", value(text, name + "_bucket{type=\"tcp\",le=\"0.025\"}"));
    assertEquals("2", value(text, name + "_bucket{type=\"tcp\",le=\"0.05\"}"));
    assertEquals("2", value(text, name + "_bucket{type=\"tcp\",le=\"30\"}"));
    assertEquals("3", value(text, name + "_bucket{type=\"tcp\",le=\"+Inf\"}"));
    assertEquals("60.041", value(text, name + "_sum{type=\"tcp\"}"));
    assertEquals("3", value(text, name + "_count{type=\"tcp\"}"));
  }

  @Test
  void theNumberOfValuesOfAMetricIsLimited() {
    for (int i = 0; i < 2 * MetricValues.MAX_VALUES; i++) {
      values.add(Metric.CHECK_STATUS, 0, "check" + i, "");
    }
    assertEquals(MetricValues.MAX_VALUES, values.of(Metric.CHECK_STATUS).size());
  }

  @Test
  void aValueWithoutAllLabelsIsRejected() {
    assertThrows(IllegalArgumentException.class, () -> values.add(Metric.CHECKS, 1));
  }

  private String lastLine() {
    return Exposition.of(values).lines().reduce("", (_, last) -> last);
  }

  private static String value(String text, String series) {
    return text.lines()
        .filter(line -> line.startsWith(series + " "))
        .map(line -> line.substring(series.length() + 1))
        .findFirst()
        .orElse("none");
  }
}
