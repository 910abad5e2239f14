package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * A run with a wrong configuration leaves nothing in the data directory that keeps the previous one
 * from working. The servers manage the gossip key. {@code -Dmistakes=.*} runs all cases.
 */
class RevertedConfigurationTest extends Scenario {
  private static final String SELECTED = System.getProperty("mistakes", "server3 server");
  private static final String FOREIGN = "127.0.0.9";

  /** Long enough for gossip to spread a change, and for the leader to remove a server. */
  private static final Duration WRONG_RUN = Duration.ofSeconds(5);

  private final PuppetAuthority authority =
      new PuppetAuthority(Distribution.directory("reverted-ca"));
  private Servers servers;
  private Agent web;

  /** An edit of the configuration file. */
  private record Mistake(String name, String pattern, String replacement) {
    static Mistake adding(String key, String value) {
      return new Mistake(key, "\\{", "{\"" + key + "\": " + value + ",");
    }

    static Mistake changing(String key, String value) {
      return new Mistake(
          key, "\"" + key + "\": (\\[.*?]|\".*?\"|\\d+)", "\"" + key + "\": " + value);
    }
  }

  private String tls(String certname) {
    return authority.configuration(certname)
        + ", \"verify_incoming\": true, \"verify_server_hostname\": true, \"server_certnames\":"
        + " [\"server\"]";
  }

  @BeforeAll
  void start() {
    List.of("server", "web").forEach(authority::issue);
    servers = closeAtEnd(new Servers("reverted", 3, 3, _ -> tls("server")));
    List.of(servers.start(), servers.start(), servers.start()).forEach(Agent::ready);
    web = servers.client("web", tls("web")).ready();
    awaitWhole(web);
  }

  @TestFactory
  Stream<DynamicTest> theRevertWorks() {
    return Stream.concat(
            cases(
                "web",
                web,
                Mistake.adding("server", "true"),
                Mistake.adding("bootstrap", "true, \"server\": true")),
            cases(
                "server3",
                servers.all().getLast(),
                new Mistake("server", "\"server\": true,\\s+\"bootstrap_expect\": 3,", ""),
                new Mistake(
                    "server, retry_join",
                    "(?s)\"server\": true,\\s+\"bootstrap_expect\": 3,(.*\"retry_join\": )\\[.*?]",
                    "$1[\"" + FOREIGN + "\"]"),
                Mistake.changing("bootstrap_expect", "1")))
        .filter(each -> each.getDisplayName().matches(SELECTED));
  }

  private Stream<DynamicTest> cases(String node, Agent agent, Mistake... ofRole) {
    return Stream.concat(
            Stream.of(ofRole),
            Stream.of(
                Mistake.adding("encrypt", "\"ZmVkY2JhOTg3NjU0MzIxMA==\""),
                Mistake.adding("node_id", "\"11111111-2222-4333-8444-555555555555\""),
                Mistake.changing("datacenter", "\"other\""),
                Mistake.changing("node_name", "\"not-" + node + "\""),
                Mistake.changing("retry_join", "[\"" + FOREIGN + "\"]"),
                Mistake.changing("serf_lan", Integer.toString(Ports.free())),
                new Mistake("ports.server", "\"server\": \\d+", "\"server\": " + Ports.free()),
                new Mistake(
                    "tls",
                    Pattern.quote(tls(node.equals("web") ? node : "server")),
                    "\"log_level\": \"info\"")))
        .map(each ->
            DynamicTest.dynamicTest(
                node + " " + each.name(),
                () -> {
                  if (each.name().endsWith("retry_join")) {
                    try (Agent foreign = foreignServer()) {
                      runAndRevert(node, agent, each);
                      assertEquals(
                          List.of(),
                          alive(foreign).stream()
                              .filter(name -> name.matches("server[12]"))
                              .toList());
                    }
                  } else {
                    runAndRevert(node, agent, each);
                  }
                }));
  }

  /** Starts a cluster with the same datacenter name, ports and certificate authority. */
  private Agent foreignServer() throws IOException {
    Path directory = Distribution.directory("reverted-foreign");
    Files.writeString(directory.resolve("agent.json"), "{" + tls("server") + "}");
    int http = Ports.free();
    String options =
        "-config-file=agent.json -server -bootstrap -node=foreign -datacenter=home -data-dir=data"
            + " -bind=%s -http-port=%d -dns-port=-1 -server-port=%d -serf-lan-port=%d"
                .formatted(FOREIGN, http, servers.serverPort(), servers.gossipPort());
    return Agent.of(directory, http, -1, options.split(" ")).ready();
  }

  private void runAndRevert(String node, Agent agent, Mistake mistake) throws IOException {
    Path file = servers.data(0).resolve("../../" + node + "/agent.json");
    String good = Files.readString(file);
    String wrong = good.replaceFirst(mistake.pattern(), mistake.replacement());
    assertNotEquals(good, wrong);
    restart(agent, file, wrong);
    long end = System.nanoTime() + WRONG_RUN.toNanos();
    Eventually.awaitTrue(
        "the cluster writes while the mistake lasts",
        () -> writes(servers.all().getFirst()) && System.nanoTime() > end);
    restart(agent, file, good);
    awaitWhole(agent);
  }

  private static void restart(Agent agent, Path file, String configuration) throws IOException {
    agent.signal("USR1");
    agent.awaitEnd();
    Files.writeString(file, configuration);
    agent.start();
    Eventually.awaitTrue("it answers", () -> agent.http().get("/v1/agent/self").status() > 0);
  }

  private void awaitWhole(Agent changed) {
    List<String> all = List.of("server1", "server2", "server3", "web");
    Agent first = servers.all().getFirst();
    for (Agent each : List.of(changed, first)) {
      Eventually.await("the members", () -> alive(each), all::equals);
    }
    Eventually.awaitEqual(
        List.of("true", "true", "true"),
        () -> first.http().json("/v1/operator/raft/configuration").get("Servers").texts("Voter"));
    Eventually.await(
        "the healthy nodes",
        () ->
            changed
                .http()
                .json("/v1/health/state/passing")
                .select("CheckID", "serfHealth")
                .texts("Node"),
        nodes -> nodes.containsAll(all));
    Eventually.awaitTrue("the third server writes", () -> writes(servers.all().getLast()));
  }

  private static boolean writes(Agent server) throws IOException {
    return server.http().put("/v1/kv/key", "value").status() == 200;
  }

  private static List<String> alive(Agent agent) throws IOException {
    return agent.http().json("/v1/agent/members").select("Status", "1").elements().stream()
        .map(each -> each.get("Name").text())
        .sorted()
        .toList();
  }
}
