package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Import, mirror and comparison of entries that a real Consul hides or does not answer for. */
class UnreadableEntriesTest extends Scenario {
  private SecuredConsul consul;
  private Agent ours;

  @BeforeAll
  void start() throws IOException {
    consul = closeAtEnd(new SecuredConsul());
    consul.put("kv/shop/a", "1");
    consul.put("kv/other", "2");
    ours = closeAtEnd(Agent.server(Distribution.directory("unreadable")));
    ours.ready();
  }

  @Test
  @Order(1)
  void anImportWithATokenThatCannotReadEverythingFails() throws IOException {
    String catalog = token(read("node", "") + read("service", ""));
    String keys = token(read("key", ""));
    assertFails(importWith(catalog, "keys"), "lacks permission to read every key");
    assertFails(
        importWith(token("acl = \\'read\\'"), "keys"), "lacks permission to read every key");
    assertFails(
        importWith(token(read("key", "shop/")), "keys"), "lacks permission to read every key");
    assertEquals("[\"shop/a\"]", ours.http().get("/v1/kv/?keys").body().strip());
    assertFails(
        importWith(keys, "nodes,queries"), "lacks permission to read every node, service, query");
    importWith(keys, "keys").requireSuccess();
    importWith(catalog, "nodes").requireSuccess();
  }

  @Test
  @Order(2)
  void namesForWhichConsulCannotBeAskedDoNotStopTheOthers() throws IOException {
    for (String name : List.of("/app", "..", "a\\u0007", "a/b", "web")) {
      consul.put("agent/service/register", "{'Name': '%s', 'Port': 1}".formatted(name));
    }
    ours.drop(
        "mirror.json",
        "{\"consul_mirror\": {\"addresses\": [\"%s\"], \"token\": \"%s\"}}"
            .formatted(consul.plainAddress(), consul.token));
    for (String name : List.of("web", "a/b")) {
      Eventually.awaitTrue(
          name + " is mirrored",
          () -> ours.http().get("/v1/health/service/" + name).json().elements().size() == 1);
    }
    Eventually.awaitText(
        "the log names the others", ours::logged, "skipped=3 services=\".., /app, a");
    String compared = run(consul.token, "compare -with").output();
    assertTrue(compared.matches("(?s).*the service /app;.*answers differ.*"), compared);

    consul.put("catalog/register", "{'Node': '/odd', 'Address': '192.0.2.11'}");
    consul.put("catalog/register", "{'Node': 'printer', 'Address': '192.0.2.12'}");
    Command.Finished finished = run(consul.token, "import consul -only=nodes -detailed -from");
    assertEquals(1, finished.status(), finished.output());
    assertTrue(finished.out().matches("(?s).*nodes: printer is.*Refused:.*/odd.*"), finished.out());
  }

  private static String read(String resource, String prefix) {
    return "%s_prefix \\'%s\\' { policy = \\'read\\' } ".formatted(resource, prefix);
  }

  private String token(String rules) throws IOException {
    UUID name = UUID.randomUUID();
    consul.put("acl/policy", "{'Name': 'p%s', 'Rules': '%s'}".formatted(name, rules));
    String body = "{'Policies': [{'Name': 'p%s'}]}".formatted(name);
    return consul.put("acl/token", body).get("SecretID").text();
  }

  private Command.Finished importWith(String token, String parts) {
    return run(token, "import consul -only=" + parts + " -from");
  }

  /** Runs a verb whose last word is the option for Consul's address. */
  private Command.Finished run(String token, String verb) {
    String line = verb + " " + consul.plainAddress() + " -consul-token=" + token;
    return ours.command(line.split(" ", -1)).run();
  }

  private static void assertFails(Command.Finished finished, String message) {
    assertEquals(1, finished.status(), finished.output());
    assertContains(finished.err(), message);
  }
}
