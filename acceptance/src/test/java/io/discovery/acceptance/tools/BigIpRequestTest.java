package io.discovery.acceptance.tools;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.install.Published;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The request and the query of the recipe for F5's AS3 in docs/integrate/templates.md. */
class BigIpRequestTest {
  @Test
  void theReadOnlyPortGivesTheHealthyMembersAndTakesNoWrite() throws IOException {
    String page = Files.readString(Published.PROJECT.resolve("docs/integrate/templates.md"));
    Json member = Json.of(page.split("## F5 BIG-IP", -1)[1].split("```(json)?", -1)[1]);
    URI uri = URI.create(member.get("uri").text());
    int port = Ports.free();
    Path home = Distribution.directory("big-ip");
    List<String> options = List.of("-hcl=ports { ui = " + port + " }");
    try (Agent agent = Agent.server(Distribution.BUILT, home, options).ready();
        Backend up = new Backend("up");
        Backend down = new Backend("down")) {
      up.register(agent.http(), "web", "a");
      down.register(agent.http(), "web", "a");
      down.fail(agent.http());
      Http appliance = Http.at("127.0.0.1", port);
      String search =
          "import jmespath, json, sys; print(json.dumps(jmespath.search(sys.argv[1],"
              + " json.loads(sys.argv[2]))))";
      Eventually.awaitEqual(
          "[{\"id\": \"nodea\", \"ip\": {\"private\": \"127.0.0.1\", \"public\": \"127.0.0.1\"}, \"port\": %d}]"
              .formatted(up.port()),
          () -> {
            String body = appliance.get(uri.getPath() + "?" + uri.getQuery()).body();
            String query = member.get("jmesPathQuery").text();
            return Command.of("/usr/bin/python3", "-c", search, query, body).run().out().strip();
          });
      assertNotEquals(200, appliance.put("/v1/agent/service/deregister/up", "").status());
    }
  }
}
