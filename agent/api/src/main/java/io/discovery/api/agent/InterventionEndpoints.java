package io.discovery.api.agent;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.InterventionJson;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Durations;
import io.discovery.document.text.Phrases;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.intervention.Intervention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/agent}: decisions of operators about this node and its services. The parameters {@code
 * enable} and {@code reason} are Consul's; {@code author} and {@code for} are additions.
 */
public record InterventionEndpoints(LocalAgent local) implements Endpoints {
  /** Weights are 16-bit numbers in SRV records, RFC 2782. */
  private static final int MAX_WEIGHT = 65_535;

  /** Longest reason or author, characters: every answer about the service contains them. */
  private static final int MAX_TEXT = 1024;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT_OBJECTS)
        .get(
            "interventions",
            Permission.NODE_READ,
            this::list,
            "This agent's maintenance modes and drains.")
        .in(Route.Scope.ANY_AGENT)
        .put(
            "maintenance",
            Permission.NODE_WRITE,
            this::ofNode,
            "Begins or ends this node's maintenance.")
        .put(
            "service/maintenance/",
            Permission.SERVICE_WRITE,
            this::ofService,
            "Begins or ends a local instance's maintenance.")
        .put(
            "service/weight/",
            Permission.SERVICE_WRITE,
            this::weight,
            "Overrides a local instance's DNS weight.");
  }

  private void ofNode(HttpExchange exchange) {
    change(exchange, new Intervention.Key(Intervention.Kind.MAINTENANCE, ""));
  }

  private void ofService(HttpExchange exchange) {
    String id = exchange.tail("Missing service ID");
    change(exchange, new Intervention.Key(Intervention.Kind.MAINTENANCE, id));
  }

  private void weight(HttpExchange exchange) {
    String id = exchange.tail("Missing service ID");
    change(exchange, new Intervention.Key(Intervention.Kind.WEIGHT, id));
  }

  private void change(HttpExchange exchange, Intervention.Key key) {
    new LocalWrites(exchange, local.view()).service(key.serviceId());
    Intervention wanted = requested(key, exchange.query());
    exchange.answerAfter(wanted == null ? local.endIntervention(key) : local.intervene(wanted));
  }

  /** The intervention that a request begins; null if it ends one. */
  public static @Nullable Intervention requested(Intervention.Key key, Query query) {
    if (query.text("enable").isEmpty()) {
      throw HttpProblem.bad("Missing value for enable: write ?enable=true or ?enable=false");
    }
    if (!query.flag("enable")) {
      return null;
    }
    long now = System.currentTimeMillis();
    long until = time(query).map(time -> now + time.toMillis()).orElse(Intervention.NO_EXPIRY);
    return new Intervention(
        key,
        key.kind() == Intervention.Kind.WEIGHT ? weight(query) : 0,
        query.line("reason", MAX_TEXT),
        query.line("author", MAX_TEXT),
        now,
        until);
  }

  private static Optional<Duration> time(Query query) {
    String given = query.text("for");
    if (given.isEmpty()) {
      return Optional.empty();
    }
    Optional<Duration> time = Durations.parse(given).filter(Duration::isPositive);
    if (time.isEmpty()) {
      throw HttpProblem.bad(
          "Invalid ?for= value: \""
              + given
              + "\" is not a positive duration; write 30m, 2h or 1h30m, or omit it");
    }
    return time;
  }

  private static int weight(Query query) {
    Long weight = query.unsigned("weight");
    if (weight == null || weight < 0 || weight > MAX_WEIGHT) {
      throw HttpProblem.bad(
          "Missing or invalid weight: set the parameter \"weight\" to a number from 0 to "
              + MAX_WEIGHT
              + "; 0 removes the instance from DNS");
    }
    return weight.intValue();
  }

  private void list(HttpExchange exchange) {
    List<InterventionJson> found = new ArrayList<>();
    for (Intervention each : local.view().interventions()) {
      Service service = local.view().services().get(each.key().serviceId());
      if (exchange.showsLocal(service == null ? "" : service.name())) {
        found.add(
            new InterventionJson(
                each.key().kind().name().toLowerCase(Locale.ROOT),
                each.key().serviceId(),
                each.weight(),
                each.reason(),
                each.author(),
                Phrases.time(each.since()),
                each.until() == Intervention.NO_EXPIRY ? "" : Phrases.time(each.until())));
      }
    }
    exchange.json(found);
  }
}
