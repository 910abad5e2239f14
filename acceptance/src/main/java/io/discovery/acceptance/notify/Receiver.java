package io.discovery.acceptance.notify;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A receiver of webhooks on the loopback, which answers each path as the test says, or 200. */
final class Receiver implements AutoCloseable {
  record Request(String method, String target, Headers header, String body, Instant time) {
    Json json() {
      return Json.of(body);
    }
  }

  record Reply(int status, Map<String, String> header, String body) {
    static final Reply OK = new Reply(200, Map.of(), "ok");

    static Reply redirect(int status, String location) {
      return new Reply(status, Map.of("Location", location), "");
    }
  }

  private final Map<String, List<Request>> requests = new ConcurrentHashMap<>();
  private final Map<String, Function<Request, Reply>> replies = new ConcurrentHashMap<>();
  private final HttpServer server = Exchanges.serve("/", this::serve);

  Receiver() throws IOException {}

  String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  void answer(String path, Function<Request, Reply> reply) {
    replies.put(path, reply);
  }

  /** The requests so far, the oldest first. */
  List<Request> requests(String path) {
    return List.copyOf(requests.getOrDefault(path, List.of()));
  }

  /** Waits for at least this many requests. */
  List<Request> await(String path, int count) {
    return Eventually.await(
        count + " requests to " + path, () -> requests(path), all -> all.size() >= count);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    Request request =
        new Request(
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            exchange.getRequestHeaders(),
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
            Instant.now());
    Reply reply = replies.getOrDefault(path, _ -> Reply.OK).apply(request);
    requests.computeIfAbsent(path, _ -> new CopyOnWriteArrayList<>()).add(request);
    reply.header().forEach(exchange.getResponseHeaders()::set);
    Exchanges.respond(exchange, reply.status(), reply.body());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
