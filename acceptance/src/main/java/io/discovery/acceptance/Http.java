package io.discovery.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** A client of one agent's HTTP API. */
public final class Http {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final Duration timeout;
  private final String token;

  Http(int port) {
    this(port, TIMEOUT);
  }

  /**
   * @param port of the loopback
   * @param timeout timeout of a request
   */
  public Http(int port, Duration timeout) {
    this("127.0.0.1", port, timeout);
  }

  private Http(String host, int port, Duration timeout) {
    this("http://" + host + ":" + port, timeout, "");
  }

  private Http(String address, Duration timeout, String token) {
    this.address = address;
    this.timeout = timeout;
    this.token = token;
  }

  /** Returns a client of the same agent that sends this ACL token. */
  public Http withToken(String secret) {
    return new Http(address, timeout, secret);
  }

  /** Returns a client of an agent on another machine that listens at a public address. */
  public static Http at(String host, int port) {
    return new Http(host, port, TIMEOUT);
  }

  /** An answer. */
  public record Reply(int status, String body, HttpHeaders headers) {
    /** Returns {@code X-Consul-Index}, or -1 without that header. */
    public long index() {
      return headers.firstValueAsLong("X-Consul-Index").orElse(-1);
    }

    /** Returns the body as JSON. */
    public Json json() {
      return Json.of(body);
    }

    /** Returns this answer, or fails if its status is not a success. */
    public Reply requireSuccess() {
      if (status != 200) {
        throw new RetryableAssertionError("status " + status + ": " + body);
      }
      return this;
    }
  }

  /** Sends a GET request. */
  public Reply get(String path) throws IOException {
    return send("GET", path, "");
  }

  /** Returns the body of the answer to a GET request, which must succeed. */
  public String text(String path) throws IOException {
    return get(path).requireSuccess().body();
  }

  /** Returns that body as JSON. */
  public Json json(String path) throws IOException {
    return Json.of(text(path));
  }

  /** Sends a PUT request. */
  public Reply put(String path, String body) throws IOException {
    return send("PUT", path, body);
  }

  /** Sends a DELETE request. */
  public Reply delete(String path) throws IOException {
    return send("DELETE", path, "");
  }

  /** Sends a request with any method. */
  public Reply send(String method, String path, String body) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address + path))
            .timeout(timeout)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("X-Consul-Token", token);
    }
    try {
      HttpResponse<String> response =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(response.statusCode(), response.body(), response.headers());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
