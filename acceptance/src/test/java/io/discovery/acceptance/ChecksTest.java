package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The status of a check while its target works, degrades, hangs and recovers. The tests share an
 * agent, so each has ids of its own.
 */
class ChecksTest {
  private static final String PLUGIN = "/usr/lib/nagios/plugins/check_procs";

  private static Agent agent;

  @BeforeAll
  static void start() {
    agent = Agent.server("checks");
  }

  @AfterEach
  void removeDefinitions() throws IOException {
    try (Stream<Path> files = Files.list(agent.definitions())) {
      for (Path each : files.toList()) {
        Files.delete(each);
      }
    }
  }

  @AfterAll
  static void stop() {
    agent.close();
  }

  /** Waits until a check has this status and output; returns the complete output. */
  private static String awaits(String check, String status, String output) {
    return Eventually.await(
            check + " is " + status + " with output " + output,
            () -> agent.http().json("/v1/agent/checks").get(check),
            seen ->
                seen.get("Status").text().equals(status)
                    && seen.get("Output").text().contains(output))
        .get("Output")
        .text();
  }

  private static void answered(String service, boolean wanted) {
    Eventually.await(
        service + (wanted ? " is in DNS" : " is not in DNS"),
        () -> agent.dig().brief(service + ".service.home.discovery.", "SRV"),
        seen -> seen.isEmpty() != wanted);
  }

  /** The plugin counts processes: there are two, one, none, and two again. */
  @Test
  void aNagiosPluginWarnsFailsAndRecoversAndItsValuesAreMetrics() throws Exception {
    String mark = "600." + ThreadLocalRandom.current().nextInt(100_000_000, 1_000_000_000);
    Deque<Process> workers = new ArrayDeque<>();
    try {
      workers.add(new ProcessBuilder("sleep", mark).start());
      workers.add(new ProcessBuilder("sleep", mark).start());
      agent.drop(
          "workers.json",
          """
          {"service": {"name": "workers", "port": 1, "check": {"id": "workers", "interval": "1s",
            "args": ["%s", "-w", "2:2", "-c", "1:3", "-a", "%s"]}}}
          """
              .formatted(PLUGIN, mark));
      awaits("workers", "passing", "PROCS OK: 2 processes");
      answered("workers", true);
      awaitMetric(2);
      workers.remove().destroy();
      awaits("workers", "warning", "PROCS WARNING: 1 process");
      awaitMetric(1);
      answered("workers", true);
      workers.remove().destroy();
      awaits("workers", "critical", "PROCS CRITICAL: 0 processes");
      awaitMetric(0);
      answered("workers", false);
      workers.add(new ProcessBuilder("sleep", mark).start());
      workers.add(new ProcessBuilder("sleep", mark).start());
      awaits("workers", "passing", "PROCS OK: 2 processes");
      answered("workers", true);
    } finally {
      workers.forEach(Process::destroy);
    }
  }

  private static void awaitMetric(int processes) {
    String line =
        "discovery_check_value{check=\"workers\",label=\"procs\",service=\"workers\",unit=\"\"} "
            + processes;
    Eventually.await(
        line,
        () -> agent.http().text("/v1/agent/metrics?format=prometheus"),
        seen -> seen.lines().anyMatch(line::equals));
  }

  /** A web server that answers with one status, or never. */
  private static final class Web implements AutoCloseable {
    private final HttpServer server;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile int status = 200;

    Web() throws IOException {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
      server.createContext("/", this::answer);
      server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
      try (exchange) {
        if (status == 0) {
          closed.await();
        } else {
          exchange.sendResponseHeaders(status, -1);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void close() {
      closed.countDown();
      server.stop(0);
    }
  }

  @Test
  void anHttpCheckAndAnAliasCheckFollowTheWebServersStatus() throws Exception {
    try (Web web = new Web()) {
      agent.drop(
          "web.json",
          """
          {"services": [
            {"name": "web", "port": 1, "check": {"id": "web", "http": "http://127.0.0.1:%d/",
              "interval": "1s", "timeout": "900ms"}},
            {"name": "front", "port": 2, "check": {"id": "front", "alias_service": "web"}}]}
          """
              .formatted(web.server.getAddress().getPort()));
      follows("passing", ": 200");
      web.status = 429;
      follows("warning", ": 429");
      web.status = 503;
      follows("critical", ": 503");
      web.status = 0;
      follows("critical", "context deadline exceeded");
      answered("front", false);
      web.status = 200;
      follows("passing", ": 200");
      answered("front", true);
    }
  }

  private static void follows(String status, String output) {
    awaits("web", status, output);
    awaits("front", status, status.equals("passing") ? "All checks passing." : output);
  }

  @Test
  void aTcpCheckFailsWhileThePortIsClosedOrHangsAndRecovers() throws Exception {
    InetAddress host = InetAddress.getByName("127.0.0.77");
    int port;
    try (Listener listener = new Listener(host, 0)) {
      port = listener.port();
      agent.drop(
          "port.json",
          """
          {"service": {"name": "port", "port": %1$d, "check": {"id": "port",
            "tcp": "127.0.0.77:%1$d", "interval": "1s", "timeout": "900ms"}}}
          """
              .formatted(port));
      awaits("port", "passing", "Success");
    }
    awaits("port", "critical", "connection refused");
    List<Socket> waiting = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(port, 1, host)) {
      fill(full, waiting);
      awaits("port", "critical", "i/o timeout");
    } finally {
      for (Socket each : waiting) {
        each.close();
      }
    }
    // A process that another test starts may keep the closed socket for a moment.
    awaits("port", "critical", "connection refused");
    try (Listener again = new Listener(host, port)) {
      assertEquals(port, again.port());
      awaits("port", "passing", "Success");
      answered("port", true);
    }
  }

  /** Connects until the listener's queue is full; the listener accepts no connection from it. */
  private static void fill(ServerSocket full, List<Socket> waiting) throws IOException {
    boolean taken = true;
    while (taken) {
      Socket next = new Socket();
      waiting.add(next);
      try {
        next.connect(full.getLocalSocketAddress(), 500);
      } catch (IOException e) {
        taken = false;
      }
    }
  }

  /** A service with an invalid check stays registered and is critical. */
  @Test
  void anInvalidCheckIsCriticalAndReportsItsRemedy() throws Exception {
    try (Listener listener = new Listener(0)) {
      String check =
          """
          {"check": {"id": "shop-port", "service_id": "shop", "tcp": "127.0.0.1:%d", "interval": "1s"}}
          """
              .formatted(listener.port());
      agent.drop("shop.json", "{\"service\": {\"name\": \"shop\", \"port\": 1}}");
      answered("shop", true);
      agent.drop("shop-port.json", check.replace("interval", "intervall"));
      awaits("shop-port", "critical", "shop-port.json:1:");
      answered("shop", false);
      String why = agent.command("why", "shop").run().out();
      assertContains(why, "The definition of the check is refused: ", "shop-port.json");
      agent.drop("shop-port.json", check);
      awaits("shop-port", "passing", "Success");
      answered("shop", true);
    }
  }

  @Test
  void aTtlCheckIsCriticalWithoutReports() throws Exception {
    agent.drop(
        "job.json",
        """
        {"service": {"name": "job", "port": 1, "check": {"id": "job", "ttl": "5s"}}}
        """);
    awaits("job", "critical", "");
    for (String[] report :
        new String[][] {{"pass", "passing"}, {"warn", "warning"}, {"fail", "critical"}}) {
      Eventually.await(
          "job is " + report[1],
          () -> {
            agent
                .http()
                .put("/v1/agent/check/" + report[0] + "/job?note=said", "")
                .requireSuccess();
            return agent.http().json("/v1/agent/checks").get("job");
          },
          check -> check.get("Status").text().equals(report[1]));
    }
    answeredWhileItIsReported();
    awaits("job", "critical", "TTL expired (last output before timeout follows): done");
    answered("job", false);
    answeredWhileItIsReported();
    Http.Reply lost = agent.http().put("/v1/agent/check/pass/lost", "");
    assertEquals("CheckID \"lost\" does not have associated TTL", lost.body());
    assertEquals(500, lost.status());
  }

  /** Reports repeatedly: on a busy machine the TTL may expire before the DNS query. */
  private static void answeredWhileItIsReported() {
    Eventually.awaitTrue(
        "job is in DNS",
        () -> {
          agent.http().put("/v1/agent/check/pass/job?note=done", "").requireSuccess();
          return !agent.dig().brief("job.service.home.discovery.", "SRV").isEmpty();
        });
  }
}
