package io.discovery.api.agent;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * {@code /v1/agent/openapi}: the description of all routes, including those of the features. {@code
 * OpenApiTest} generates the resource, so an agent has no code for that. It is read for each
 * request and not kept.
 */
public record OpenApiEndpoint() implements Endpoints, Route.Handler {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get("openapi", Permission.NONE, this, "The OpenAPI description of all routes.");
  }

  @Override
  public void handle(HttpExchange exchange) {
    try (InputStream file = OpenApiEndpoint.class.getResourceAsStream("openapi.json")) {
      exchange.answer(ResponseContent.json(file.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
