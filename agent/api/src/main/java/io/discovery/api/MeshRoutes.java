package io.discovery.api;

import io.discovery.catalog.Topic;
import java.util.ArrayList;
import java.util.List;

/**
 * The endpoints of Consul's service mesh. Lists of proxies and gateways are empty, as in a Consul
 * that has none, because tools ask for them beside the ordinary lists. All others are refused.
 */
final class MeshRoutes {
  private static final String ABSENT = "service mesh is not supported: disable it in the client";

  private MeshRoutes() {}

  /** The rows of {@link Routes}. */
  static List<Route> table() {
    List<Route> rows = new ArrayList<>();
    rows.add(empty("/v1/catalog/connect/", FilterFields.INSTANCE));
    rows.add(empty("/v1/catalog/gateway-services/", FilterFields.INSTANCE));
    rows.add(empty("/v1/health/connect/", FilterFields.INSTANCE_WITH_CHECKS));
    rows.add(empty("/v1/health/ingress/", FilterFields.INSTANCE_WITH_CHECKS));
    for (String pattern :
        List.of(
            "/v1/agent/connect/",
            "/v1/connect/",
            "/v1/config/",
            "/v1/config",
            "/v1/discovery-chain/",
            "/v1/internal/federation-state/",
            "/v1/internal/federation-states",
            "/v1/internal/federation-states/mesh-gateways")) {
      Route.Action refusal = new Route.Action.Absent(404, ABSENT);
      rows.add(new Route("", pattern, Permission.NONE, Route.Scope.AGENT, refusal, null, ABSENT));
    }
    return rows;
  }

  private static Route empty(String pattern, FilterFields elements) {
    return new Route(
        "GET",
        pattern,
        Permission.SERVICE_READ,
        Route.Scope.CLUSTER_OBJECTS,
        new Route.Action.Read(MeshRoutes::nobody),
        elements,
        "Always empty: there is no service mesh.");
  }

  /** A read of the service, so that a blocking query blocks like that of the ordinary list. */
  private static CatalogRead nobody(HttpExchange exchange) {
    return CatalogRead.ofRegistry(
        new Topic.OfService(exchange.tail("Missing service name")),
        (_, out) -> ResponseContent.json(out.list().endList()));
  }
}
