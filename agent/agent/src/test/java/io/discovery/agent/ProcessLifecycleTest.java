package io.discovery.agent;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The log and the messages to the service manager when an agent starts and stops. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ProcessLifecycleTest {
  /** Prints each datagram on one line. */
  private static final String RECEIVER =
      """
      import os, socket, sys
      s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      address = sys.argv[1]
      s.bind("\\0" + address[1:] if address.startswith("@") else address)
      print("bound", flush=True)
      while True:
          print(s.recv(65536).decode().replace("\\n", "|"), flush=True)
      """;

  @TempDir Path directory;

  private Path definitions() throws IOException {
    Path definitions = Files.createDirectory(directory.resolve("definitions"));
    Files.writeString(
        definitions.resolve("web.json"),
        "{\"service\": {\"name\": \"web\", \"check\": {\"ttl\": \"60s\"}}}");
    Files.writeString(definitions.resolve("bad.json"), "{");
    return definitions;
  }

  @Test
  void theEndOfTheAgentIsLogged() throws Exception {
    try (AgentProcess agent = new AgentProcess(definitions(), Map.of())) {
      agent.awaitLog("agent started");
      List<String> log = agent.terminate();
      assertTrue(log.getLast().endsWith("[INFO]  agent: agent stopped"), log::toString);
    }
  }

  @Test
  void aReloadSignalDuringTheStartDoesNotEndTheAgent() throws Exception {
    try (AgentProcess agent = new AgentProcess(definitions(), Map.of())) {
      agent.awaitLog("log opened");
      agent.signal("HUP");
      agent.awaitLog("agent started");
      agent.awaitAnswer("/v1/agent/services", "web");
    }
  }

  @Test
  void aFailingHttp2CheckHasItsCauseInTheResultAndNoErrorInTheLog() throws Exception {
    Path definitions = Files.createDirectory(directory.resolve("definitions"));
    HttpServer http1 =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    http1.start();
    Files.writeString(
        definitions.resolve("rpc.json"),
        "{\"check\": {\"name\": \"rpc\", \"grpc\": \"127.0.0.1:%d\", \"interval\": \"1s\"}}"
            .formatted(http1.getAddress().getPort()));
    try (AgentProcess agent = new AgentProcess(definitions, Map.of())) {
      agent.awaitLog("agent started");
      agent.awaitAnswer("/v1/agent/checks", "the server does not offer HTTP/2");
      List<String> log = agent.terminate();
      assertEquals(List.of(), log.stream().filter(line -> line.contains("io.vertx")).toList());
    } finally {
      http1.stop(0);
    }
  }

  static Stream<String> sockets() {
    return Stream.of("notify", "@discovery-test-" + ProcessHandle.current().pid());
  }

  @ParameterizedTest
  @MethodSource("sockets")
  @Tag("tools")
  void theServiceManagerGetsReadinessStatusAndStop(String socket) throws Exception {
    String address = socket.startsWith("@") ? socket : directory.resolve(socket).toString();
    Process receiver = new ProcessBuilder("python3", "-c", RECEIVER, address).start();
    try (BufferedReader messages = receiver.inputReader();
        AgentProcess agent = new AgentProcess(bound(messages), Map.of("NOTIFY_SOCKET", address))) {
      String ready = messages.readLine();
      assertTrue(ready.startsWith("READY=1|STATUS=server, "), ready);
      // The status already contains the definitions of the start.
      assertContains(ready, "1 service, 1 check (1 critical)");
      String whole = "server, leader; 1 service, 1 check (1 critical)";
      String refused = "STATUS=" + whole + ", 1 definition file quarantined";
      // A new file is refused only after a moment; a slow start takes longer than that.
      if (!ready.endsWith(refused)) {
        awaitLine(messages, refused);
      }
      Files.delete(directory.resolve("definitions").resolve("bad.json"));
      awaitLine(messages, "STATUS=" + whole);
      List<String> log = agent.terminate();
      assertEquals("STOPPING=1|STATUS=stopping", messages.readLine(), log::toString);
    } finally {
      receiver.destroyForcibly();
    }
  }

  private static void awaitLine(BufferedReader messages, String line) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String each = messages.readLine(); each != null; each = messages.readLine()) {
      lines.add(each);
      if (each.equals(line)) {
        return;
      }
    }
    throw new AssertionError("no \"" + line + "\" in " + lines);
  }

  private Path bound(BufferedReader messages) throws IOException {
    assertEquals("bound", messages.readLine());
    return definitions();
  }

  @Test
  void theAgentRunsWithoutTheConfiguredServiceManager() throws Exception {
    Map<String, String> missing = Map.of("NOTIFY_SOCKET", directory.resolve("none").toString());
    try (AgentProcess agent = new AgentProcess(definitions(), missing)) {
      agent.awaitLog("service manager not notified socket=");
      assertTrue(agent.terminate().getLast().endsWith("agent stopped"));
    }
  }
}
