package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks a server of Consul and one of discovery for what tools rely on beside the catalog. */
class SameSurfaceTest {
  /** Not below the build directory, because the path of a socket has at most 107 bytes. */
  @TempDir static Path sockets;

  private static Agent agent;
  private static Agent theirs;
  private static Http consul;

  @BeforeAll
  static void start() throws IOException {
    Path home = Distribution.directory("surface");
    String addresses = "-hcl=addresses { http = \"127.0.0.1 " + socket() + "\" }";
    agent = Agent.server(home, addresses);
    List<String> isolated = List.of("-hcl=disable_update_check = true, ports { serf_wan = -1 }");
    theirs = Agent.server(Consul.distribution(), Distribution.directory("surface"), isolated);
    consul = theirs.http();
    for (Http each : List.of(consul, agent.ready().http())) {
      Eventually.awaitTrue(
          "the node is registered",
          () -> each.get("/v1/health/node/nodea").body().contains("passing"));
    }
  }

  @AfterAll
  static void stop() {
    agent.close();
    theirs.kill();
  }

  private static String socket() {
    return "unix://" + sockets.resolve("api.sock");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          agent/service/register | { | Request decode failed
          agent/service/register | {} | Missing service name
          agent/service/register | {"Name":"a","Address":"0.0.0.0"} | Invalid service address
          agent/service/register | {"Name":"a","Meta":{"a b":"c"}} | Invalid Service Meta
          agent/service/register | {"Name":"a","Weights":{"Passing":0}} | Invalid Weights
          agent/service/register | {"Name":"a","Check":{"TTL":"1s","Status":"x"}} | Status for checks must
          agent/service/register | {"Name":"a","Check":{"Notes":"x"}} | Invalid check
          agent/service/maintenance/no?enable=true | {} | No service registered with ID "no"
          agent/maintenance?enable=x | {} | Invalid value for enable
          agent/maintenance | {} | Missing value for enable
          agent/check/register | { | Request decode failed
          agent/check/register | {} | Missing check name
          agent/check/register | {"Name":"c"} | Invalid check
          agent/check/register | {"Name":"c","TTL":"1s","Status":"x"} | Bad check status
          agent/check/register | {"Name":"c","TTL":"x"} | invalid duration
          agent/check/register | {"Name":"c","TTL":"1s","ServiceID":"no"} | ServiceID "no" does not exist
          agent/check/register | {"Name":"c","Args":["true"],"Interval":"9s"} | Scripts are disabled on this agent
          agent/check/pass/no | {} | does not have associated TTL
          agent/check/update/no | {"Status":"x"} | Invalid check status
          catalog/register | { | Request decode failed
          catalog/register | {} | Must provide node
          catalog/register | {"Node":"x"} | Must provide address
          catalog/register | {"Node":"x","Address":"192.0.2.1","ID":"x"} | Bad node ID
          catalog/register | {"Node":"x","Address":"192.0.2.1","Service":{"ID":"a"}} | Must provide service name
          catalog/register | {"Node":"x","Address":"192.0.2.1","Check":{"Name":"a","ServiceID":"no"}} | Missing service registration
          catalog/deregister | {} | Must provide node
          coordinate/update | {"Node":"nodea","Coord":{"Vec":[1]}} | incompatible coordinate
          session/create | {"TTL":"x"} | invalid duration
          session/create | {"Node":"no"} | Missing node registration
          txn | [ | Failed to parse body
          txn | [{"KV":{"Verb":"get","Key":"no"}}] | doesn't exist
          txn | [{"KV":{"Verb":"lock","Key":"k"}}] | missing session
          """)
  void errorsContainConsulsWords(String path, String body, String words) throws IOException {
    for (Http each : List.of(consul, agent.http())) {
      assertContains(each.put("/v1/" + path, body).body(), words);
    }
  }

  /** Adds the paths in our document that Consul's lacks, or that have another type there. */
  private static void foreign(String path, Json ours, Json theirs, List<String> found) {
    if (!type(ours).equals(type(theirs))) {
      found.add(path);
    } else if (ours.value() instanceof Map) {
      for (String name : ours.names()) {
        if (!theirs.names().contains(name)) {
          found.add(path + "/" + name);
        } else if (ours.get(name).value() != null) {
          foreign(path + "/" + name, ours.get(name), theirs.get(name), found);
        }
      }
    }
  }

  private static String type(Json json) {
    return switch (json.value()) {
      case null -> "null";
      case Number _ -> "number";
      case Map<?, ?> _ -> "object";
      case List<?> _ -> "list";
      case Object other -> other.getClass().getName();
    };
  }

  @Test
  void selfAndHostHaveConsulsNamesAndTypes() throws IOException {
    Json ours = agent.http().get("/v1/agent/self").json();
    Json theirs = consul.get("/v1/agent/self").json();
    List<String> found = new ArrayList<>();
    foreign("DebugConfig", ours.get("DebugConfig"), theirs.get("DebugConfig"), found);
    foreign("Coord", ours.get("Coord"), theirs.get("Coord"), found);
    for (String group : List.of("raft", "serf_lan")) {
      foreign(group, ours.get("Stats").get(group), theirs.get("Stats").get(group), found);
    }
    foreign(
        "host",
        agent.http().get("/v1/agent/host").json(),
        consul.get("/v1/agent/host").json(),
        found);
    // Consul 1.8.7 has this one below Logging.
    assertEquals(List.of("DebugConfig/LogLevel"), found);
    assertEquals(
        "tcp://127.0.0.1:" + ours.get("Member").get("Port").text(),
        ours.get("DebugConfig").get("SerfAdvertiseAddrLAN").text());
    assertEquals("1", ours.get("Stats").get("serf_lan").get("members").text());
  }

  @Test
  void theIndexesOfTheLogAreInOrder() throws IOException {
    agent.http().put("/v1/kv/index", "1").requireSuccess();
    long written = agent.http().get("/v1/kv/index").index();
    Json raft = agent.http().get("/v1/agent/self").json().get("Stats").get("raft");
    List<Long> indexes = new ArrayList<>(List.of(written));
    for (String name : List.of("applied_index", "commit_index", "last_log_index")) {
      indexes.add(Long.parseLong(raft.get(name).text()));
    }
    assertEquals(indexes.stream().sorted().toList(), indexes);
  }

  @Test
  void theMetricsHaveGaugesOfTheRuntime() throws IOException {
    Json gauges = agent.http().get("/v1/agent/metrics").json().get("Gauges");
    for (String name : List.of("alloc_bytes", "sys_bytes", "num_goroutines")) {
      assertTrue(
          Double.parseDouble(gauges.where("Name", "consul.runtime." + name).get("Value").text())
              > 0,
          name);
    }
  }

  private static String overSocket(String... words) {
    return Distribution.BUILT.command(words).with("CONSUL_HTTP_ADDR", socket()).text();
  }

  @Test
  void theCommandWorksOverAUnixSocket() throws IOException {
    String large = "0123456789".repeat(50_000);
    overSocket("kv", "put", "large", "@" + Files.writeString(sockets.resolve("value"), large));
    assertEquals(large, overSocket("kv", "get", "large").strip());
    assertEquals("held", overSocket("lock", "-monitor-retry=1", "job", "echo held").strip());
    String file = sockets.resolve("state.snap").toString();
    overSocket("snapshot", "save", file);
    assertTrue(
        Json.of(overSocket("snapshot", "inspect", "-format=json", file))
                .get("Meta")
                .get("Index")
                .number()
            > 0);
  }

  @Test
  void theCommandHasConsulsOptions() throws IOException {
    agent
        .command("services", "register", "-name=far", "-tagged-address=wan=198.51.100.7:80")
        .check();
    assertEquals(
        80,
        agent
            .http()
            .get("/v1/agent/service/far")
            .json()
            .get("TaggedAddresses")
            .get("wan")
            .get("Port")
            .number());
    assertEquals("", agent.command("catalog", "services", "-node-meta=rack=none").text());
    assertContains(
        Json.of(agent.command("version", "-format=json").run().out()).get("Version").text(), ".");
    Command.Finished exec = agent.command("exec", "uptime").run();
    assertEquals(2, exec.status());
    assertContains(exec.err(), "never runs a command that another machine sends");
  }
}
