package io.discovery.telemetry.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** docs/metrics.md lists exactly the published metrics. */
class DocumentationTest {
  /** Path from the directory of this module. */
  private static final Path PAGE = Path.of("../../../docs/metrics.md");

  @Test
  void thePageListsAllMetrics() throws IOException {
    String page =
        Files.readAllLines(PAGE).stream()
            .filter(line -> line.startsWith("| `"))
            .collect(Collectors.joining("\n"));
    String table =
        Arrays.stream(Metric.values())
            .map(DocumentationTest::row)
            .collect(Collectors.joining("\n"));
    assertEquals(table, page, "replace the table in docs/metrics.md with the expected one");
  }

  private static String row(Metric metric) {
    return "| `%s` | %s | %s | %s |"
        .formatted(
            metric.published(),
            metric.kind().name().toLowerCase(Locale.ROOT),
            String.join(", ", metric.labels()),
            metric.help());
  }
}
