package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With {@code -config-format}, files have any name. */
class ConfigFormatTest {
  private final Path home = Distribution.directory("config-format");

  @Test
  void anAgentReadsAndFollowsThem() throws IOException {
    Path file = Files.writeString(home.resolve("agent.conf"), "node_meta { rack = \"7\" }");
    List<String> options = List.of("-config-format=hcl", "-config-file=" + file);
    try (Agent agent = Agent.server(Distribution.BUILT, home, options).ready()) {
      assertEquals("7", agent.http().get("/v1/agent/self").json().get("Meta").get("rack").text());
      Path definition =
          Files.writeString(
              agent.definitions().resolve("web"),
              "service { name = \"web\" check { tcp = \"127.0.0.1:%d\" interval = \"90s\" } }"
                  .formatted(agent.httpPort()));
      Json check =
          Eventually.await(
                  "the check is listed with its interval",
                  () -> agent.http().get("/v1/agent/checks?filter=Interval==%221m30s%22").json(),
                  all -> !all.names().isEmpty())
              .get("service:web");
      assertEquals("10s", check.get("Timeout").text());
      assertContains(agent.command("why", "web").run().output(), definition + ":1");
    }
  }

  @Test
  void theHelperOfTemplatesFindsTheOptionOfTheUnit() throws IOException {
    Path files = Files.createDirectory(home.resolve("conf.d"));
    String template = "templates { path = \"%s\" content = \"{{a}}\" data { a { key = \"a\" } } }";
    Files.writeString(files.resolve("pool.conf"), template.formatted(home.resolve("pool")));
    Files.writeString(files.resolve("old~"), template.formatted(home.resolve("old")));
    Path defaults =
        Files.writeString(
            home.resolve("default"),
            """
            #DISCOVERY_OPTS=-config-format=json
            DISCOVERY_OPTS="-rejoin \\
             -config-format hcl"
            """);
    String planned =
        Command.of(
                "ruby",
                "-r../agent/features/templates/src/main/helper/templates/plans",
                "-e",
                "plans = Discovery::Plans.new(ARGV.shift, ARGV); plans.update {}; puts"
                    + " plans.all.map(&:path)",
                home.resolve("plans").toString(),
                files.toString())
            .with("DISCOVERY_DEFAULTS", defaults.toString())
            .with("DISCOVERY_COMMAND", Distribution.BUILT.launcher().toString())
            .check()
            .output();
    assertEquals(home.resolve("pool").toString(), planned.strip());
  }
}
