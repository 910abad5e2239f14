package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;

/** {@code /} and {@code /v1/status}: the leader and the voters. */
final class StatusEndpoints {
  private static final int FOUND = 302;

  private final CatalogAccess catalog;
  private final AgentInfo info;
  private final boolean hasPage;

  StatusEndpoints(CatalogAccess catalog, AgentInfo info, boolean hasPage) {
    this.hasPage = hasPage;
    this.catalog = catalog;
    this.info = info;
  }

  /** Browsers are sent to the web page. */
  void index(HttpExchange exchange) {
    String accepted = exchange.request().getHeader(HttpHeaders.ACCEPT);
    // Java's HttpURLConnection accepts HTML by default; only browsers also ask for XHTML.
    boolean browser = accepted != null && accepted.contains("application/xhtml+xml");
    boolean redirects = browser && (hasPage || exchange.request().isReadOnly());
    if (redirects) {
      exchange.response().putHeader(HttpHeaders.LOCATION, "ui/");
    }
    exchange.answer(ResponseContent.text(redirects ? FOUND : 200, "Discovery Agent"));
  }

  void leader(HttpExchange exchange) throws IOException {
    exchange.answer(ResponseContent.json(exchange.json().text(catalog.published().leader())));
  }

  void peers(HttpExchange exchange) throws IOException {
    exchange.answer(ResponseContent.json(exchange.json().texts(info.serverPeers())));
  }
}
