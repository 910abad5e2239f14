package io.discovery.api;

import io.discovery.telemetry.metrics.DurationHistogram;
import io.discovery.telemetry.metrics.Exposition;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.telemetry.metrics.MetricsCollector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.Set;

/**
 * {@code /v1/agent/metrics}: metrics of this agent, for Prometheus or in the form of Consul's JSON.
 * Both count from the start of the agent, while Consul's JSON starts anew every ten seconds.
 */
final class AgentMetricsEndpoint {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss '+0000 UTC'").withZone(ZoneOffset.UTC);

  private static final double NANOS = 1e9;

  private final MetricsCollector collector;

  AgentMetricsEndpoint(MetricsCollector collector) {
    this.collector = collector;
  }

  void metrics(HttpExchange exchange) {
    String format = exchange.query().text("format");
    if (!format.isEmpty() && !format.equals("prometheus")) {
      throw HttpProblem.bad(
          "Unknown metrics format \"" + format + "\": write prometheus, or omit it for JSON");
    }
    exchange.after(
        collector.take(),
        metrics ->
            exchange.answer(
                format.isEmpty()
                    ? ResponseContent.json(json(exchange.json(), metrics))
                    : new ResponseContent(
                        200,
                        ResponseContent.Kind.METRICS,
                        Exposition.of(metrics).getBytes(StandardCharsets.UTF_8))));
  }

  private static JsonText json(JsonText out, MetricValues metrics) throws IOException {
    out.object().text("Timestamp", TIME.format(Instant.now()));
    list(out, "Gauges", EnumSet.of(Metric.Kind.GAUGE), metrics);
    out.name("Points").list().endList();
    list(out, "Counters", EnumSet.of(Metric.Kind.COUNTER), metrics);
    list(out, "Samples", EnumSet.of(Metric.Kind.HISTOGRAM, Metric.Kind.SUMMARY), metrics);
    return out.end();
  }

  private static void list(JsonText out, String name, Set<Metric.Kind> kinds, MetricValues metrics)
      throws IOException {
    out.name(name).list();
    if (kinds.contains(Metric.Kind.GAUGE)) {
      runtime(out, metrics);
    }
    for (Metric metric : Metric.values()) {
      if (kinds.contains(metric.kind())) {
        for (MetricValues.Value value : metrics.of(metric)) {
          out.object().text("Name", metric.published());
          value(out, metric.kind(), value);
          out.texts("Labels", value.labels()).end();
        }
      }
    }
    out.endList();
  }

  /** The gauges of Consul's runtime that have an equivalent in the JVM; monitors look for them. */
  private static void runtime(JsonText out, MetricValues metrics) throws IOException {
    for (MetricValues.Value each : metrics.of(Metric.MEMORY_USED)) {
      if (each.labels().containsValue("heap")) {
        gauge(out, "alloc_bytes", each.value());
      }
    }
    for (MetricValues.Value each : metrics.of(Metric.THREADS)) {
      gauge(out, "num_goroutines", each.value());
    }
    for (MetricValues.Value each : metrics.of(Metric.RESIDENT)) {
      gauge(out, "sys_bytes", each.value());
    }
    double seconds = 0;
    double runs = 0;
    for (MetricValues.Value each : metrics.of(Metric.GC)) {
      DurationHistogram.Counted counted = each.counted();
      if (counted != null) {
        seconds += counted.seconds();
        runs += (double) counted.count();
      }
    }
    gauge(out, "total_gc_pause_ns", Math.rint(seconds * NANOS));
    gauge(out, "total_gc_runs", runs);
  }

  private static void gauge(JsonText out, String name, double value) throws IOException {
    out.object().text("Name", "consul.runtime." + name).name("Value").real(value);
    out.name("Labels").object().end().end();
  }

  private static void value(JsonText out, Metric.Kind kind, MetricValues.Value value)
      throws IOException {
    DurationHistogram.Counted counted = value.counted();
    if (counted != null) {
      double mean = counted.count() == 0 ? 0 : counted.seconds() / counted.count();
      out.number("Count", counted.count()).name("Sum").real(counted.seconds());
      out.name("Mean").real(mean);
    } else if (kind == Metric.Kind.COUNTER) {
      // Consul counts each increment as a sample of 1.
      out.number("Count", (long) value.value()).name("Sum").real(value.value());
    } else {
      out.name("Value").real(value.value());
    }
  }
}
