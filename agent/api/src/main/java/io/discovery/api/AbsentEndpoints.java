package io.discovery.api;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.model.CatalogJson.InstanceJson;
import io.discovery.catalog.Topic;
import java.util.List;

/**
 * Endpoints of Consul that this product does not have. Lists of proxies and gateways are empty, as
 * in a Consul that has none, because tools ask for them beside the ordinary lists.
 */
record AbsentEndpoints() implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/", Route.Scope.CLUSTER_OBJECTS)
        .read(
            "catalog/connect/",
            Permission.SERVICE_READ,
            this::nobody,
            "Service mesh proxies: always empty.")
        .filtered(InstanceJson.class)
        .read(
            "catalog/gateway-services/",
            Permission.SERVICE_READ,
            this::nobody,
            "Services of a gateway: always empty.")
        .filtered(InstanceJson.class)
        .read(
            "health/connect/",
            Permission.SERVICE_READ,
            this::nobody,
            "Health of service mesh proxies: always empty.")
        .filtered(HealthJson.class)
        .read(
            "health/ingress/",
            Permission.SERVICE_READ,
            this::nobody,
            "Health of ingress gateways: always empty.")
        .filtered(HealthJson.class)
        .absent(
            404,
            "service mesh is not supported: disable it in the client",
            "agent/connect/",
            "connect/",
            "config/",
            "config",
            "discovery-chain/",
            "internal/federation-state/",
            "internal/federation-states",
            "internal/federation-states/mesh-gateways")
        .absent(
            404,
            "this endpoint is not available in this version of discovery: docs/reference/routes.md"
                + " lists the available endpoints",
            "coordinate/",
            "operator/",
            "internal/ui/")
        .absent(401, HttpProblem.NO_ACL, "internal/acl/authorize");
  }

  /** A read of the service, so that a blocking query blocks like that of the ordinary list. */
  private CatalogRead nobody(HttpExchange exchange) {
    return CatalogRead.ofRegistry(
        new Topic.OfService(exchange.tail("Missing service name")), _ -> List.of());
  }
}
