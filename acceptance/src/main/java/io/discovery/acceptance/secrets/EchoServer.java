package io.discovery.acceptance.secrets;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A web server that quotes each request in its answer, as error pages do. The first segment of the
 * path is the status of the answer; a redirect keeps the rest of the URL.
 */
final class EchoServer implements AutoCloseable {
  private static final int STATUS_END = "/200".length();

  /** A request, with path and query in its target. */
  record Request(String target, String body) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server = Exchanges.serve("/", this::answer);

  EchoServer() throws IOException {}

  /** Host and port. */
  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** The requests whose target contains this text, the oldest first. */
  List<Request> requests(String part) {
    return requests.stream().filter(each -> each.target().contains(part)).toList();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String target = exchange.getRequestURI().toString();
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    requests.add(new Request(target, body));
    String echo = target + " " + exchange.getRequestHeaders().entrySet() + " " + body;
    exchange.getResponseHeaders().set("Location", "/500" + target.substring(STATUS_END));
    Exchanges.respond(exchange, Integer.parseInt(target.substring(1, STATUS_END)), echo);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
