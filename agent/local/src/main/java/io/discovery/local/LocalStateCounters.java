package io.discovery.local;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.CheckResult;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.plugin.PerformanceData;
import io.discovery.telemetry.metrics.DurationHistogram;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Metrics of the local state: its checks, and the commands sent to the catalog. Any thread. */
final class LocalStateCounters {
  private final Map<String, DurationHistogram> runs = new ConcurrentHashMap<>();
  private final LongAdder submitted = new LongAdder();
  private final LongAdder done = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder failed = new LongAdder();

  /** Measures a run that starts now, and passes its result on. */
  Consumer<CheckResult> timed(CheckDefinition check, Consumer<CheckResult> then) {
    long begun = System.nanoTime();
    return result -> {
      runs.computeIfAbsent(check.kind().type(), _ -> new DurationHistogram())
          .add(System.nanoTime() - begun);
      then.accept(result);
    };
  }

  /** Counts a command that is sent to the catalog. */
  void submitted() {
    submitted.increment();
  }

  /** Counts the result of a command: exactly one of the arguments is not null. */
  CommandOutcome settled(CatalogAccess.@Nullable Applied applied, @Nullable Throwable failure) {
    CommandOutcome outcome = CommandOutcomes.of(applied, failure);
    LongAdder kind =
        switch (outcome) {
          case CommandOutcome.Done _ -> done;
          case CommandOutcome.Refused _ -> refused;
          case CommandOutcome.Failed _ -> failed;
        };
    kind.increment();
    return outcome;
  }

  private static int level(CheckStatus status) {
    return switch (status) {
      case PASSING -> 0;
      case WARNING -> 1;
      case CRITICAL -> 2;
    };
  }

  void collectMetrics(LocalView view, MetricValues metrics) {
    Map<CheckStatus, Integer> byStatus = new EnumMap<>(CheckStatus.class);
    for (Check check : view.checks().values()) {
      byStatus.merge(check.status(), 1, Integer::sum);
      metrics.add(Metric.CHECK_STATUS, level(check.status()), check.id(), check.serviceName());
      boolean flaps = view.flapping().contains(check.id());
      metrics.add(Metric.CHECK_FLAPPING, flaps ? 1 : 0, check.id(), check.serviceName());
      for (PerformanceData.Measurement each : PerformanceData.in(check.output())) {
        metrics.add(
            Metric.CHECK_VALUE,
            each.value(),
            check.id(),
            check.serviceName(),
            each.label(),
            each.unit());
      }
    }
    for (CheckStatus status : CheckStatus.values()) {
      metrics.add(Metric.CHECKS, byStatus.getOrDefault(status, 0), status.wireName());
    }
    metrics.add(Metric.SERVICES, view.services().size());
    runs.forEach((type, durations) -> metrics.add(Metric.CHECK_RUNS, durations, type));
    long settled = done.sum() + refused.sum() + failed.sum();
    metrics.add(Metric.SYNC_COMMANDS, done.sum(), "done");
    metrics.add(Metric.SYNC_COMMANDS, refused.sum(), "refused");
    metrics.add(Metric.SYNC_COMMANDS, failed.sum(), "failed");
    metrics.add(Metric.SYNC_PENDING, Math.max(0, submitted.sum() - settled));
  }
}
