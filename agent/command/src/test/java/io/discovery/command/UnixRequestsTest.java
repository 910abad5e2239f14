package io.discovery.command;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.PercentEncoding;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The client on an address {@code unix://}. */
class UnixRequestsTest {
  @TempDir Path directory;

  @AutoClose
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  UnixRequestsTest() throws IOException {}

  @BeforeEach
  void listen() throws IOException {
    server.bind(UnixDomainSocketAddress.of(directory.resolve("api")));
  }

  private ApiClient client(String socket) {
    return new ApiClient(
        "unix://" + directory.resolve(socket), "t0ken", "dc2", /* stale= */ false, null);
  }

  /** Answers one request and closes the connection; the result is the head of the request. */
  private FutureTask<List<String>> answer(String response) {
    FutureTask<List<String>> head =
        new FutureTask<>(() -> {
          try (SocketChannel socket = server.accept()) {
            BufferedReader in =
                new BufferedReader(Channels.newReader(socket, StandardCharsets.UTF_8));
            List<String> lines = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            socket.write(StandardCharsets.UTF_8.encode(response));
            return lines;
          }
        });
    Thread.ofVirtual().start(head);
    return head;
  }

  private static String failure(Executable request) {
    return String.valueOf(assertThrows(ApiException.class, request).getMessage());
  }

  @Test
  void aRequestHasTheTokenAndAResponseItsIndex() throws Exception {
    var head =
        answer(
            String.join(
                "\r\n",
                "HTTP/1.1 200 OK",
                "X-Consul-Index: 7",
                "Transfer-Encoding: chunked",
                "",
                "2",
                "tr",
                "2",
                "ue",
                "0",
                "",
                ""));
    Response response = client("api").get(PercentEncoding.target("/v1/kv/{}", "a {}"));
    assertTrue(response.isTrue());
    assertEquals(7, response.index());
    assertEquals("GET /v1/kv/a%20%7B%7D?dc=dc2 HTTP/1.1", head.get().getFirst());
    assertTrue(head.get().contains("X-Consul-Token: t0ken"), head.get().toString());
  }

  @Test
  void theAgentIsNotAskedToCloseBeforeTheBodyIsRead() throws Exception {
    var head = answer("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\ntrue");
    assertTrue(client("api").get("/").isTrue());
    assertTrue(head.get().stream().noneMatch("Connection: close"::equalsIgnoreCase));
  }

  @Test
  void aTruncatedBodyIsAFailure() {
    var _ = answer("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ntrue");
    assertTrue(failure(() -> client("api").get("/")).contains("does not answer"));
  }

  @Test
  void aSilentAgentTimesOut() {
    ApiClient impatient = client("api").withReadTimeout(Duration.ofMillis(50));
    assertTrue(failure(() -> impatient.get("/")).contains("does not answer: timed out."));
  }

  @Test
  void aMissingSocketIsNamed() {
    String message = failure(() -> client("absent").get("/"));
    assertContains(message, "absent does not answer: No such file or directory.");
  }
}
