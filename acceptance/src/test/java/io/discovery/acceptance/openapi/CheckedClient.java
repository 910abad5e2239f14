package io.discovery.acceptance.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Http;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A client that checks each request and answer against the description. Targets are relative to
 * {@code /v1/}. Bodies have one character for each byte, so that archives stay intact.
 *
 * @param headers sent with each request
 */
record CheckedClient(Description description, Agent agent, Map<String, String> headers) {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  CheckedClient with(String header, String value) {
    return new CheckedClient(description, agent, Map.of(header, value));
  }

  void get(String... targets) throws IOException {
    for (String target : targets) {
      expect(200, "GET", target, "");
    }
  }

  Http.Reply put(String target) throws IOException {
    return put(target, "");
  }

  Http.Reply put(String target, String json) throws IOException {
    return send("PUT", target, json);
  }

  void delete(String target) throws IOException {
    send("DELETE", target, "");
  }

  /** Sends JSON that is written with single quotes. */
  Http.Reply send(String method, String target, String json) throws IOException {
    return expect(200, method, target, json.replace('\'', '"'));
  }

  Http.Reply expect(int status, String method, String target, String body) throws IOException {
    Http.Reply reply = exchange(method, target, body);
    assertEquals(status, reply.status(), method + " " + target + ": " + reply.body());
    return reply;
  }

  Http.Reply await(String target, String text) {
    return await("GET", target, text);
  }

  /** Repeats a request until it succeeds with this text in its answer. */
  Http.Reply await(String method, String target, String text) {
    return Eventually.await(
        target + " answers " + text,
        () -> exchange(method, target, "").requireSuccess(),
        reply -> reply.body().contains(text));
  }

  Http.Reply exchange(String method, String target, String body) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + agent.httpPort() + "/v1/").resolve(target);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(Eventually.TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1));
    headers.forEach(request::header);
    try {
      HttpResponse<InputStream> response =
          CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream in = response.body()) {
        // The log never ends.
        String text =
            target.startsWith("agent/monitor")
                ? ""
                : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        Http.Reply reply = new Http.Reply(response.statusCode(), text, response.headers());
        description.check(method, uri, body, reply);
        return reply;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
