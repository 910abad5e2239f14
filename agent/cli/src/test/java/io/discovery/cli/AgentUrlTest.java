package io.discovery.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import io.discovery.command.AgentUrl;
import io.discovery.command.ApiException;
import io.discovery.command.FakeAgent;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values of {@code -http-addr}. */
class AgentUrlTest extends FakeAgent {
  private final List<String> requests = new ArrayList<>();

  AgentUrlTest() throws IOException {}

  @Override
  protected void answer(HttpExchange exchange) throws IOException {
    requests.add(
        exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
    Exchanges.respond(exchange, 200, "[]");
  }

  @ParameterizedTest
  @CsvSource({
    "%s, /v1/agent/members?segment=_all null",
    "HTTP://%s/, /v1/agent/members?segment=_all null",
    "' http://%s ', /v1/agent/members?segment=_all null",
    "http://me:p%%40ss@%s/gate/, /gate/v1/agent/members?segment=_all Basic bWU6cEBzcw==",
    "http://%s?q=a|b#top, /v1/agent/members?segment=_all null",
  })
  void requestsGoToTheHostPathAndUserOfTheUrl(String address, String request) {
    StringWriter out = new StringWriter();
    PrintWriter both = new PrintWriter(out, true);
    Verbs.run(both, both, "members", "-http-addr=" + address.formatted(address()));
    assertEquals(List.of(request), requests, out.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "my_agent:8500, false, http://my_agent:8500",
    "http://my_agent:8500/, true, https://my_agent:8500",
    "HTTPS://my_agent, true, https://my_agent",
    "[::1]:8500, false, http://[::1]:8500",
  })
  void hostNamesMayContainUnderscores(String address, boolean tls, String base) {
    assertEquals(new AgentUrl(base, ""), AgentUrl.of(address, tls));
  }

  @ParameterizedTest
  @ValueSource(strings = {"unix://", "htps://h:8500", "h:85000", "h:8500\r\nX: y", "a b", ""})
  void invalidAddressesAreRefused(String address) {
    ApiException refused =
        assertThrows(ApiException.class, () -> AgentUrl.of(address, /* tls= */ false));
    assertTrue(String.valueOf(refused.getMessage()).contains("use http://host:port"));
  }

  @Test
  void theSchemeHttpsIsRecognisedInAnyCase() {
    assertTrue(AgentUrl.isSecure(" HTTPS://h"));
    assertTrue(!AgentUrl.isSecure("http://h"));
  }
}
