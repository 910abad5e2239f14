package io.discovery.watches;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Credential;
import io.discovery.api.RunningApi;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.checks.CheckRunners;
import io.discovery.document.secret.CommandLine;
import io.discovery.document.secret.Headers;
import io.discovery.document.url.HttpUrl;
import io.discovery.fixtures.Await;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A watch runs its handler after a change of the watched data, and only then. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchesTest {
  @TempDir private Path directory;
  private final RunningApi api = new RunningApi();
  private final Vertx vertx = Vertx.vertx();
  private final CheckRunners programs =
      new CheckRunners(vertx, Path.of("/nonexistent"), "discovery", "127.0.0.1");

  @AfterEach
  void end() throws Exception {
    programs.stop().get(50, TimeUnit.SECONDS);
    vertx.close().await(50, TimeUnit.SECONDS);
    api.close();
  }

  private Watches agent(String node) {
    api.put(
        "/v1/catalog/register",
        "{\"Node\": \"%s\", \"Address\": \"127.0.0.1\", \"Check\": {\"Node\": \"%s\", \"CheckID\":"
                .formatted(node, node)
            + " \"serfHealth\", \"Name\": \"Serf\", \"Status\": \"passing\"}}");
    Watches watches = new Watches(programs, node);
    watches.start(new Feature.Serving(api.api(), api.api().loop(), () -> 0, _ -> {}));
    return watches;
  }

  /** A watch whose handler writes one line to a file for each change. */
  private Watch watch(Watch.Scope scope, String... command) throws Exception {
    List<String> args =
        command.length > 0
            ? List.of(command)
            : List.of("/bin/sh", "-c", "echo $CONSUL_INDEX `cat` >> " + lines());
    return new Watch(
        WatchQuery.of("key", Map.of("key", List.of("app"))),
        new Watch.Handler.Script(CommandLine.of(args), Duration.ofSeconds(20)),
        scope,
        new Credential.Token(""));
  }

  private Path lines() {
    return directory.resolve("lines");
  }

  private List<String> handled() throws IOException {
    return Files.exists(lines()) ? Files.readAllLines(lines()) : List.of();
  }

  private void awaitHandled(int number) throws IOException {
    while (handled().size() < number) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    assertEquals(number, handled().size(), handled()::toString);
  }

  private void write(String value) {
    assertEquals("true", api.put("/v1/kv/app", value).body());
  }

  @Test
  void aHandlerReceivesTheNewDataAndItsIndex() throws Exception {
    try (Watches watches = agent("a")) {
      watches.use(List.of(watch(Watch.Scope.AGENT)));
      awaitHandled(1);
      assertTrue(handled().getFirst().endsWith(" null"), handled()::toString);
      write("1");
      awaitHandled(2);
      String last = handled().getLast();
      assertContains(
          last,
          "\"Key\":\"app\",\"Flags\":0,\"Value\":\"MQ==\"",
          "\"ModifyIndex\":" + last.substring(0, last.indexOf(' ')));
      // Neither a change of another key nor a reload runs the handler.
      api.put("/v1/kv/other", "1");
      watches.use(List.of(watch(Watch.Scope.AGENT)));
      write("2");
      awaitHandled(3);
    }
  }

  @Test
  void severalChangesDuringARunCauseOneFurtherRun() throws Exception {
    Path gate = directory.resolve("gate");
    String waits = "echo x >> %s; while [ ! -e %s ]; do :; done".formatted(lines(), gate);
    try (Watches watches = agent("a")) {
      watches.use(List.of(watch(Watch.Scope.AGENT, "/bin/sh", "-c", waits)));
      awaitHandled(1);
      write("1");
      write("2");
      write("3");
      assertEquals(1, handled().size());
      Files.createFile(gate);
      awaitHandled(2);
      write("4");
      awaitHandled(3);
    }
  }

  @Test
  void aFailedHandlerRunsAgainWithoutAChange_andIsAFaultUntilThen() throws Exception {
    Path repaired = directory.resolve("repaired");
    String script = "[ -e %s ] && echo x >> %s".formatted(repaired, lines());
    try (Watches watches = agent("a")) {
      watches.use(List.of(watch(Watch.Scope.AGENT, "/bin/sh", "-c", script)));
      Fault fault = Await.value(() -> watches.faults().getFirst(), it -> !it.names().isEmpty());
      assertContains(fault.text(), "the program /bin/sh");
      Files.createFile(repaired);
      awaitHandled(1);
      var _ = Await.value(() -> watches.faults().getFirst().names(), List::isEmpty);
    }
  }

  /** Sends an answer without an end, each byte within the timeout. */
  private static void drip(Socket receiver) {
    try (receiver) {
      receiver.getOutputStream().write("HTTP/1.1 200 OK\r\nX: ".getBytes(StandardCharsets.UTF_8));
      while (true) {
        receiver.getOutputStream().write('x');
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
      }
    } catch (IOException e) {
      // The agent has closed the connection.
    }
  }

  @Test
  void anAnswerWithoutAnEndDoesNotBlockTheNextChange() throws Exception {
    try (ServerSocket receivers = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Watches watches = agent("a")) {
      receivers.setSoTimeout(50_000);
      String url = "http://127.0.0.1:" + receivers.getLocalPort() + "/";
      watches.use(
          List.of(
              new Watch(
                  WatchQuery.of("key", Map.of("key", List.of("app"))),
                  new Watch.Handler.Http(
                      HttpUrl.create(url), "POST", Headers.NONE, Duration.ofSeconds(1), false),
                  Watch.Scope.AGENT,
                  new Credential.Token(""))));
      Socket first = receivers.accept();
      Thread.ofVirtual().start(() -> drip(first));
      write("1");
      try (Socket next = receivers.accept()) {
        String request = new String(next.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(request.startsWith("POST / HTTP/1.1\r\n"), request);
        assertContains(request, "\r\nX-Consul-Index: ", "\"Value\":\"MQ==\"");
      }
    }
  }

  @Test
  void oneAgentRunsTheHandlerAndAnotherContinuesAfterIt() throws Exception {
    Watch watch = watch(Watch.Scope.CLUSTER);
    Map<String, Watches> agents = Map.of("a", agent("a"), "b", agent("b"), "c", agent("c"));
    for (Watches each : agents.values()) {
      each.use(List.of(watch));
    }
    awaitHandled(1);
    write("1");
    awaitHandled(2);
    write("2");
    awaitHandled(3);
    String keys = api.get("/v1/kv/discovery/watches/?keys").body();
    String lock = keys.substring(keys.indexOf("discovery"), keys.indexOf("/by") + 3);
    String first = api.get("/v1/kv/" + lock + "?raw").body();
    Objects.requireNonNull(agents.get(first), first).close();
    // The next agent does not repeat the runs of the first.
    write("3");
    awaitHandled(4);
    String second = api.get("/v1/kv/" + lock + "?raw").body();
    assertTrue(!second.equals(first) && agents.containsKey(second), second);
    for (Watches each : agents.values()) {
      each.close();
    }
    assertEquals(4, handled().size());
  }
}
