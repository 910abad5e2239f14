package io.discovery.templates;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Topic;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

  /** The requests for the sources of a template, one for each datacenter. */
  static List<String> targets(Template of) {
    Map<String, Map<String, Source>> byDatacenter = new TreeMap<>();
    of.sources()
        .forEach(
            (name, source) ->
                byDatacenter
                    .computeIfAbsent(source.datacenter(), _ -> new TreeMap<>())
                    .put(name, source));
    return byDatacenter.entrySet().stream()
        .map(
            each ->
                "/v1/template/data?request="
                    + PercentEncoding.encode(Json.text(new Source.Request(each.getValue())))
                    + (each.getKey().isEmpty()
                        ? ""
                        : "&dc=" + PercentEncoding.encode(each.getKey())))
        .toList();
  }

  private void answer(HttpExchange exchange) {
    Map<String, Source> sources = sources(exchange);
    require(exchange, sources, selection());
    TopicWait.then(
        exchange,
        agent.catalog(),
        () -> topics(sources, selection()),
        () -> {
          // A server that has lost its leader would confirm a state that may be old.
          if (!agent.catalog().published().knownLeader()) {
            throw HttpProblem.noLeader();
          }
          Selection now = selection();
          require(exchange, sources, now);
          Map<String, Source.Found> found = new TreeMap<>();
          sources.forEach((name, source) -> found.put(name, now.find(source)));
          long index =
              topics(sources, now).stream().mapToLong(now.state()::indexOf).max().orElse(1);
          exchange.json(new Source.Answer(index, found));
        });
  }

  private Selection selection() {
    return new Selection(agent.state(), agent.datacenter());
  }

  private static List<Topic> topics(Map<String, Source> sources, Selection in) {
    return sources.values().stream().flatMap(source -> in.topics(source).stream()).toList();
  }

  private static void require(HttpExchange exchange, Map<String, Source> sources, Selection in) {
    sources.values().forEach(source -> in.requirements(source).forEach(exchange::require));
  }

  private static Map<String, Source> sources(HttpExchange exchange) {
    byte[] request = exchange.query().text("request").getBytes(StandardCharsets.UTF_8);
    try {
      Map<String, Source> sources = Json.read(request, Source.Request.class).sources();
      if (!sources.isEmpty()
          && sources.size() <= TemplateKeys.MAX_SOURCES
          && sources.values().stream().allMatch(each -> each.kind() != null)) {
        return sources;
      }
    } catch (IllegalArgumentException e) {
      // refused below
    }
    throw HttpProblem.bad("Invalid request: use discovery template render");
  }
}
