package io.discovery.acceptance.tools;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Servers;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code drain} and {@code maint} do to real load balancers, and what they report. */
@Tag("release")
class DrainTest {
  private static final Path HOME = Distribution.directory("drain");
  @AutoClose private static Agent agent;

  @BeforeAll
  static void start() {
    agent = Agent.server(HOME).ready();
  }

  /** How many of some requests through a load balancer each instance answers. */
  private static Map<String, Integer> shares(Http balancer, String path, int requests)
      throws IOException {
    Map<String, Integer> shares = new TreeMap<>();
    for (int i = 0; i < requests; i++) {
      shares.merge(balancer.get(path).requireSuccess().body(), 1, Integer::sum);
    }
    return shares;
  }

  private static void register(String id, String name, int port, int weight) throws IOException {
    String service =
        """
        {"ID": "%s", "Name": "%s", "Address": "127.0.0.1", "Port": %d,
         "Weights": {"Passing": %d, "Warning": 1}}\
        """
            .formatted(id, name, port, weight);
    agent.http().put("/v1/agent/service/register", service).requireSuccess();
  }

  private static Command.Finished run(String line) {
    return agent.command(line.split(" ", -1)).run();
  }

  private static List<String> statuses(Json checks) {
    return checks.texts("Status");
  }

  @Test
  void traefikSendsNoRequestToADrainedInstanceAfterItsNextRefresh() throws IOException {
    int port = Ports.free();
    Http http = agent.http();
    try (Backend a = new Backend("blog-a");
        Backend b = new Backend("blog-b");
        Backend later = new Backend("later");
        Tool traefik =
            Traefik.start(
                HOME,
                port,
                "--providers.consulcatalog.endpoint.address=127.0.0.1:" + agent.httpPort(),
                "--providers.consulcatalog.refreshinterval=1s")) {
      Http front = Http.at("127.0.0.1", port);
      String tag = "traefik.http.routers.blog.rule=PathPrefix(`/blog`)";
      a.register(http, "blog", tag);
      b.register(http, "blog", tag);
      Eventually.Probe<Set<String>> answering = () -> shares(front, "/blog", 6).keySet();
      traefik.await("both answer", answering, Set.of("blog-a", "blog-b")::equals);

      run("drain -service=blog-b").requireSuccess();
      // Traefik lists the services first, so a refresh that finds this one began after the drain.
      later.register(http, "later", "traefik.http.routers.later.rule=PathPrefix(`/later`)");
      traefik.await("it has refreshed", () -> front.get("/later").body(), "later"::equals);
      assertEquals(Map.of("blog-a", 200), shares(front, "/blog", 200));

      run("drain -disable -service=blog-b").requireSuccess();
      traefik.await("both answer again", answering, Set.of("blog-a", "blog-b")::equals);
    }
  }

  @Test
  void aDrainedInstanceIsInMaintenanceForLoadBalancersAndRaisesNoAlarm() throws IOException {
    Http http = agent.http();
    register("db", "db", 5432, 1);
    run("drain -service=db -author=bo -for=1h").requireSuccess();
    run("drain -service=db -author=al").requireSuccess();

    Json checks = http.get("/v1/health/service/db").json().get(0).get("Checks");
    assertEquals(List.of("passing", "critical", "passing"), statuses(checks));
    assertEquals("_service_maintenance:db", checks.get(1).get("CheckID").text());
    assertEquals("drained by al until it is ended", checks.get(1).get("Output").text());
    for (String by : List.of("id", "name")) {
      var health = http.get("/v1/agent/health/service/" + by + "/db?format=text");
      assertEquals("503 maintenance", health.status() + " " + health.body());
    }
    assertEquals(List.of("passing"), statuses(http.get("/v1/health/checks/db").json()));
    assertEquals(
        List.of(), statuses(http.get("/v1/health/state/critical?filter=ServiceName==db").json()));

    run("maint -enable -service=db").requireSuccess();
    checks = http.get("/v1/health/service/db").json().get(0).get("Checks");
    assertEquals(List.of("passing", "critical", "passing"), statuses(checks));
    assertEquals("maintenance", checks.get(1).get("Type").text());
    String left = run("maint -disable -service=db").requireSuccess().err();
    assertContains(left, "drained by al", "drain\" with -disable");

    run("drain -service=db -weight=1").requireSuccess();
    assertEquals(200, http.get("/v1/agent/health/service/id/db").status());
    assertEquals("", run("drain -disable -service=db").requireSuccess().err());
  }

  @Test
  void haproxyFollowsWeightsInStepsOf256AndTheCommandSaysWhenItCannot() throws IOException {
    int port = Ports.free();
    String config = Backend.haproxy("127.0.0.1:" + agent.dnsPort(), 8192, "", port);
    Path file = Files.writeString(HOME.resolve("haproxy.cfg"), config);
    try (Backend a = new Backend("shop-a");
        Backend b = new Backend("shop-b");
        Tool haproxy =
            new Tool(HOME, Tool.find("haproxy").orElseThrow(), "-db", "-f", file.toString())) {
      Http front = Http.at("127.0.0.1", port);
      Eventually.Probe<Integer> ofB = () -> shares(front, "/", 44).getOrDefault("shop-b", 0);
      register("shop-a", "shop", a.port(), 25600);
      register("shop-b", "shop", b.port(), 25600);
      haproxy.await("each gets a half", ofB, count -> Math.abs(count - 22) <= 1);
      assertEquals("", run("drain -service=shop-b -weight=2560").requireSuccess().err());
      haproxy.await("one gets an eleventh", ofB, count -> Math.abs(count - 4) <= 1);

      register("shop-a", "shop", a.port(), 100);
      String advice = run("drain -service=shop-b -weight=10").requireSuccess().err();
      assertContains(advice, "HAProxy", "multiples of 256");
      haproxy.await("each gets a half again", ofB, count -> Math.abs(count - 22) <= 1);
      advice = run("drain -service=shop-b -weight=100").requireSuccess().err();
      assertContains(advice, "does not lower the instance's share of the traffic");

      run("drain -service=shop-b").requireSuccess();
      haproxy.await("the drained one gets nothing", ofB, count -> count == 0);
    }
  }

  @Test
  void endingTheInterventionOfAnUnknownServiceFails() {
    for (String verb : List.of("drain", "maint")) {
      Command.Finished finished = run(verb + " -disable -service=misspelt");
      assertEquals(1, finished.status(), finished.output());
      assertContains(finished.err(), "misspelt");
    }
  }

  @Test
  void aDrainThatNoServerTakesIsNoSuccess() throws IOException {
    try (Servers servers = new Servers("drain-alone", 1, 1)) {
      Agent server = servers.start().ready();
      Agent client = servers.client("web1").ready();
      client.http().put("/v1/agent/service/register", "{\"Name\": \"web\"}").requireSuccess();
      Eventually.awaitTrue(
          "web is in DNS", () -> !server.dig().brief("web.service.consul", "A").isEmpty());
      server.kill();

      Command.Finished finished = client.command("drain", "-service=web").run();
      assertEquals(1, finished.status(), finished.output());
      assertContains(finished.err(), "the servers do not have it");

      server.start().ready();
      Eventually.awaitTrue(
          "the drain arrives",
          () -> server.http().get("/v1/health/checks/web").body().contains("drained"));
    }
  }
}
