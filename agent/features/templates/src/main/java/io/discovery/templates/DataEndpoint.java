package io.discovery.templates;

import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Topic;
import io.discovery.catalog.refusal.RefusalCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * {@code /v1/template/data}: all sources of a template that are in one datacenter, at one index.
 */
record DataEndpoint(AgentParts agent) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/template/", Route.Scope.CLUSTER)
        .get("data", Permission.SERVICE_READ, this::answer, "The data that a template renders.");
  }

  /**
   * The request for these sources.
   *
   * @param datacenter empty for the agent's own
   */
  static String target(Map<String, Source.Selector> sources, String datacenter) {
    return "/v1/template/data?request="
        + PercentEncoding.encode(Json.text(new Source.Request(sources)))
        + (datacenter.isEmpty() ? "" : "&dc=" + PercentEncoding.encode(datacenter));
  }

  private void answer(HttpExchange exchange) {
    Map<String, Source.Selector> sources = sources(exchange);
    require(exchange, sources, selection(exchange));
    TopicWait.then(
        exchange,
        agent.catalog(),
        () -> topics(sources, selection(exchange)),
        () -> {
          // A server that has lost its leader would confirm a state that may be old.
          if (!agent.catalog().published().knownLeader()) {
            throw HttpProblem.noLeader();
          }
          Selection now = selection(exchange);
          require(exchange, sources, now);
          String cluster = agent.servers().cluster();
          boolean hasPrevious =
              !cluster.isEmpty() && cluster.equals(exchange.query().text("changes"));
          exchange.json(
              now.answer(
                  sources, cluster, hasPrevious ? ReadOptions.of(exchange.query()).index() : 0));
        });
  }

  private Selection selection(HttpExchange exchange) {
    return new Selection(
        agent.state(),
        agent.datacenter(),
        Machine.otherDatacenters(agent),
        AddressTranslation.of(exchange, agent.datacenter()));
  }

  private static List<Topic> topics(Map<String, Source.Selector> sources, Selection in) {
    return sources.values().stream().flatMap(source -> in.topics(source).stream()).toList();
  }

  private static void require(
      HttpExchange exchange, Map<String, Source.Selector> sources, Selection in) {
    sources.values().forEach(source -> in.requirements(source).forEach(exchange::require));
  }

  private static Map<String, Source.Selector> sources(HttpExchange exchange) {
    byte[] request = exchange.query().text("request").getBytes(StandardCharsets.UTF_8);
    try {
      Map<String, Source.Selector> sources = Json.read(request, Source.Request.class).sources();
      if (!sources.isEmpty()
          && sources.size() <= TemplateKeys.MAX_SOURCES
          && sources.values().stream().allMatch(each -> each.kind() != null)) {
        return sources;
      }
    } catch (IllegalArgumentException e) {
      // refused below
    }
    // Agents send only valid sources, so these come from a newer version.
    throw new HttpProblem(
        400,
        RefusalCode.UNSUPPORTED,
        "Invalid request: this endpoint is internal; use the command \"discovery template"
            + " render\"");
  }
}
