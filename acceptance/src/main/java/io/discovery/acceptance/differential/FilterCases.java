package io.discovery.acceptance.differential;

import io.discovery.acceptance.Http;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.differential.FilterSchema.Selector;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Filter expressions on every route that takes one. Compares which elements are selected; {@link
 * ReadCases} compares their content and order.
 */
final class FilterCases implements Cases {
  private static final String SERVICES = "catalog/services";

  /**
   * @param names what may follow the path
   */
  private record Route(String path, List<Selector> schema, List<String> names) {
    Route(String path, List<Selector> schema, String... names) {
      this(path, schema, List.of(names));
    }
  }

  private static final List<Route> ROUTES =
      List.of(
          new Route("catalog/nodes", FilterSchema.NODE, ""),
          new Route("catalog/service/", FilterSchema.SERVICE_NODE, "web", "web", "db", "none"),
          new Route("catalog/node/", FilterSchema.SERVICE, "app", "db1", "bare", "none"),
          new Route("catalog/node-services/", FilterSchema.SERVICE, "app", "db1", "bare"),
          new Route("health/node/", FilterSchema.CHECK, "db1", "nodea", "Web-2.example"),
          new Route("health/checks/", FilterSchema.CHECK, "web"),
          new Route("health/state/", FilterSchema.CHECK, "any", "any", "passing", "warning"),
          new Route("health/service/", FilterSchema.HEALTH, "web", "web", "db"),
          new Route("health/service/", FilterSchema.HEALTH, "web"),
          new Route("agent/services", FilterSchema.SERVICE, ""),
          new Route("agent/checks", FilterSchema.CHECK, ""));

  private static final List<Route> RARE_ROUTES =
      List.of(
          new Route(SERVICES, FilterSchema.SERVICE_NODE, ""),
          new Route(SERVICES, FilterSchema.SERVICE_NODE, ""),
          new Route("catalog/connect/", FilterSchema.SERVICE_NODE, "web"),
          new Route("health/connect/", FilterSchema.HEALTH, "web"),
          new Route("health/ingress/", FilterSchema.HEALTH, "web"));

  @Override
  public void prepare(Peers peers) throws IOException {
    ReadCatalog.store(peers);
  }

  @Override
  public void run(Peers peers, Case current) throws IOException {
    Route route = current.oneOf(current.chance(5) ? RARE_ROUTES : ROUTES);
    String expression = new FilterExpressions(current, route.schema()).generate();
    String query = "?filter=" + ReadCatalog.encoded(expression);
    if (current.chance(10) && !route.path().equals(SERVICES)) {
      String other = current.oneOf("passing", "tag=v1", "node-meta=rack:r1", "stale", "filter=x");
      current.trait(other);
      query += "&" + other;
    }
    String target = "/v1/" + route.path() + current.oneOf(route.names()) + query;
    current.request("GET /v1/" + route.path() + "?filter");
    current.input(target.replaceFirst("\\?filter=[^&]*", "") + " with " + expression);
    Http.Reply ours = peers.ours().http().get(target);
    if (route.path().equals(SERVICES)) {
      compareServices(peers.consul().http(), query, ours, current);
      return;
    }
    Http.Reply consul;
    try {
      consul = peers.consul().http().get(target);
    } catch (IOException e) {
      // Go's server closes the connection when a handler panics.
      current.compare("status", "none", String.valueOf(ours.status()));
      return;
    }
    if (consul.status() == 200 && ours.status() == 200) {
      current.compare("elements", selected(consul.json()), selected(ours.json()));
    } else {
      current.compare(new Case.Replies(consul, ours));
    }
  }

  /**
   * Consul 1.8.7 ignores the filter of the list of services. Later versions evaluate it on all
   * instances, as 1.8.7 does for those of one service, and merge the tags.
   */
  private static void compareServices(Http consul, String query, Http.Reply ours, Case current)
      throws IOException {
    Map<String, Set<String>> expected = new TreeMap<>();
    for (String name : ReadCatalog.SERVICES) {
      Http.Reply reply = consul.get("/v1/catalog/service/" + ReadCatalog.encoded(name) + query);
      if (reply.status() != 200 || ours.status() != 200) {
        current.compare(new Case.Replies(reply, ours));
        return;
      }
      for (Json instance : reply.json().elements()) {
        expected
            .computeIfAbsent(instance.get("ServiceName").text(), _ -> new TreeSet<>())
            .addAll(instance.get("ServiceTags").elements().stream().map(Json::text).toList());
      }
    }
    // The servers' own service has each one's port and version.
    expected.remove("consul");
    Map<String, String> found = new TreeMap<>();
    Json answer = ours.json();
    answer.names().forEach(name -> found.put(name, answer.get(name).text()));
    found.remove("consul");
    current.compare("elements", expected.toString(), found.toString());
  }

  private static String selected(Json answer) {
    Json elements = answer.names().contains("Services") ? answer.get("Services") : answer;
    Set<String> names = new TreeSet<>(elements.names());
    elements.elements().forEach(each -> names.add(identity(each)));
    return names.toString();
  }

  /** Returns what tells an element of an answer from the others. */
  static String identity(Json element) {
    if (element.names().isEmpty()) {
      return element.text();
    }
    if (element.names().contains("Checks")) {
      return element.get("Service").get("ID").text();
    }
    return String.join(
        "/",
        List.of("Node", "ID", "ServiceID", "CheckID").stream()
            .filter(element.names()::contains)
            .map(name -> element.get(name).text())
            .toList());
  }
}
