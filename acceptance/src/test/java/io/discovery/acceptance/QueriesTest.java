package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Prepared queries in files and in DNS, on a server and on a client agent. ACLs are on, and DNS may
 * read only the service web.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueriesTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String DB_ACCESSOR = "22222222-2222-4222-8222-222222222222";
  private static final String DB_SECRET = "33333333-3333-4333-8333-333333333333";
  private static final String AGENT_SECRET = "44444444-4444-4444-8444-444444444444";
  private static final String AS_ADMIN = "?token=" + ADMIN;

  private Agent server;
  private Agent client;

  @BeforeAll
  void aServerAndAClientAgent() throws IOException {
    int serverPort = Ports.free();
    int gossip = Ports.free();
    String acl = "-hcl=acl { enabled = true, default_policy = \"deny\", tokens { %s } }";
    server =
        start(
            "server",
            serverPort,
            gossip,
            "-hcl=server = true, bootstrap_expect = 1",
            acl.formatted("initial_management = \"" + ADMIN + "\""));
    String nodes = "node_prefix \\'\\' { policy = \\'read\\' } ";
    write("acl/policy", "{'Name': 'web', 'Rules': '" + nodes + service("web") + "'}");
    write("acl/policy", "{'Name': 'db', 'Rules': '" + nodes + service("db") + "'}");
    write("acl/policy", "{'Name': 'own', 'Rules': 'node \\'client\\' { policy = \\'write\\' }'}");
    write("acl/token/00000000-0000-0000-0000-000000000002", "{'Policies': [{'Name': 'web'}]}");
    write("acl/token", "{'SecretID': '%s', 'Policies': [{'Name': 'own'}]}".formatted(AGENT_SECRET));
    write(
        "acl/token",
        "{'AccessorID': '%s', 'SecretID': '%s', 'Policies': [{'Name': 'db'}]}"
            .formatted(DB_ACCESSOR, DB_SECRET));
    register("a", "10.0.0.1", "web", "old");
    register("b", "10.0.0.2", "web", "new");
    register("c", "10.0.0.3", "db", "new");
    client =
        start(
            "client",
            serverPort,
            Ports.free(),
            "-retry-join=127.0.0.1:" + gossip,
            acl.formatted("agent = \"" + AGENT_SECRET + "\""));
  }

  @AfterAll
  void stop() {
    client.close();
    server.close();
  }

  private static String service(String name) {
    return "service \\'" + name + "\\' { policy = \\'read\\' }";
  }

  private static Agent start(String node, int serverPort, int gossip, String first, String second)
      throws IOException {
    Path home = Distribution.directory("queries-" + node);
    Files.createDirectories(home.resolve("conf.d"));
    String[] options = {
      "-node=" + node, "-bind=127.0.0.1", "-data-dir=data", "-config-dir=conf.d", first, second
    };
    return Agent.withOptions(home, serverPort, gossip, options).ready();
  }

  private void write(String path, String body) {
    Eventually.await(
        "PUT " + path,
        () -> server.http().put("/v1/" + path + AS_ADMIN, body.replace('\'', '"')),
        reply -> reply.status() == 200);
  }

  private void register(String node, String address, String service, String tag) {
    write(
        "catalog/register",
        "{'Node': '%s', 'Address': '%s', 'Service': {'Service': '%s', 'Tags': ['%s']}}"
            .formatted(node, address, service, tag));
  }

  private static Json why(Agent agent, String query) throws IOException {
    return agent.http().json("/v1/agent/why/" + query + ".query.discovery" + AS_ADMIN);
  }

  private void bothAnswer(String query, String... addresses) {
    for (Agent agent : List.of(server, client)) {
      Eventually.awaitEqual(
          List.of(addresses),
          () -> agent.dig().brief(query + ".query.discovery", "A").stream().sorted().toList());
      Eventually.awaitEqual(
          List.of(addresses),
          () ->
              why(agent, query).get("Instances").select("Answered", "true").elements().stream()
                  .map(each -> each.get("Address").text())
                  .sorted()
                  .toList());
    }
  }

  @Test
  void aFileDeclaresChangesAndRemovesAQuery() throws IOException {
    bothAnswer("site");
    server.drop("site.yaml", "queries: [{name: site, service: {service: web}}]");
    bothAnswer("site", "10.0.0.1", "10.0.0.2");
    server.drop("site.yaml", "queries: [{name: site, service: {service: web, tags: ['!old']}}]");
    bothAnswer("site", "10.0.0.2");
    bothAnswer("_site._tcp", "10.0.0.2");
    Json executed = client.http().json("/v1/query/site/execute");
    assertEquals("b", executed.get("Nodes").get(0).get("Node").get("Node").text());

    // Neither a refused entry nor a file that cannot be parsed ends the query at a restart.
    for (String broken : List.of("queries: [{name: site}]", "queries: [{")) {
      server.close();
      server.drop("site.yaml", broken);
      String marker = "marker" + broken.length();
      server.drop("marker.yaml", "queries: {name: " + marker + ", service: {service: web}}");
      server.start().ready();
      bothAnswer(marker, "10.0.0.1", "10.0.0.2");
      bothAnswer("site", "10.0.0.2");
    }
    server.remove("site.yaml");
    bothAnswer("site");
  }

  @Test
  void theTokenOfAQueryPublishesAServiceThatTheAgentMayNotRead() throws IOException {
    server.drop(
        "db.yaml",
        """
        queries:
          - {name: hidden, service: {service: db}}
          - name: open-
            token: %s
            template: {type: name_prefix_match}
            service: {service: "${name.suffix}"}
        """
            .formatted(DB_SECRET));
    bothAnswer("open-db", "10.0.0.3");
    bothAnswer("open-web");
    bothAnswer("hidden");
    for (Agent agent : List.of(server, client)) {
      assertContains(why(agent, "hidden").text(), "the DNS token may not read the service \"db\"");
    }
    assertTrue(client.dig().brief("db.service.discovery", "A").isEmpty());
    register("d", "10.0.0.4", "db", "new");
    bothAnswer("open-db", "10.0.0.3", "10.0.0.4");
    assertLacks(server.http().get("/v1/query" + AS_ADMIN).body(), DB_SECRET);
    server.http().delete("/v1/acl/token/" + DB_ACCESSOR + AS_ADMIN).requireSuccess();
    bothAnswer("open-db");
  }
}
