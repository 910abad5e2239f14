package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command.Finished;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Services on machines without an agent, on two servers and a client agent with certificates. */
class ExternalServicesTest extends Scenario {
  private static final String TARGET = "127.0.0.9";

  private final Path files = Distribution.directory("external-declarations");
  private final PuppetAuthority authority =
      new PuppetAuthority(Distribution.directory("external-ca"));
  private Agent server;
  private Agent client;
  private Listener target;
  private int port;

  private String keys(String node) {
    authority.issue(node);
    return authority.configuration(node)
        + """
        , "verify_incoming": true, "verify_outgoing": true, "verify_server_hostname": true,
        "server_certnames": ["server1", "server2"], "external_check_targets": ["127.0.0.8/30"]
        """;
  }

  @BeforeAll
  void start() throws IOException {
    Servers servers =
        closeAtEnd(
            new Servers("external", 2, 2, slot -> keys("server" + slot), "-config-dir=" + files)
                .withRaftMultiplier(3));
    server = List.of(servers.start(), servers.start()).getFirst();
    client = servers.client("dmz", keys("dmz")).ready();
    target = closeAtEnd(new Listener(InetAddress.getByName(TARGET), 0));
    port = target.port();
  }

  @Test
  @Order(1)
  @Prerequisite
  void aDeclaredServiceIsCheckedAndAnswered() throws IOException {
    declare(
        "db",
        "'address': '%s', 'port': %d, 'confirm': true, 'check': {'tcp': '%1$s:%2$d', 'interval': '1s'}"
            .formatted(TARGET, port));
    awaitAnswer("db", TARGET);
  }

  @Test
  @Order(2)
  @Prerequisite
  void operatorsTakeItOutOfService() {
    String node = "-node=db.example.lan";
    assertEquals(1, client.command("maint", "-enable", node).run().status());
    server.command("maint", "-enable", node, "-reason=upgrade").check();
    awaitAnswer("db");
    String why = client.command("why", "db").run().output();
    assertContains(why, "discovery maint -disable -node db.example.lan");
    server.command("maint", "-disable", node).check();
    awaitAnswer("db", TARGET);

    Finished drain = server.command("drain", node, "-service=db").check();
    assertTrue(drain.err().contains("the last healthy instance of db"), drain::output);
    awaitAnswer("db");
    server.command("drain", node, "-service=db", "-for=1s").check();
    awaitAnswer("db", TARGET);
  }

  @Test
  @Order(3)
  void clientsCannotChangeIt() throws IOException {
    Http.Reply refusal =
        server.http().put("/v1/catalog/deregister", "{\"Node\": \"DB.example.lan\"}");
    assertTrue(refusal.status() >= 400 && refusal.body().contains("db.json"), refusal::toString);
    assertEquals(403, server.http().get("/v1/external/runner/server1").status());
    assertEquals(403, client.http().get("/v1/external/runner/dmz").status());
  }

  @Test
  @Order(4)
  void registeredChecksRunOnlyTowardsTheListedAddresses() throws IOException {
    try (Listener other = new Listener(0)) {
      String body =
          """
          {'Node': 'esm', 'Address': '192.0.2.1', 'Service': {'Service': 'box'}, 'Checks': [
            {'CheckID': 'listed', 'Name': 'a', 'Definition': {'TCP': '%s:%d', 'Interval': '1s'}},
            {'CheckID': 'other', 'Name': 'b', 'Definition': {'TCP': '127.0.0.1:%d', 'Interval': '1s'}},
            {'CheckID': 'program', 'Name': 'c', 'Definition': {'ScriptArgs': ['/bin/true'], 'Interval': '1s'}}]}
          """
              .formatted(TARGET, port, other.port());
      server.http().put("/v1/catalog/register", body.replace('\'', '"')).requireSuccess();
      Eventually.awaitEqual(
          List.of("passing", "critical", "critical"),
          () -> client.http().get("/v1/health/node/esm").json().texts("Status"));
      Eventually.awaitEqual(
          List.of("db false", "listed false", "other true", "program true"),
          () ->
              listed().elements().stream()
                  .map(each ->
                      each.get("ID").text()
                          + " "
                          + (each.get("Runner").text().isEmpty()
                              && each.get("Problem").text().contains("external_check_targets")))
                  .toList());
      Eventually.awaitText(
          "a server names the refusal",
          () -> server.command("why", "box").run().output(),
          "the servers do not run the check other on esm");
      String why = client.command("why", "box").run().output();
      assertTrue(
          why.contains("the check other has no output") && !why.contains("listed has no"), why);
      server.http().put("/v1/catalog/deregister", "{\"Node\": \"esm\"}").requireSuccess();
      Eventually.awaitTrue("it is forgotten", () -> listed().elements().size() == 1);
    }
  }

  @Test
  @Order(5)
  void aFailedServiceLeavesDnsAndWhyExplainsIt() throws IOException {
    target.close();
    awaitAnswer("db");
    String why = client.command("why", "db").run().output();
    assertContains(why, "connection refused", "discovery external");
    assertLacks(why, "did not answer");
  }

  @Test
  @Order(6)
  void aNamedAgentRunsNetworkChecksButOnlyItsOwnPrograms() throws IOException {
    String program =
        "'address': '192.0.2.2', 'run_on': ['DMZ'], 'check': {'args': ['/bin/true'], 'interval':"
            + " '1s'}";
    declare("plugin", program);
    declare(
        "api",
        "'address': '192.0.2.3', 'run_on': ['dmz'], 'check': {'tcp': '127.0.0.1:%d', 'interval': '1s'}"
            .formatted(client.httpPort()));
    awaitAnswer("api", "192.0.2.3");
    assertEquals("dmz", listed().where("ID", "api").get("Runner").text());
    Finished list = client.command("external").run();
    assertEquals(1, list.status(), list::output);
    assertTrue(
        list.err()
            .contains(
                "plugin.example.lan/plugin is not checked: no machine can run the checks: the"
                    + " leader has no answer from any candidate (dmz)"),
        list::output);

    client.drop("plugin.json", declaration("plugin", program));
    awaitAnswer("plugin", "192.0.2.2");
    client.command("external").check();
  }

  @Test
  @Order(7)
  void theNodeGoesWithItsFile() throws IOException {
    Files.delete(files.resolve("db.json"));
    Eventually.awaitEqual(
        "null", () -> client.http().get("/v1/catalog/node/db.example.lan").body().strip());
  }

  private static String declaration(String name, String keys) {
    return "{'external_services': [{'name': '%s', 'node': '%1$s.example.lan', %s}]}"
        .formatted(name, keys)
        .replace('\'', '"');
  }

  private void declare(String name, String keys) throws IOException {
    Files.move(
        Files.writeString(files.resolve("new"), declaration(name, keys)),
        files.resolve(name + ".json"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private void awaitAnswer(String service, String... addresses) {
    Eventually.awaitEqual(
        List.of(addresses), () -> client.dig().brief(service + ".service.consul", "A"));
  }

  private Json listed() throws IOException {
    return client.http().json("/v1/external/services");
  }
}
