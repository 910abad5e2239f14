package io.discovery.acceptance.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Page;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The commands of docs/reference/routes.md work as written, except for the port. */
class RouteExamplesTest {
  private final Page page = new Page(Path.of("../docs/reference/routes.md"));

  @Test
  void everyExampleDoesWhatThePageSays() {
    try (Agent agent = Agent.server("route-examples")) {
      assertEquals("key:write", Json.of(run(agent, "description")).get("x-permission").text());
      assertEquals("", run(agent, "register"));
      Eventually.await("the instance", () -> run(agent, "instances"), "127.0.0.1:8080\n"::equals);
      assertEquals("true" + "true" + "green", run(agent, "key"));
      assertEquals(Set.of(), page.unused());
    }
  }

  private String run(Agent agent, String block) {
    String script = page.commands(block).replace(":8500/", ":" + agent.httpPort() + "/");
    return Command.of("bash", "-euo", "pipefail", "-c", script)
        .with("no_proxy", "localhost")
        .text();
  }
}
