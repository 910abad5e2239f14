package io.discovery.migration;

import static io.discovery.api.Responses.assertStatus;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.discovery.api.RunningApi;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Plays a Consul agent with answers that the real one of the acceptance tests cannot be made to
 * give. All other requests go to our own API, which is compared with Consul's elsewhere.
 */
public final class ScriptedConsul implements AutoCloseable {
  private record Answer(int status, String body, Map<String, String> headers) {}

  /** The method, path and query of each request, and after a space its token. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final RunningApi api = new RunningApi();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final HttpServer server;

  public ScriptedConsul() throws IOException {
    answer("/v1/acl/policies", 401, "ACL support disabled");
    answer("/v1/query", 200, "[]");
    answer("/v1/connect/intentions", 404, "");
    server = Exchanges.serve("/", this::respond);
  }

  public String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Writes to its state; {@code '} stands for {@code "}. Returns the answer. */
  public String put(String target, String json) {
    return assertStatus(200, api.put(target, json.replace('\'', '"')));
  }

  /** Sets the answer for a path, with any query; {@code '} stands for {@code "}. */
  public void answer(String path, int status, String json) {
    answer(path, status, json, Map.of());
  }

  public void answer(String path, int status, String json, Map<String, String> headers) {
    answers.put(path, new Answer(status, json.replace('\'', '"'), headers));
  }

  /** Answers the path from its state again. */
  public void reset(String path) {
    answers.remove(path);
  }

  private void respond(HttpExchange exchange) throws IOException {
    String target = exchange.getRequestURI().toString();
    String token = exchange.getRequestHeaders().getFirst("X-Consul-Token");
    requests.add(exchange.getRequestMethod() + " " + target + " " + token);
    String path = exchange.getRequestURI().getPath();
    Answer answer = answers.get(path);
    if (answer == null) {
      answer = path.startsWith("/v1/config/") ? new Answer(200, "[]", Map.of()) : fromState(target);
    }
    answer.headers().forEach(exchange.getResponseHeaders()::add);
    // On a reused connection, this server's separate writes would wait for a delayed ACK.
    exchange.getResponseHeaders().add("Connection", "close");
    Exchanges.respond(exchange, answer.status(), answer.body());
  }

  private Answer fromState(String target) {
    HttpResponse<String> response = api.get(target);
    String index = response.headers().firstValue("X-Consul-Index").orElse("0");
    return new Answer(response.statusCode(), response.body(), Map.of("X-Consul-Index", index));
  }

  @Override
  public void close() {
    server.stop(0);
    api.close();
  }
}
