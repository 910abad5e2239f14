package io.discovery.acceptance.faults;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new server without any setting for access, and clients without any identity. */
class ClosedByDefaultTest extends Scenario {
  private static final Pattern ROUTE =
      Pattern.compile("^\\| ([A-Z]+) \\| `(.*?)` \\| (.*?) \\|", Pattern.MULTILINE);
  private static final Set<String> PUBLIC =
      Set.of("none", "node:read", "service:read", "agent:read", "operator:read");
  private static final String SECRET = "s3cr3t";
  private static final int TIMEOUT_MILLIS = 60_000;

  /** More numbers than there are methods, so that a new method is tried as well. */
  private static final int RPC_METHODS = 100;

  private Path unixSocket;
  private Namespaces network;
  private Servers servers;
  private Agent server;

  @BeforeAll
  void start(@TempDir Path sockets) throws IOException {
    Assumptions.assumeTrue(Namespaces.ALLOWED, "a second machine needs a network namespace");
    Files.setPosixFilePermissions(sockets, PosixFilePermissions.fromString("rwxr-xr-x"));
    unixSocket = sockets.resolve("http");
    String addresses = "\"addresses\": {\"http\": \"0.0.0.0 unix://%s\"}".formatted(unixSocket);
    network = closeAtEnd(new Namespaces(2));
    servers = closeAtEnd(new Servers("closed", 1, 1, _ -> addresses).on(network));
    server = servers.start().ready();
    server.http().put("/v1/kv/x", SECRET).requireSuccess();
    // The answer is in the cache from now on.
    server.http().get("/v1/kv/x?raw").requireSuccess();
  }

  @Test
  @Order(1)
  @Prerequisite
  void anotherMachineGetsOnlyThePublicRoutes() throws IOException {
    int port = server.httpPort();
    List<MatchResult> routes =
        ROUTE.matcher(Files.readString(Path.of("../docs/reference/routes.md"))).results().toList();
    assertTrue(routes.size() > 70, "routes: " + routes.size());
    for (MatchResult route : routes) {
      String line =
          route.group(1)
              + " "
              + route.group(2)
              + (route.group(2).endsWith("/") ? "x" : "")
              + "?raw";
      try (Socket socket = network.connect(2, 1, port)) {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket
            .getOutputStream()
            .write(
                (line
                        + " HTTP/1.1\r\n"
                        + "Host: localhost\r\n"
                        + "X-Consul-Token: local\r\n"
                        + "Connection: close\r\n\r\n")
                    .getBytes(StandardCharsets.UTF_8));
        String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        boolean denied = answer.startsWith("HTTP/1.1 403") || answer.startsWith("HTTP/1.1 401");
        assertTrue(
            denied || (route.group(1).equals("GET") && PUBLIC.contains(route.group(3))),
            line + ": " + answer);
        assertFalse(answer.contains(SECRET), line);
      }
    }
  }

  @Test
  @Order(2)
  void anotherMachineCallsNoRpcMethod() throws IOException {
    int port = servers.serverPort();
    try (Socket socket = network.connect(2, 1, port)) {
      assertContains(exchange(socket, hello(/* role= */ 1)), "certificate");
    }
    try (Socket socket = network.connect(2, 1, port)) {
      assertTrue(exchange(socket, hello(/* role= */ 2)).contains("server1"));
      int denied = 0;
      for (int method = 1; method <= RPC_METHODS; method++) {
        String reply = exchange(socket, "220408%1$02x10%1$02x".formatted(method));
        assertTrue(
            reply.contains("Permission denied") || reply.contains("unknown method"),
            method + ": " + reply);
        denied += reply.contains("Permission denied") ? 1 : 0;
      }
      assertTrue(denied >= 10, "methods: " + denied);
    }
  }

  /** Serf's own agent tries to join, and then a datagram announces an event. */
  @Test
  @Order(3)
  void anotherMachineNeitherJoinsNorSendsEvents() throws IOException {
    String join =
        "ip netns exec %s serf agent -node=stranger -bind=%s -tag=role=node -tag=dc=home -join=%s:%d"
            .formatted(
                network.name(2), network.address(2), network.address(1), servers.gossipPort());
    assertContains(Command.of(join.split(" ")).run().output(), "is not admitted");
    InetSocketAddress port =
        new InetSocketAddress(InetAddress.ofLiteral(network.address(1)), servers.gossipPort());
    try (DatagramSocket other = network.datagrams(2);
        DatagramSocket local = network.datagrams(1)) {
      // The event of root on the agent's machine shows that such a datagram is valid.
      Eventually.await(
          "only the local event is accepted",
          () -> {
            other.send(event("other", port));
            local.send(event("local", port));
            return server.http().get("/v1/event/list").json().texts("Name");
          },
          List.of("local")::equals);
    }
    assertEquals(1, server.http().get("/v1/agent/members").json().elements().size());
  }

  @Test
  @Order(4)
  @Prerequisite
  void anotherLocalUserReadsOnlyTheCatalogAndItsDiagnoses() {
    String curl =
        "ip netns exec %s setpriv --reuid=nobody --regid=65534 --clear-groups curl -s http://127.0.0.1:%d/v1/"
            .formatted(network.name(1), server.httpPort());
    for (String request : List.of("health/service/consul", "agent/why/consul")) {
      assertContains(Command.of((curl + request).split(" ")).run().out(), "server1");
    }
    for (String request :
        List.of(
            "kv/x?raw",
            "kv/x -XPUT -dchanged",
            "agent/service/register -XPUT -d{}",
            "snapshot",
            "operator/keyring")) {
      String answer = Command.of((curl + request).split(" ")).run().output();
      assertTrue(
          answer.startsWith("Permission denied: local user nobody"), request + ": " + answer);
    }
  }

  @Test
  @Order(5)
  void theDenialsChangeNothingAndAreInTheAuditLog() throws IOException {
    assertEquals(SECRET, server.http().get("/v1/kv/x?raw").body());
    Path audit = servers.data(0).resolve("audit.log");
    String lines =
        Eventually.awaitText(
            "the denials are in the audit log", () -> Files.readString(audit), "local user nobody");
    assertContains(lines, "host " + network.address(2));
    assertEquals(1, lines.lines().filter(line -> line.contains("\"done\"")).count(), lines);
    assertFalse((lines + server.logged()).contains(SECRET));
  }

  /** The group of the process opens the socket, but the groups of the user decide on keys. */
  @Test
  @Order(6)
  void anotherUserGetsNoKeyOverTheUnixSocket() {
    String curl = "curl -sS --unix-socket %s http://localhost/v1/kv/x".formatted(unixSocket);
    String nobody = "setpriv --reuid=nobody --regid=0 --clear-groups " + curl;
    assertEquals("true", Command.of((curl + " -XPUT -dnew").split(" ")).run().output());
    for (String request : List.of("?raw", " -XPUT -dother")) {
      String answer = Command.of((nobody + request).split(" ")).run().output();
      assertTrue(answer.startsWith("Permission denied: local user nobody"), answer);
    }
  }

  /**
   * A Hello of rpc.proto for calls in the datacenter home, as a server (1) or as a client agent
   * (2).
   */
  private static String hello(int role) {
    return "0a200801100118032a10" + "07".repeat(16) + "3204686f6d65380" + role;
  }

  private static String exchange(Socket socket, String hex) throws IOException {
    byte[] frame = HexFormat.of().parseHex(hex);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket
        .getOutputStream()
        .write(
            ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
  }

  /** A user message (8) with an event (3) in MessagePack. The name has five letters. */
  private static DatagramPacket event(String name, InetSocketAddress to) {
    byte[] bytes =
        ("\10\3\204\245LTime\11\244Name\245" + name + "\247Payload\240\242CC\302")
            .getBytes(StandardCharsets.ISO_8859_1);
    return new DatagramPacket(bytes, bytes.length, to);
  }
}
