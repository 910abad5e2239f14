package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Puppet queries the agent: the function, the Hiera level and the fact of the built modules, run by
 * this machine's real commands.
 */
@Tag("main-job")
class BridgesTest {
  private final Path home = Distribution.directory("bridges");

  /** The option {@code timeout} of the Hiera level. */
  private int timeoutSeconds = 30;

  private Path modules() {
    Path checkout = Distribution.BUILT.home().resolve("../../../..").normalize();
    Command.of(checkout.resolve("spec/bin/build-modules"), home.toString()).check();
    return home.resolve("modules");
  }

  private Command.Finished puppet(Path modules, String... words) {
    String[] slots = {
      "--confdir=" + home.resolve("conf"),
      "--vardir=" + home.resolve("var"),
      "--publicdir=" + home.resolve("var/public"),
      "--modulepath=" + modules,
      "--color=false"
    };
    String[] line =
        Stream.of(new String[] {"puppet"}, words, slots).flatMap(Stream::of).toArray(String[]::new);
    // No proxy listens there, so a request that used it would fail.
    return Command.of(line)
        .with("LC_ALL", "C.UTF-8")
        .with("http_proxy", "http://127.0.0.1:1")
        .run();
  }

  /** Registers a service with three instances, one of them critical, and stores two documents. */
  private static void registerData(Agent agent) throws IOException {
    agent.drop(
        "db.json",
        """
        {"services": [
          {"name": "db", "id": "two", "port": 5432, "address": "192.0.2.9", "tags": ["b", "a"]},
          {"name": "db", "id": "one", "port": 5433},
          {"name": "db", "id": "ill", "port": 5434, "check": {"ttl": "1h"}}
        ]}
        """);
    Eventually.await(
        "the catalog has all three instances",
        () -> agent.http().json("/v1/health/service/db").elements(),
        found -> found.size() == 3);
    agent.http().put("/v1/kv/hiera/node", "{\"words\": {\"a\": 1}}").requireSuccess();
    agent
        .http()
        .put("/v1/kv/hiera/common", "words: { b: 2 }\nlookup_options: { words: { merge: deep } }\n")
        .requireSuccess();
  }

  @Test
  void catalogAndFactContainTheAgentsDataAndReportAnAgentThatIsDown() throws IOException {
    Path modules = modules();
    int port;
    try (Agent agent = Agent.server("bridged")) {
      port = agent.httpPort();
      registerData(agent);
      Path file = home.resolve("endpoints");
      puppet(
              modules,
              "apply",
              "--execute",
              """
              $here = { port => %1$d, timeout => 30 }
              $live = discovery::endpoints('db', $here)
              $all = discovery::endpoints('db', $here + { passing => false })
              $tagged = Deferred('discovery::endpoints', ['db', $here + { tag => 'a' }])
              file { '%2$s': content => "${live.map |$e| { $e['id'] }} ${all.length} ${live[1]}" }
              file { '%2$s.tagged': content => Deferred('discovery::json', [$tagged]) }
              """
                  .formatted(port, file))
          .requireSuccess();
      assertEquals(
          "[one, two] 3 {node => nodea, address => 192.0.2.9, port => 5432, id => two,"
              + " tags => [b, a], datacenter => home}",
          Files.readString(file));
      assertEquals(
          List.of("two"), Json.of(Files.readString(home.resolve("endpoints.tagged"))).texts("id"));

      Json words =
          Json.of(lookup(modules, port, "words", "--render-as", "json").requireSuccess().out());
      assertEquals("1", words.get("a").text());
      assertEquals("2", words.get("b").text());
      Command.Finished backends = lookup(modules, port, "backends.0.id", "--explain");
      assertTrue(
          backends.requireSuccess().out().contains("Requested the service 'db'"), backends.out());

      theFactDescribes(agent);
      aLookupOutlastsARestart(modules, agent);
    }
    timeoutSeconds = 2;
    Command.Finished down = lookup(modules, port, "words");
    assertEquals(1, down.status());
    assertContains(
        down.err(),
        "discovery_hiera: the agent at 127.0.0.1:"
            + port
            + " did not answer (Connection refused), so the document kv:hiera/node is not");
    assertEquals("{\"discovery\":{\"running\":false}}", fact(port));
  }

  private void theFactDescribes(Agent agent) throws IOException {
    assertEquals(
        "{\"discovery\":{\"datacenter\":\"home\",\"datacenters\":[\"home\"],\"joined\":true,"
            + "\"node\":\"nodea\",\"role\":\"server\",\"running\":true,\"servers\":[\"nodea\"],"
            + "\"services\":[\"db\"]}}",
        completeFact(agent.httpPort())
            .replaceAll("\"quarantined\":\\[\\],|,\"version\":\"[^\"]+\"", ""));
    assertEquals(
        "critical", agent.http().get("/v1/agent/cluster").json().get("Services").get("db").text());
  }

  /**
   * The first attempt is closed unanswered, and the next ones are refused until the agent is up. On
   * a saturated machine, a start without a cache can take longer than the longest timeout. Only a
   * lookup that has waited so long may fail.
   */
  private void aLookupOutlastsARestart(Path modules, Agent agent) throws IOException {
    agent.close();
    Supplier<Command.Finished> lookup =
        () -> lookup(modules, agent.httpPort(), "backends.0.id", "--render-as", "s");
    long begun = System.nanoTime();
    CompletableFuture<Command.Finished> pending;
    try (ServerSocket port =
        new ServerSocket(agent.httpPort(), 1, InetAddress.getLoopbackAddress())) {
      port.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
      pending = CompletableFuture.supplyAsync(lookup, task -> Thread.ofVirtual().start(task));
      port.accept().close();
    }
    agent.start();
    Command.Finished found = pending.join();
    long waited = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    if (found.status() != 0 && waited >= timeoutSeconds) {
      agent.ready();
      found = lookup.get();
    }
    assertEquals("ill", found.requireSuccess().out().strip());
  }

  @Test
  void theFactTellsMembersFromAgentsThatNeverJoined_andOutlastsFailuresAndRestarts()
      throws IOException {
    modules();
    try (Servers servers = new Servers("facts", 3, 3)) {
      Agent client = servers.client("web");
      assertEquals("false []", membership(client));
      Agent first = servers.start();
      assertEquals("false []", membership(first), "it waits for two more servers");

      servers.start();
      Agent last = servers.start();
      String member = "true [server1, server2, server3]";
      Eventually.await("the client has joined", () -> membership(client), member::equals);
      String before = completeFact(client.httpPort());

      Eventually.awaitText("its node", () -> first.http().text("/v1/catalog/nodes"), "server3");
      last.kill();
      Eventually.await(
          "a failed member, and a leader among the others",
          () -> client.http().get("/v1/agent/cluster").json(),
          seen ->
              seen.get("Members").get("Failed").number() == 1
                  && seen.get("Members").get("Alive").number() == 3
                  && seen.get("Leader").text().matches("server[12]"));
      assertEquals(member, membership(first));
      assertEquals(before, completeFact(client.httpPort()));

      client.signal("USR1");
      client.awaitEnd();
      client.start();
      Eventually.await("the same fact", () -> completeFact(client.httpPort()), before::equals);
    }
  }

  private String membership(Agent agent) {
    Json fact = Json.of(completeFact(agent.httpPort())).get("discovery");
    return fact.get("joined").text() + " " + fact.get("servers").text();
  }

  /** The agent of a busy machine may not listen yet, or miss the time limit of the fact. */
  private String completeFact(int port) {
    return Eventually.await(
        "the fact", () -> fact(port), fact -> fact.contains("role") && !fact.contains("timed_out"));
  }

  private Command.Finished lookup(Path modules, int port, String key, String... options) {
    Path hiera =
        write(
            "hiera.yaml",
            """
            version: 5
            hierarchy:
              - name: discovery
                lookup_key: discovery_hiera
                uris: ["kv:hiera/node", "kv:hiera/none", "kv:hiera/common"]
                options:
                  port: %d
                  timeout: %d
                  services:
                    backends: { service: db, passing: false }
            """
                .formatted(port, timeoutSeconds));
    Path facts = write("facts.yaml", "{\"kernel\": \"Linux\"}");
    String[] words = {
      "lookup", key, "--node=node.example.lan", "--facts=" + facts, "--hiera_config=" + hiera
    };
    return puppet(modules, Stream.of(words, options).flatMap(Stream::of).toArray(String[]::new));
  }

  private Path write(String name, String text) {
    return TextFiles.write(home.resolve(name), text);
  }

  /** Returns the fact without whitespace. */
  private String fact(int port) {
    Path facts = home.resolve("modules/discovery_facts/lib/facter");
    return Command.of("facter", "--custom-dir", facts.toString(), "--json", "discovery")
        .with("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + port)
        .text()
        .replaceAll("\\s", "");
  }
}
