package io.discovery.api;

import java.util.List;

/** The rows of {@link Routes} below {@code /v1/query}. */
final class QueryRoutes {
  private static final String ALL = "/v1/query";
  private static final String ONE = "/v1/query/";
  private static final Route.Scope SCOPE = Route.Scope.CLUSTER_OBJECTS;

  private QueryRoutes() {}

  static List<Route> table(HttpApi.Dependencies of) {
    QueryWrites writes = new QueryWrites(of.catalog());
    QueryExecution execution = new QueryExecution(of);
    Permission write = Permission.QUERY_WRITE;
    return List.of(
        read(ALL, QueryReads::list, "All prepared queries."),
        call("POST", ALL, write, writes::create, "Creates a prepared query."),
        read(ONE, QueryReads::one, "One query, by its id."),
        call("PUT", ONE, write, writes::update, "Replaces a query."),
        call("DELETE", ONE, write, writes::delete, "Deletes a query."),
        call(
            "GET",
            ONE + "*/execute",
            Permission.SERVICE_READ,
            execution::execute,
            "The instances that a query selects."),
        call(
            "GET",
            ONE + "*/explain",
            Permission.QUERY_READ,
            execution::explain,
            "The query that a name resolves to."));
  }

  private static Route read(String pattern, Route.Reading reading, String docs) {
    Route.Action action = new Route.Action.Read(reading);
    return new Route("GET", pattern, Permission.QUERY_READ, SCOPE, action, null, docs);
  }

  private static Route call(
      String method, String pattern, Permission permission, Route.Handler handler, String docs) {
    return Route.call(method, pattern, permission, SCOPE, handler, docs);
  }
}
