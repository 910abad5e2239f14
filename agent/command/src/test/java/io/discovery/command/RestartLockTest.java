package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The servers a, b and c have the same name. Each uses its id as its token and its session. */
class RestartLockTest extends FakeAgent {
  private volatile String unhealthy = "";
  private volatile String holder = "";
  private volatile String flags = "0";

  RestartLockTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    String id = exchange.getRequestHeaders().getFirst("X-Consul-Token");
    String json =
        switch (exchange.getRequestURI().getPath().replaceFirst("/[abc]$", "")) {
          case "/v1/status/leader" -> "'192.0.2.1:8300'";
          case "/v1/agent/self" -> "{'Config': {'NodeName': 'same', 'NodeID': '" + id + "'}}";
          case "/v1/session/create" -> "{'ID': '" + id + "'}";
          case "/v1/session/destroy" -> release(id);
          case "/v1/kv/discovery/restart" -> key(id, exchange);
          default -> servers();
        };
    Exchanges.respond(exchange, 200, json.replace('\'', '"'));
  }

  private String release(String session) {
    if (holder.equals(session)) {
      holder = "";
    }
    return "true";
  }

  private String key(String session, HttpExchange exchange) {
    String query = exchange.getRequestURI().getQuery();
    if (exchange.getRequestMethod().equals("GET")) {
      return query == null ? "[{'Session': '%s', 'Flags': %s}]".formatted(holder, flags) : "same";
    }
    if (holder.isEmpty()) {
      holder = session;
      flags = query.replaceFirst(".*flags=", "");
    }
    return Boolean.toString(holder.equals(session));
  }

  private String servers() {
    return Stream.of("a", "b", "c")
        .map(id ->
            "{'ID': '%s', 'Name': 'same', 'Voter': true, 'Healthy': %s}"
                .formatted(id, !id.equals(unhealthy)))
        .collect(Collectors.joining(",", "{'Servers': [", "]}"));
  }

  /** Each wait makes one attempt. */
  private RestartLock lockOf(String id) {
    return new RestartLock(
        new ApiClient(address(), id, "", false, null),
        new Deadline(Duration.ZERO),
        new PrintWriter(Writer.nullWriter()));
  }

  @Test
  void oneServerRestartsAtATime() {
    RestartLock first = lockOf("a");
    assertTrue(first.await());
    assertFalse(lockOf("b").await());
    first.end();
    assertTrue(lockOf("b").await());
  }

  @Test
  void aServerThatWaitsForAnUnhealthyOneLeavesTheLockToIt() {
    unhealthy = "c";
    assertFalse(lockOf("a").await());
    RestartLock lock = lockOf("c");
    assertTrue(lock.await());
    assertFalse(lock.isOver());
    unhealthy = "";
    assertTrue(lock.isOver());
  }

  @Test
  void theHolderReleasesTheLockWhenAnotherServerBecomesUnhealthy() {
    RestartLock lock = lockOf("a");
    assertTrue(lock.await());
    unhealthy = "c";
    assertFalse(lock.await());
    assertEquals("", holder);
  }

  @Test
  void onlyAProcessOfTheSameServerTakesOverTheLock() {
    assertTrue(lockOf("a").await());
    assertFalse(lockOf("b").resume());
    assertTrue(lockOf("a").resume());
  }
}
