package io.discovery.api.http;

import io.discovery.api.json.Json;
import io.vertx.core.http.HttpHeaders;
import java.util.Objects;

/**
 * Refuses requests for other namespaces, partitions, peers and sameness groups. None exist here,
 * and a request that ignored them would read or write the wrong objects. The agent that receives a
 * request checks it, so the result does not depend on the version of the servers.
 */
public final class Tenancy {
  private static final CharSequence NAMESPACE = HttpHeaders.createOptimized("X-Consul-Namespace");
  private static final CharSequence PARTITION = HttpHeaders.createOptimized("X-Consul-Partition");

  /** The name of the only namespace and the only partition. */
  private static final String DEFAULT = "default";

  /** Consul's words, by which tools recognize that they must do without the feature. */
  private static final String ENTERPRISE = " are a Consul Enterprise feature";

  /** Number of characters of a value that are repeated to the client. */
  private static final int MAX_SHOWN = 64;

  private Tenancy() {}

  /** Whether the request has a header that {@link #requireDefault} must see. */
  public static boolean hasHeader(Request request) {
    return request.getHeader(NAMESPACE) != null || request.getHeader(PARTITION) != null;
  }

  /** Refuses the request unless it is for the objects of this cluster. */
  public static void requireDefault(Route.Scope scope, HttpExchange exchange) {
    if (scope.namespaced()) {
      requireDefault(exchange, "ns", NAMESPACE, "Namespaces");
    }
    requireDefault(exchange, "partition", PARTITION, "Partitions");
    requireEmpty(exchange, "peer", "cluster peering is not supported");
    requireEmpty(exchange, "sameness-group", "Sameness groups" + ENTERPRISE);
  }

  private static void requireDefault(
      HttpExchange exchange, String parameter, CharSequence header, String feature) {
    String inHeader = Objects.requireNonNullElse(exchange.request().getHeader(header), "");
    if (!isDefault(inHeader)) {
      throw refusal("header", header, inHeader, feature + ENTERPRISE, "write \"default\"");
    }
    String value = exchange.query().text(parameter);
    if (!isDefault(value)) {
      throw refusal("query parameter", parameter, value, feature + ENTERPRISE, "write \"default\"");
    }
  }

  private static boolean isDefault(String name) {
    return name.isEmpty() || name.equalsIgnoreCase(DEFAULT);
  }

  private static void requireEmpty(HttpExchange exchange, String parameter, String why) {
    String value = exchange.query().text(parameter);
    if (!value.isEmpty()) {
      throw refusal("query parameter", parameter, value, why, "name a datacenter with ?dc=");
    }
  }

  private static HttpProblem refusal(
      String place, CharSequence name, String value, String why, String alternative) {
    return HttpProblem.bad(
        "Bad request: Invalid %s: \"%s\" - %s; omit \"%s\", or %s"
            .formatted(place, name, why, Json.beginning(value, MAX_SHOWN), alternative));
  }
}
