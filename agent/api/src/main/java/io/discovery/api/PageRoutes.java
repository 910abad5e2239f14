package io.discovery.api;

import io.discovery.catalog.Registry;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The rows of {@link Routes} for the web page and the endpoints that it needs. Each handler is
 * created by its request, so that an agent loads none of them while nobody looks.
 */
final class PageRoutes {
  private final HttpApi.Dependencies of;
  private final RemoteAgentRequests remoteAgents;
  private final Supplier<HistoryRecorder> recorder;

  private PageRoutes(
      HttpApi.Dependencies of,
      RemoteAgentRequests remoteAgents,
      Supplier<HistoryRecorder> recorder) {
    this.of = of;
    this.remoteAgents = remoteAgents;
    this.recorder = recorder;
  }

  static List<Route> table(
      HttpApi.Dependencies of,
      RemoteAgentRequests remoteAgents,
      Supplier<HistoryRecorder> recorder) {
    PageRoutes page = new PageRoutes(of, remoteAgents, recorder);
    Route.Scope agent = Route.Scope.AGENT;
    Route.Scope objects = Route.Scope.CLUSTER_OBJECTS;
    return List.of(
        Route.call("GET", "/ui/", Permission.NONE, agent, page::file, "The web page."),
        Route.call(
            "GET",
            "/v1/agent/caller",
            Permission.NONE,
            agent,
            page::caller,
            "Who the client is, and what it may change."),
        read("", Permission.SERVICE_READ, page::problems, "What is wrong, worst first."),
        read("/services", Permission.SERVICE_READ, page::services, "Services with their health."),
        read("/nodes", Permission.NODE_READ, page::nodes, "Nodes with their health."),
        Route.call(
            "GET",
            "/v1/operator/activity",
            Permission.OPERATOR_READ,
            Route.Scope.CLUSTER,
            page::activity,
            "Writes, reads and health changes by minute."),
        Route.call(
            "PUT",
            "/v1/operator/maintenance/",
            Permission.CATALOG_WRITE,
            objects,
            page::maintenance,
            "Maintenance on any node."),
        Route.call(
            "PUT",
            "/v1/operator/weight/",
            Permission.SERVICE_WRITE,
            objects,
            page::weight,
            "Sets a DNS weight on any node."),
        Route.call(
            "GET",
            LastKeyChange.PATH,
            Permission.KEY_READ,
            objects,
            page::lastChange,
            "Who wrote a key last."));
  }

  private static Route read(String path, Permission permission, Route.Reading read, String docs) {
    Route.Action action = new Route.Action.Read(read);
    return new Route(
        "GET", "/v1/overview" + path, permission, Route.Scope.CLUSTER_OBJECTS, action, null, docs);
  }

  private void file(HttpExchange exchange) throws IOException {
    if (!of.page().enabled() && !exchange.request().isReadOnly()) {
      throw HttpProblem.notFound("the web page is off on this agent: set ui to true");
    }
    PageFiles.serve(exchange);
  }

  private void caller(HttpExchange exchange) {
    new CallerEndpoint(of.info().identity(), of.page()).describe(exchange);
  }

  private CatalogRead problems(HttpExchange exchange) {
    return overview().problems();
  }

  private CatalogRead services(HttpExchange exchange) {
    return overview().services(exchange.query());
  }

  private CatalogRead nodes(HttpExchange exchange) {
    return overview().nodes(exchange.query());
  }

  private OverviewEndpoints overview() {
    return new OverviewEndpoints(recorder, of.page().onlyPassing());
  }

  private void activity(HttpExchange exchange) throws IOException {
    JsonText out = exchange.json().object().text("Server", of.info().identity().nodeName());
    recorder.get().writeActivity(out.name("Intervals"));
    exchange.answer(ResponseContent.json(out.end()));
  }

  private void maintenance(HttpExchange exchange) {
    new RemoteInterventions(registry(), remoteAgents).maintenance(exchange);
  }

  private void weight(HttpExchange exchange) {
    new RemoteInterventions(registry(), remoteAgents).weight(exchange);
  }

  private Registry registry() {
    return of.catalog().published().snapshot().registry();
  }

  private void lastChange(HttpExchange exchange) {
    new LastKeyChange(of.catalog(), of.servers(), of.info().identity().nodeName()).find(exchange);
  }
}
