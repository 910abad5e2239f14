package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.telemetry.metrics.MetricFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** docs/reference/metrics.md lists exactly the published metrics. */
class MetricsPageTest {
  /** Path from the directory of this module. */
  private static final Path PAGE = Path.of("../../docs/reference/metrics.md");

  @Test
  void thePageListsAllMetrics() throws IOException {
    String page =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| `"))
            .collect(Collectors.joining("\n"));
    String table = declared().stream().map(MetricsPageTest::row).collect(Collectors.joining("\n"));
    assertEquals(
        table, page, "replace the table in docs/reference/metrics.md with the expected one");
  }

  /** The metrics of the agent and of all features. */
  static List<MetricFamily> declared() {
    return MetricFamily.allWith(
        Features.ALL.stream().flatMap(each -> each.metrics().stream()).toList());
  }

  private static String row(MetricFamily metric) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            metric.published(),
            metric.kind().name().toLowerCase(Locale.ROOT),
            String.join(", ", metric.labels()),
            metric.help());
  }
}
