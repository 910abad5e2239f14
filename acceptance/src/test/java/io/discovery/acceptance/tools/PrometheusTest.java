package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Debian's Prometheus, with the configuration of docs/integrate/prometheus.md and the files in
 * examples/monitoring.
 */
@Tag("release")
class PrometheusTest {
  private static final Path EXAMPLES = Path.of("../examples/monitoring").toAbsolutePath();
  private static final Path PROGRAMS =
      Path.of(Command.of("src/main/sh/fetch-debian", "prometheus").text().strip(), "usr", "bin");

  private final Path home = Distribution.directory("prometheus");

  @Test
  void everyAlertIsTestedAndFires() throws IOException {
    Command.of(PROGRAMS.resolve("promtool"), "test", "rules", "alerts_test.yml")
        .in(EXAMPLES)
        .check();

    String rules = Files.readString(EXAMPLES.resolve("alerts.yml"));
    assertEquals(
        matches("alert: (\\w+)", rules),
        matches("alertname: (\\w+)", Files.readString(EXAMPLES.resolve("alerts_test.yml"))));
    String documented = Files.readString(Path.of("../docs/reference/metrics.md"));
    matches("(discovery_\\w+)", rules)
        .forEach(name -> assertTrue(documented.contains("| `" + name + "` |"), name));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  @Test
  void itFindsAndDropsTargetsAndEveryPanelHasData() throws IOException {
    int port = Ports.free();
    try (Agent agent = Agent.server("http-sd").ready();
        Tool prometheus =
            new Tool(
                home,
                PROGRAMS.resolve("prometheus").toString(),
                "--config.file=" + configuration(agent),
                "--storage.tsdb.path=" + home.resolve("data"),
                "--web.listen-address=127.0.0.1:" + port)) {
      Http http = Http.at("127.0.0.1", port);
      agent.drop(
          "services.json",
          """
          {'services': [{'name': 'untagged', 'port': 1},
             {'name': 'agent', 'tags': ['metrics'], 'address': '127.0.0.1', 'port': %d, 'meta': {'rack-id': 'a'}, 'check': {'ttl': '1h'}}],
           'external_services': [{'name': 'db', 'node': 'db1', 'check': {'tcp': '127.0.0.1:%1$d', 'interval': '1s'}}]}
          """
              .formatted(agent.httpPort())
              .replace('\'', '"'));
      Json target =
          prometheus
              .await(
                  "a target is up",
                  () -> targets(http),
                  all -> all.size() == 1 && all.getFirst().get("health").text().equals("up"))
              .getFirst();
      assertEquals("agent", target.get("labels").get("service").text());
      assertEquals(
          "critical", target.get("discoveredLabels").get("__meta_discovery_health").text());
      assertEquals("a", target.get("discoveredLabels").get("__meta_discovery_meta_rack_id").text());
      assertEquals(Json.of("[]"), agent.http().json("/v1/sd/prometheus?filter=Service.Port==2"));

      everyQueryHasData(prometheus, http, agent);

      agent.remove("services.json");
      prometheus.await("the target is gone", () -> targets(http), List::isEmpty);
    }
  }

  private static void everyQueryHasData(Tool prometheus, Http http, Agent agent)
      throws IOException {
    for (Json panel :
        Json.of(Files.readString(EXAMPLES.resolve("dashboard.json"))).get("panels").elements()) {
      for (Json each : panel.get("targets").elements()) {
        String query =
            each.get("expr").text().replace("$job", "discovery").replace("$__rate_interval", "1m");
        agent.dig().brief("db.service.consul", "A");
        prometheus.await(
            query + " has data",
            () ->
                http.json("/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                    .get("data")
                    .get("result")
                    .elements(),
            found -> !found.isEmpty());
      }
    }
  }

  private Path configuration(Agent agent) throws IOException {
    String documented =
        matches(
                "(?s)```yaml\\n(scrape_configs:[^`]*http_sd_configs[^`]*)```",
                Files.readString(Path.of("../docs/integrate/prometheus.md")))
            .getFirst();
    String text =
        documented
            .replace(":8500", ":" + agent.httpPort())
            .replace("refresh_interval: 30s", "refresh_interval: 1s");
    return Files.writeString(
        home.resolve("prometheus.yml"),
        "global: {scrape_interval: 1s}\nrule_files: [%s]\n%s"
            .formatted(EXAMPLES.resolve("alerts.yml"), text));
  }

  private static List<Json> targets(Http prometheus) throws IOException {
    return prometheus.json("/api/v1/targets").get("data").get("activeTargets").elements();
  }
}
