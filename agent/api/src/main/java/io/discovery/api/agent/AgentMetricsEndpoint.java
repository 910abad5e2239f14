package io.discovery.api.agent;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.telemetry.metrics.DurationHistogram;
import io.discovery.telemetry.metrics.Exposition;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricFamily;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.telemetry.metrics.MetricsCollector;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code /v1/agent/metrics}: metrics of this agent, for Prometheus or in the form of Consul's JSON.
 * Both count from the start of the agent, while Consul's JSON starts anew every ten seconds.
 */
public record AgentMetricsEndpoint(MetricsCollector collector) implements Endpoints {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss '+0000 UTC'").withZone(ZoneOffset.UTC);

  private static final double NANOS = 1e9;

  private record Report(
      String timestamp,
      List<Value> gauges,
      List<Value> points,
      List<Value> counters,
      List<Value> samples) {}

  /** A gauge has a value; a counter has a count and a sum; a sample also has a mean. */
  private record Value(
      String name,
      Optional<Double> value,
      Optional<Long> count,
      Optional<Double> sum,
      Optional<Double> mean,
      Map<String, String> labels) {
    static Value gauge(String name, double value, Map<String, String> labels) {
      return new Value(
          name, Optional.of(value), Optional.empty(), Optional.empty(), Optional.empty(), labels);
    }

    static Value counted(
        String name, long count, double sum, Optional<Double> mean, Map<String, String> labels) {
      return new Value(name, Optional.empty(), Optional.of(count), Optional.of(sum), mean, labels);
    }
  }

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get(
            "metrics",
            Permission.AGENT_READ,
            this::metrics,
            "This agent's metrics, also for Prometheus.");
  }

  private void metrics(HttpExchange exchange) {
    String format = exchange.query().text("format");
    if (!format.isEmpty() && !format.equals("prometheus")) {
      throw HttpProblem.bad(
          "Unknown metrics format \""
              + format
              + "\": write \"prometheus\", or omit the parameter for JSON");
    }
    exchange.after(
        collector.take(),
        metrics -> {
          if (format.isEmpty()) {
            exchange.json(report(metrics));
          } else {
            byte[] text = Exposition.of(metrics).getBytes(StandardCharsets.UTF_8);
            exchange.answer(new ResponseContent(200, ResponseContent.Kind.METRICS, text));
          }
        });
  }

  private static Report report(MetricValues metrics) {
    Report report =
        new Report(
            TIME.format(Instant.now()),
            new ArrayList<>(),
            List.of(),
            new ArrayList<>(),
            new ArrayList<>());
    runtime(report.gauges(), metrics);
    for (MetricFamily metric : metrics.families()) {
      List<Value> out =
          switch (metric.kind()) {
            case GAUGE -> report.gauges();
            case COUNTER -> report.counters();
            case HISTOGRAM, SUMMARY -> report.samples();
          };
      metrics.of(metric).forEach(each -> out.add(value(metric, each)));
    }
    return report;
  }

  private static Value value(MetricFamily metric, MetricValues.Value of) {
    String name = metric.published();
    DurationHistogram.Counted counted = of.counted();
    if (counted != null) {
      double mean = counted.count() == 0 ? 0 : counted.seconds() / counted.count();
      return Value.counted(
          name, counted.count(), counted.seconds(), Optional.of(mean), of.labels());
    }
    // Consul counts each increment as a sample of 1.
    return metric.kind() == Metric.Kind.COUNTER
        ? Value.counted(name, (long) of.value(), of.value(), Optional.empty(), of.labels())
        : Value.gauge(name, of.value(), of.labels());
  }

  /** The gauges of Consul's runtime that have an equivalent in the JVM; monitors look for them. */
  private static void runtime(List<Value> out, MetricValues metrics) {
    for (MetricValues.Value each : metrics.of(Metric.MEMORY_USED)) {
      if (each.labels().containsValue("heap")) {
        gauge(out, "alloc_bytes", each.value());
      }
    }
    metrics.of(Metric.THREADS).forEach(each -> gauge(out, "num_goroutines", each.value()));
    metrics.of(Metric.RESIDENT).forEach(each -> gauge(out, "sys_bytes", each.value()));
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

  private static void gauge(List<Value> out, String name, double value) {
    out.add(Value.gauge("consul.runtime." + name, value, Map.of()));
  }
}
