package io.discovery.command;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An HTTP server that plays the agent; the acceptance tests use real agents. */
public abstract class FakeAgent {
  protected final HttpServer server;

  protected FakeAgent() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }

  @BeforeEach
  void listen() {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  /** Answers a request, on the server's thread. */
  protected abstract void answer(HttpExchange exchange) throws IOException;

  protected final String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }
}
