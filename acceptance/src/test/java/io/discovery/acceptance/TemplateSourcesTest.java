package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The sources of templates, as {@code template render} and a client agent read them. */
class TemplateSourcesTest {
  private static final String TEMPLATE =
      """
      {"templates": [{
        "path": "/etc/pool", "service": "web", "tags": ["!old"], "interval": "0s",
        "content": "{{#instances}}{{id}} {{/instances}}| {{#f}}{{id}} {{/f}}| {{#q}}{{id}} {{/q}}| {{#n}}{{node}} {{/n}}| {{k}} | {{#p}}{{key}}={{value}}{{^-last}},{{/-last}}{{/p}}",
        "data": {
          "f": {"service": "web", "filter": "Service.Port != 1", "healthy": false},
          "q": {"query": "old-web", "datacenter": "home"},
          "n": {"nodes": true, "filter": "Node == client"},
          "k": {"key": "app/a"},
          "p": {"prefix": "app/"}
        }}]}
      """;

  @Test
  void everyKindOfSourceIsRenderedAndFollowed() throws IOException {
    Path rendered = Distribution.directory("rendered");
    try (Servers servers = new Servers("template-sources", 1, 1)) {
      Http server = servers.start().ready().http();
      String helper =
          "\"template_helper\": {\"rendered_dir\": \"%s\", \"socket\": \"%1$s/helper\"}"
              .formatted(rendered);
      Agent client = servers.client("client", helper).ready();
      for (String service :
          List.of(
              "'ID': 'b', 'Port': 1",
              "'ID': 'a', 'Port': 2, 'Tags': ['old']",
              "'ID': 'down', 'Port': 3, 'Check': {'TTL': '1h'}")) {
        String body = "{'Name': 'web', " + service + "}";
        client.http().put("/v1/agent/service/register", body.replace('\'', '"')).requireSuccess();
      }
      String query = "{'Name': 'old-web', 'Service': {'Service': 'web', 'Tags': ['old']}}";
      server.send("POST", "/v1/query", query.replace('\'', '"')).requireSuccess();
      String file = client.drop("pool.json", TEMPLATE).toString();
      Finished early = client.command("template", "render", file).run();
      assertEquals(1, early.status());
      assertEquals("/etc/pool would stay as it is: the key app/a does not exist\n", early.err());

      server.put("/v1/kv/app/b", "2").requireSuccess();
      server.put("/v1/kv/app/a", "one+two").requireSuccess();
      String expected = "b | a down | a | client | one+two | a=one+two,b=2";
      assertEquals(expected, client.command("template", "render", file).text());
      String diff = client.command("template", "render", file, "-diff").text();
      assertContains(diff, "\n+" + expected);
      Eventually.await("the content", () -> content(rendered), expected::equals);

      client.http().put("/v1/agent/check/pass/service:down", "").requireSuccess();
      Eventually.await("the change", () -> content(rendered), it -> it.startsWith("b down |"));
    }
  }

  @Test
  void healthyMeansWhatTheDnsOfThisAgentAnswers() throws IOException {
    Path home = Distribution.directory("only-passing");
    try (Agent agent = Agent.server(home, "-hcl=dns_config { only_passing = true }").ready()) {
      String warns =
          "{'Node': 'a', 'Address': '192.0.2.1', 'Service': {'Service': 'web'}, 'Check': {'Name':"
              + " 'c', 'Status': 'warning'}}";
      agent.http().put("/v1/catalog/register", warns.replace('\'', '"')).requireSuccess();
      Path file =
          Files.writeString(
              Distribution.directory("template").resolve("t.yaml"),
              "templates: [{path: /x, service: web, format: json, min_instances: 0}]");

      assertEquals("[]\n", agent.command("template", "render", file.toString()).text());
    }
  }

  private static String content(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return Files.readString(
          files.filter(it -> it.toString().matches(".*/[0-9a-f]{16}")).findFirst().orElseThrow());
    }
  }
}
