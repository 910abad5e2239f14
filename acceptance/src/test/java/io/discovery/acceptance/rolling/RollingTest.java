package io.discovery.acceptance.rolling;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code discovery rolling} on two client agents. Each test has a service of its own. */
class RollingTest {
  private static final int POSTPONED = 75;
  private static final Path HOME = Distribution.directory("rolling-files");
  private static final Path AUDIT = HOME.resolve("audit.log");

  @AutoClose
  private static final Servers servers =
      new Servers("rolling", 1, 1, _ -> "\"audit\": {\"path\": \"%s\"}".formatted(AUDIT));

  private static Agent server;
  private static Agent a;
  private static Agent b;

  @BeforeAll
  static void start() {
    server = servers.start().ready();
    a = servers.client("a").ready();
    b = servers.client("b").ready();
  }

  /** The instance is healthy while this file exists. */
  private static Path up(Agent agent, String service) {
    return HOME.resolve(service + "-" + agent.httpPort());
  }

  private static void declare(String service, String interval, Agent... agents) throws IOException {
    for (Agent each : agents) {
      Files.writeString(up(each, service), "");
      each.drop(
          service + ".json",
          """
          {"service": {"name": "%s", "port": 80, "max_unavailable": "50%%",
           "check": {"args": ["/bin/sh", "-c", "ls %s || exit 2"], "interval": "%s"}}}
          """
              .formatted(service, up(each, service), interval));
    }
    awaitAnswers(service, agents.length);
  }

  private static void awaitAnswers(String service, int count) {
    Eventually.await(
        count + " answers",
        () -> server.dig().brief(service + ".service.consul", "SRV"),
        found -> found.size() == count);
  }

  private static Finished rolling(Agent agent, String options, String... command) {
    List<String> words = new ArrayList<>(List.of(("rolling " + options).split(" ", -1)));
    if (command.length > 0) {
      if (!options.contains("-min-healthy")) {
        words.add("-min-healthy=0s");
      }
      words.addAll(List.of("-grace=0s", "--"));
      words.addAll(List.of(command));
    }
    return agent.command(words.toArray(String[]::new)).run();
  }

  private static void assertSays(int status, String text, Finished run) {
    String output = run.out() + run.err();
    assertEquals(status, run.status(), output);
    assertContains(output, text);
  }

  private static void awaitStatus(String text) {
    Eventually.awaitText(text, () -> rolling(server, "status").out(), text);
  }

  @Test
  void theCommandRunsWhileTheInstanceIsOutOfDns_andAnOperatorsWeightReturns() throws IOException {
    declare("shop", "1h", a, b);
    a.command("drain", "-service=shop", "-weight=7").check();
    String dig = "dig +short -p %d @127.0.0.1 shop.service.consul SRV".formatted(server.dnsPort());

    Finished run = rolling(a, "-service=shop", "sh", "-c", dig);

    assertSays(0, "b.node.home.consul.\nRestarted", run);
    assertLacks(run.out(), "a.node");
    awaitAnswers("shop", 2);
    assertTrue(
        server.dig().brief("shop.service.consul", "SRV").contains("1 7 80 a.node.home.consul."));
    awaitStatus("shop: 1 of 2 restarted\n");
    a.remove("shop.json");
    b.remove("shop.json");
  }

  /** The checks run once an hour, so their last result before the restart would pass. */
  @Test
  void anInstanceThatDoesNotComeBackHoldsUpTheOthersUntilItIsRepaired() throws Exception {
    declare("web", "1h", a, b);
    String file = up(a, "web").toString();
    assertSays(1, "has not come back", rolling(a, "-service=web -timeout=2s", "rm", file));
    awaitStatus("a: restart failed");

    Finished held = rolling(b, "-service=web -wait=1s", "true");
    assertSays(POSTPONED, "a has not come back from its restart (check service:web: ls:", held);
    b.kill();
    b.start().ready();
    // Gossip may have given b up during its restart.
    Eventually.awaitText(
        "b answers", b.command("why", "web")::text, "a restart of b has been pending since");
    awaitStatus("web: 0 of 2 restarted, waiting for a, 1 pending");
    Eventually.awaitTrue(
        "a client agent names the failed turn of another machine",
        () ->
            b.command("why", "web")
                .run()
                .out()
                .contains("a has not come back from its restart, and keeps its slot"));

    // Without its slot, the instance counts as any other that is down.
    assertSays(0, "Released", rolling(server, "release a -service=web -author=kim -reason=ticket"));
    assertSays(POSTPONED, "a is critical", rolling(b, "-service=web -wait=1s", "true"));
    assertTrue(Files.readString(AUDIT).contains("a/web by kim: ticket"));

    CompletableFuture<Finished> waiting =
        CompletableFuture.supplyAsync(() -> rolling(b, "-service=web", "true"));
    awaitStatus("b: restart waiting");
    assertSays(0, "Restarted", rolling(a, "-service=web", "touch", file));
    assertSays(0, "Restarted", waiting.get());
    awaitStatus("web: 2 of 2 restarted\n");
    a.remove("web.json");
    b.remove("web.json");
  }

  @Test
  void aProgramThatDiesAfterItsStartFailsItsTurn_untilAnOperatorAllowsTheOutage()
      throws IOException {
    declare("app", "1h", a, b);
    CompletableFuture<Finished> dying =
        CompletableFuture.supplyAsync(() -> rolling(a, "-service=app -min-healthy=1h", "true"));
    Eventually.awaitTrue(
        "it is checked", () -> a.http().get("/v1/agent/rolling").body().contains("checking"));
    awaitAnswers("app", 2);
    Files.delete(up(a, "app"));
    assertSays(1, "has not come back", dying.join());
    awaitStatus("a: restart failed");
    assertSays(POSTPONED, "a has not come back", rolling(b, "-service=app -wait=1s", "true"));
    String metrics = a.http().get("/v1/agent/metrics?format=prometheus").body();
    assertContains(metrics, "discovery_turn_failed{service=\"app\"} 1");

    assertSays(0, "is allowed for 1h", rolling(b, "allow -service=app -author=kim -reason=move"));
    awaitStatus("An outage is allowed until");
    assertSays(0, "Restarted", rolling(b, "-service=app", "rm", up(b, "app").toString()));
    Eventually.awaitTrue("it is audited", () -> Files.readString(AUDIT).contains("rolling.allow"));
    rolling(b, "resume -service=app").requireSuccess();
    a.remove("app.json");
    b.remove("app.json");
  }

  @Test
  void aMachineThatIsShutDownCounts_butNotOneThatLeavesOnPurpose() throws IOException {
    Agent stopped = servers.client("stopped").ready();
    Agent retired = servers.client("retired").ready();
    declare("ldap", "1s", a, stopped, retired);
    retired.command("leave").check();
    stopped.signal("TERM");
    awaitAnswers("ldap", 1);
    assertSays(
        POSTPONED,
        "of 2 instances unavailable, and stopped is down",
        rolling(a, "-service=ldap -wait=1s", "true"));
    rolling(server, "release stopped").requireSuccess();
    assertSays(0, "Restarted", rolling(a, "-service=ldap", "true"));
    a.remove("ldap.json");
  }

  /** The instances have no checks, so only the other agent can notice the closed port. */
  @Test
  void aChangeThatClosesThePortFails_untilTheInstanceListensOnItsNewOne() throws IOException {
    String definition =
        "{\"service\": {\"name\": \"api\", \"address\": \"127.0.0.1\", \"port\": %d}}";
    String turn;
    try (ServerSocket old = new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress())) {
      a.drop("api.json", definition.formatted(old.getLocalPort()));
      b.drop("api.json", definition.formatted(Ports.free()));
      awaitAnswers("api", 2);
      String begin =
          "/v1/agent/rolling/change?service=api&grace=0s&timeout=1s&run-age=0s&catalog-age=0s";
      turn = "/v1/agent/rolling/turn/" + a.http().put(begin, "").json().get("ID").text();
      awaitTurn(turn, "\"ready\"");
      a.http().put(turn + "?step=start", "").requireSuccess();
    }
    a.http()
        .put(
            turn + "?step=report",
            "{\"Outcome\": \"succeeded\", \"Result\": {\"Services\": [\"api\"]}}")
        .requireSuccess();
    awaitTurn(turn, "api is unreachable");
    try (ServerSocket moved =
        new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress())) {
      a.drop("api.json", definition.formatted(moved.getLocalPort()));
      awaitTurn(turn, "\"done\"");
    }
    a.remove("api.json");
    b.remove("api.json");
  }

  private static void awaitTurn(String path, String text) {
    Eventually.awaitText(text, () -> a.http().put(path + "?step=await", "").body(), text);
  }

  @Test
  void aPauseHoldsUpHealthyInstancesOnly() throws IOException {
    declare("mail", "1s", a, b);
    assertSays(1, "There is no service", rolling(b, "pause -service=mial"));
    rolling(b, "pause -service=mail -author=kim -reason=freeze").requireSuccess();
    assertSays(
        POSTPONED, "paused for mail by kim: freeze", rolling(a, "-service=mail -wait=1s", "true"));

    Files.delete(up(a, "mail"));
    awaitAnswers("mail", 1);
    assertSays(0, "Restarted", rolling(a, "-service=mail", "touch", up(a, "mail").toString()));

    rolling(b, "resume -service=mail").requireSuccess();
    assertSays(1, "no such pause", rolling(b, "resume -service=mail"));
    assertSays(0, "Restarted", rolling(b, "-service=mail", "true"));
    a.remove("mail.json");
    b.remove("mail.json");
  }

  @Test
  void aLoneInstanceRestarts_andAFailedCommandIsAFailure() throws IOException {
    declare("db", "1s", a);
    assertSays(0, "db is the only instance", rolling(a, "-service=db", "true"));
    assertSays(1, "exited with 1. The turn has not completed", rolling(a, "-service=db", "false"));
    assertSays(1, "No such file", rolling(a, "-service=db", "/missing"));
    assertSays(
        1, "killed after 1s", rolling(a, "-service=db -timeout=1s", "tail", "-f", "/dev/null"));
    assertSays(1, "no service with the id", rolling(a, "-service=bd", "true"));
    assertSays(2, "Specify \"-service", rolling(a, "-service=db"));
    assertSays(
        1, "db: down, because no other machine", a.command("rolling", "-reboot", "-dry-run").run());
    String last = "Warning: this removes the last healthy instance of db.";
    assertSays(0, last, a.command("drain", "-service=db").run());
    a.command("drain", "-disable", "-service=db").check();
    assertSays(0, last, a.command("maint", "-enable", "-service=db").run());
    a.remove("db.json");
  }

  @Test
  void aRebootKeepsItsSlotsUntilTheServicesAreHealthyAfterTheBoot() throws IOException {
    Agent c = servers.client("c").ready();
    declare("cache", "1s", c, b);
    declare("queue", "1s", c, b);
    assertSays(
        0, "The machine is rebooting", rolling(c, "-reboot", "rm", up(c, "queue").toString()));
    c.signal("TERM");
    c.awaitEnd();
    assertSays(POSTPONED, "c reboots", rolling(b, "-service=cache -wait=1s", "true"));
    assertSays(1, "and c reboots", b.command("rolling", "-reboot", "-dry-run").run());

    boot(c);
    assertSays(POSTPONED, "c reboots", rolling(b, "-service=cache -wait=1s", "true"));
    assertSays(1, "and c reboots", b.command("rolling", "-reboot", "-dry-run").run());
    Files.writeString(up(c, "queue"), "");
    assertSays(0, "Restarted", rolling(b, "-service=cache", "true"));
    awaitAnswers("queue", 2);

    assertSays(0, "The machine is rebooting", rolling(c, "-reboot", "true"));
    c.command("leave").check();
    assertSays(0, "Restarted", rolling(b, "-service=cache", "true"));
    b.remove("cache.json");
    b.remove("queue.json");
  }

  private static void awaitHealthyServers(Agent of) {
    Eventually.awaitTrue(
        "all servers are healthy",
        () ->
            of.http().get("/v1/operator/autopilot/health").body().contains("\"FailureTolerance\":1")
                && of.dig().brief("consul.service.consul", "SRV").size() == 3);
  }

  private static void boot(Agent stopped) throws IOException {
    Path file = stopped.definitions().resolveSibling("data/rolling.json");
    String boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    Files.writeString(file, Files.readString(file).replace(boot, "earlier"));
    stopped.start().ready();
  }

  @Test
  void serversRebootOneAtATime_andWithoutALeaderNothingRestartsUnlessForced() throws IOException {
    try (Servers three = new Servers("rolling-servers", 3, 3).withRaftMultiplier(3)) {
      List<Agent> all = List.of(three.start(), three.start(), three.start());
      all.forEach(Agent::ready);
      Agent last = all.getLast();
      last.http().put("/v1/agent/service/register", "{\"Name\": \"app\"}").requireSuccess();
      awaitHealthyServers(last);
      assertSays(0, "The machine is rebooting", rolling(all.getFirst(), "-reboot", "true"));
      assertSays(
          POSTPONED,
          "consul is allowed to have 1 of 3",
          rolling(all.get(1), "-reboot -wait=1s", "true"));
      all.getFirst().signal("TERM");
      all.getFirst().awaitEnd();
      boot(all.getFirst());
      awaitHealthyServers(last);
      assertSays(0, "The machine is rebooting", rolling(all.get(1), "-reboot", "true"));

      all.getFirst().kill();
      all.get(1).kill();
      // A leader still answers during its lease, and the command would then wait for a slot.
      Eventually.awaitTrue(
          "no leader", () -> !last.http().get("/v1/status/leader").body().contains(":"));
      assertSays(POSTPONED, "leader", rolling(last, "-service=app", "true"));
      Json own = last.http().get("/v1/agent/rolling").json();
      assertEquals("pending", own.get(0).get("Phase").text());
      assertSays(0, "without a slot", rolling(last, "-service=app -without-leader", "true"));
      assertEquals(List.of(), last.http().get("/v1/agent/rolling").json().elements());
    }
  }
}
