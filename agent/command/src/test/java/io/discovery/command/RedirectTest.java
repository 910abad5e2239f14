package io.discovery.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** {@code /to?URL} redirects; {@code localhost} is another server than {@code 127.0.0.1}. */
class RedirectTest extends FakeAgent {
  private final List<String> tokens = new CopyOnWriteArrayList<>();

  RedirectTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    String location = exchange.getRequestURI().getQuery();
    if (location == null) {
      tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("X-Consul-Token")));
    } else {
      exchange.getResponseHeaders().set("Location", location);
    }
    Exchanges.respond(exchange, location == null ? 200 : 307, "");
  }

  private static void get(String address, String token, String location) {
    var _ = new ApiClient(address, token, "", false, null).get("/to?" + location);
  }

  @Test
  void credentialsFollowARedirectOnlyOnTheSameServer() {
    String other = "http://" + address().replace("127.0.0.1", "localhost") + "/";
    get(address(), "token", "/here");
    get(address(), "", other);
    for (ApiException refused :
        List.of(
            assertThrows(ApiException.class, () -> get(address(), "token", other)),
            assertThrows(ApiException.class, () -> get("u:p@" + address(), "", other)))) {
      assertTrue(String.valueOf(refused.getMessage()).contains("redirects to http://localhost"));
    }
    assertEquals(List.of("token", "null"), tokens);
  }
}
