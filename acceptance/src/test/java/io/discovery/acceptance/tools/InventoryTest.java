package io.discovery.acceptance.tools;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hosts of a service for Ansible and Bolt. Neither Debian nor conda-forge has Bolt, so its
 * tasks run as its manual describes: the parameters as JSON on the standard input, or as variables
 * PT_NAME.
 */
@Tag("release")
class InventoryTest {
  private static final Path TASKS = Path.of("../puppet-module/tasks").toAbsolutePath();
  private static final String TEMPLATE = "{{ 6 * 7 }}";

  private final Path home = Distribution.directory("inventory");
  @AutoClose private final Agent agent = Agent.server("inventory-agent").ready();

  @BeforeEach
  void register() throws IOException {
    for (String each :
        List.of(
            "web1 192.0.2.1 passing",
            "web2 192.0.2.2 critical",
            "web3 2001:db8::3 warning",
            "localhost 192.0.2.5 passing",
            "-oProxyCommand=x 192.0.2.4 passing")) {
      String[] words = each.split(" ", -1);
      String body =
          ("{'Node': '%s', 'Address': '%s', 'Service': {'Service': 'web', 'Port': 80, 'Tags':"
                  + " ['%s'], 'Meta': {'text': '%3$s', '_plugin': 'task'}}, 'Check': {'Name': 'c',"
                  + " 'ServiceID': 'web', 'Status': '%s'}}")
              .formatted(words[0], words[1], TEMPLATE, words[2]);
      agent.http().put("/v1/catalog/register", body.replace('\'', '"')).requireSuccess();
    }
  }

  private Command withAgent(Command command) {
    return command
        .in(home)
        .with("CONSUL_HTTP_ADDR", "127.0.0.1:" + agent.httpPort())
        .with("PATH", Distribution.BUILT.launcher().getParent() + ":" + System.getenv("PATH"))
        .with("LC_ALL", "C.UTF-8");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ansibleRunsAPlayOnTheHealthyInstancesAndEvaluatesNoText(boolean ofDebian)
      throws IOException {
    Path script =
        Files.writeString(
            home.resolve("discovery.sh"), "#!/bin/sh\nexec discovery inventory \"$@\"\n");
    assertTrue(script.toFile().setExecutable(true));
    Files.writeString(
        home.resolve("play.yml"),
        """
        - hosts: service_web
          gather_facts: false
          tasks:
            - debug:
                msg: "ran on {{ inventory_hostname }} {{ ansible_host }} {{ discovery_services[0].tags[0] }} {{ discovery_services[0].meta.text }} of {{ groups.registered_web | length }};"
        """);
    String program =
        ofDebian
            ? "/usr/bin/ansible-playbook"
            : Conda.program("ansible=13.4.0", "ansible-playbook");

    String out =
        withAgent(Command.of(program, "-i", script.toString(), "-clocal", "play.yml"))
            .with("ANSIBLE_HOME", home.toString())
            .with("ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED", "true")
            .text();

    assertEquals(
        Stream.of("web1 192.0.2.1", "web3 2001:db8::3")
            .map(it -> "%s %s %2$s of 3".formatted(it, TEMPLATE))
            .toList(),
        Pattern.compile("ran on (.*);")
            .matcher(out)
            .results()
            .map(it -> it.group(1))
            .sorted()
            .toList());
  }

  @Test
  void theVariablesOfOneHostAreThoseOfTheWholeInventory() {
    Json all = Json.of(agent.command("inventory", "--list").text());
    Json hosts = all.get("_meta").get("hostvars");
    assertEquals(List.of("nodea", "web1", "web2", "web3"), hosts.names());
    assertEquals(hosts.get("web2"), variables("web2"));
    assertEquals(List.of(), variables("localhost").names());
  }

  private Json variables(String host) {
    return Json.of(agent.command("inventory", "--host", host).text());
  }

  private Command reference(String parameters) {
    return withAgent(
        Command.of(
            "sh",
            "-c",
            "printf %s \"$1\" | \"$0\"",
            TASKS.resolve("resolve_reference.rb").toString(),
            parameters.replace('\'', '"')));
  }

  private List<String> uris(String parameters) {
    String out = reference(parameters).text();
    assertLacks(out, "_plugin");
    return Json.of(out).get("value").texts("uri");
  }

  @Test
  void boltGetsTheHealthyInstancesAsTargets() {
    assertEquals(
        List.of("192.0.2.1", "[2001:db8::3]"), uris("{'service': 'web', '_boltdir': '/'}"));
    assertEquals(
        List.of("web1", "web2", "web3"),
        uris("{'service': 'web', 'healthy': false, 'connect_to': 'name'}"));
    assertEquals(List.of(), uris("{'service': 'web', 'tags': ['blue']}"));

    Finished refused = reference("{'service': 'web', 'filter': 'Nonsense == 1'}").run();
    assertEquals(1, refused.status());
    assertTrue(
        Json.of(refused.out()).get("_error").get("msg").text().contains("Nonsense"),
        refused::output);
  }

  /** Each parameter is NAME=VALUE, and must be one that the task's metadata declare. */
  private Finished task(String name, String... parameters) throws IOException {
    List<String> declared =
        Json.of(Files.readString(TASKS.resolve(name + ".json"))).get("parameters").names();
    Command task = withAgent(Command.of(TASKS.resolve(name + ".sh")));
    for (String each : parameters) {
      String[] pair = each.split("=", 2);
      assertTrue(declared.contains(pair[0]), each);
      task.with("PT_" + pair[0], pair[1]);
    }
    return task.run();
  }

  @Test
  void tasksTakeAServiceOutAndExplainIt() throws IOException {
    agent.drop("db.json", "{\"service\": {\"name\": \"db\", \"port\": 1}}");
    Eventually.awaitTrue("db is answered", () -> task("why", "service=db").status() == 0);

    for (String name : List.of("maint", "drain")) {
      task(name, "action=enable", "service=db", "reason=it's $(late)", "duration=1h", "node=null")
          .requireSuccess();
      Finished why = task("why", "service=db");
      assertEquals(1, why.status());
      assertTrue(why.out().contains("it's $(late)"), why::output);
      task(name, "action=disable", "service=db").requireSuccess();
      task("why", "service=db").requireSuccess();
    }
    Finished unknown = task("drain", "action=enable", "service=other");
    assertEquals(1, unknown.status());
    assertTrue(unknown.out().contains("other"), unknown::output);
  }
}
