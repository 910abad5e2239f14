package io.discovery.api.cluster;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.vertx.core.http.HttpHeaders;

/** {@code /} and {@code /v1/status}: the leader and the voters. */
public record StatusEndpoints(AgentParts agent) implements Endpoints {
  private static final int FOUND = 302;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/", Route.Scope.AGENT)
        .call("", "", Permission.NONE, this::index, "The product's name.");
    routes
        .at("/v1/status/", Route.Scope.CLUSTER)
        .get(
            "leader",
            Permission.NONE,
            it -> it.json(agent.catalog().published().leader()),
            "Address of the leader.")
        .get(
            "peers",
            Permission.NONE,
            it -> it.json(agent.servers().voters()),
            "Addresses of the voting servers.");
  }

  /** Browsers are sent to the web page. */
  private void index(HttpExchange exchange) {
    String accepted = exchange.request().getHeader(HttpHeaders.ACCEPT);
    // Java's HttpURLConnection accepts HTML by default; only browsers also ask for XHTML.
    boolean browser = accepted != null && accepted.contains("application/xhtml+xml");
    boolean redirects =
        browser && (agent.settings().page().enabled() || exchange.request().isReadOnly());
    if (redirects) {
      exchange.response().putHeader(HttpHeaders.LOCATION, "ui/");
    }
    exchange.answer(ResponseContent.text(redirects ? FOUND : 200, "Discovery Agent"));
  }
}
