package io.discovery.queries;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.QueryJson;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.values.Versioned;
import java.util.List;

/** Reads the definitions of prepared queries. */
record QueryReads() implements Endpoints {
  static final String NOT_FOUND = "Query not found";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/query", Route.Scope.CLUSTER_OBJECTS)
        .read("", Permission.QUERY_READ, this::list, "All prepared queries.")
        .read("/", Permission.QUERY_READ, this::one, "A prepared query by id.");
  }

  private CatalogRead list(HttpExchange exchange) {
    return read(snapshot -> {
      Permissions permissions = exchange.grant().effective();
      boolean all = permissions.allows(Permission.TO_MANAGE);
      return snapshot.queries().byId().values().stream()
          .filter(
              each -> all || (each.value().isNamed() && permissions.allows(toRead(each.value()))))
          .map(QueryJson::of);
    });
  }

  private CatalogRead one(HttpExchange exchange) {
    String id = id(exchange, "");
    return read(snapshot -> {
      Versioned<PreparedQuery> found = snapshot.queries().withId(id);
      if (found == null) {
        throw HttpProblem.notFound(NOT_FOUND);
      }
      if (found.value().isNamed() && !exchange.grant().effective().allows(Permission.TO_MANAGE)) {
        exchange.require(toRead(found.value()));
      }
      return List.of(QueryJson.of(found));
    });
  }

  /**
   * The id in the path.
   *
   * @param context how Consul's refusal of another text begins
   */
  static String id(HttpExchange exchange, String context) {
    String id = exchange.tail();
    if (!BodyProblems.isUuid(id)) {
      throw HttpProblem.asConsul(
          context
              + "failed prepared query lookup: index error: UUID must be 36 characters; use the"
              + " query's ID, not its name (/v1/query/NAME/explain shows the ID)");
    }
    return id;
  }

  static Requirement toRead(PreparedQuery query) {
    return Requirement.read(Resource.QUERY, query.name());
  }

  private static CatalogRead read(CatalogRead.Body body) {
    return new CatalogRead(List.of(new Topic.Queries()), CatalogRead.Part.QUERIES, body);
  }
}
