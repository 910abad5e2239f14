package io.discovery.agent.routes;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.ReadOnlyListener;
import io.discovery.api.RunningApi;
import io.discovery.api.http.Route;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The port {@code ui} of a permissive agent, whose access control by itself refuses nothing. */
class ReadOnlyListenerTest {
  private static final String VALUE = "s3cr3t-value";

  @AutoClose
  private final RunningApi api = WholeApi.start(RunningApi.access(false, RunningApi.ACCESS.acl()));

  private int port;

  @BeforeEach
  void listen() {
    List<SocketAddress> any = List.of(SocketAddress.inetSocketAddress(0, "127.0.0.1"));
    port = api.api().startReadOnly(any).await().getFirst().port();
    assertEquals("true", api.put("/v1/kv/a", VALUE).body());
  }

  private String send(String line, String host) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(50_000);
      String request = line + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String target(Route row) {
    return row.pattern() + (row.isPrefix() ? "a" : "");
  }

  @Test
  void everyMethodButGetIsRefusedOnEveryRoute() throws IOException {
    long index = api.catalog.published().snapshot().index();
    for (Route row : api.rows()) {
      for (String method : List.of("PUT", "POST", "DELETE")) {
        String answer = send(method + " " + target(row), "localhost");
        assertTrue(answer.startsWith("HTTP/1.1 405"), () -> row.pattern() + ": " + answer);
      }
    }
    assertEquals(index, api.catalog.published().snapshot().index());
  }

  @Test
  void noAnswerHasAValueEvenIfTheApiHasCachedIt() throws IOException {
    String encoded = Base64.getEncoder().encodeToString(VALUE.getBytes(StandardCharsets.UTF_8));
    for (String query : List.of("", "?raw", "?recurse", "?stale", "?keys&raw&recurse", "?x=keys")) {
      assertStatus(200, api.get("/v1/kv/a" + query));
      for (Route row : api.rows()) {
        assertLacks(send("GET " + target(row) + query, "localhost"), VALUE, encoded);
      }
    }
    assertTrue(send("GET /v1/kv/a", "localhost").contains("set ui_config.show_values"));
    assertTrue(send("GET /v1/kv/?keys", "localhost").endsWith("[\"a\"]"));
  }

  @Test
  void onlyTheRoutesOfThePageAreOpen() throws IOException {
    for (String closed : List.of("agent/self", "agent/monitor", "snapshot", "session/list")) {
      assertTrue(send("GET /v1/" + closed, "localhost").startsWith("HTTP/1.1 403"), closed);
    }
    assertTrue(send("GET /v1/agent/why/consul", "localhost").startsWith("HTTP/1.1 200"));
    Set<String> patterns = api.rows().stream().map(Route::pattern).collect(Collectors.toSet());
    assertTrue(patterns.containsAll(ReadOnlyListener.OPEN));
    assertTrue(patterns.containsAll(ReadOnlyListener.WITH_VALUES));
  }

  @Test
  void anUnknownHostNameIsRefusedWithTheRemedy() throws IOException {
    for (String path : List.of("/ui/", "/v1/overview")) {
      String answer = send("GET " + path, "other.example.com:8580");
      assertTrue(answer.startsWith("HTTP/1.1 403") && answer.contains("allowed_hosts"), answer);
      assertTrue(send("GET " + path, RunningApi.NODE + ":8580").startsWith("HTTP/1.1 200"));
    }
  }

  @Test
  void theClientIsToldThatItMayChangeNothing() throws IOException {
    String answer = send("GET /v1/agent/caller", "localhost");
    assertContains(answer, "\"ReadOnly\":true,\"ValuesHidden\":true");
    assertFalse(answer.substring(answer.indexOf("Writes")).contains("true"), answer);
  }
}
