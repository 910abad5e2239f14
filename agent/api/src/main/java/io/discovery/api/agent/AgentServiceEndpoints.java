package io.discovery.api.agent;

import io.discovery.acl.Requirement;
import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.ConsulErrorTexts;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HashBlockingQuery;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.model.CatalogJson.CheckJson;
import io.discovery.api.model.CatalogJson.LocalServiceJson;
import io.discovery.api.model.DrainCheck;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Sha256;
import io.discovery.local.LocalAgent;
import io.discovery.local.LocalViews;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.localstate.parser.DefinitionParser;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent}: the services of this agent and their health. */
public record AgentServiceEndpoints(AgentParts agent) implements Endpoints {
  private static final String REASON = "X-Consul-Reason";

  /**
   * Health of a service, from the best to the worst, with the status codes that load balancers
   * expect.
   */
  private enum HealthLevel {
    PASSING(200),
    WARNING(429),
    CRITICAL(503),
    /** An operator has put the service into maintenance or drained it: no reason for an alert. */
    MAINTENANCE(503);

    private final int code;

    HealthLevel(int code) {
      this.code = code;
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    private static HealthLevel of(Check check) {
      Intervention.@Nullable Key intervention = Intervention.Key.ofCheck(check.id());
      if (intervention != null && intervention.kind() == Intervention.Kind.MAINTENANCE) {
        return MAINTENANCE;
      }
      return switch (check.status()) {
        case PASSING -> PASSING;
        case WARNING -> WARNING;
        case CRITICAL -> CRITICAL;
      };
    }
  }

  private record Health(
      HealthLevel aggregatedStatus,
      @Nullable LocalServiceJson service,
      @Nullable List<CheckJson> checks) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT_OBJECTS)
        .get("services", Permission.SERVICE_READ, this::list, "Services of this agent.")
        .filtered(LocalServiceJson.class)
        .get("service/", Permission.SERVICE_READ, this::one, "One service of this agent.")
        .get(
            "health/service/id/",
            Permission.SERVICE_READ,
            this::healthById,
            "Health of one local instance.")
        .get(
            "health/service/name/",
            Permission.SERVICE_READ,
            this::healthByName,
            "Health of a service's local instances.")
        .put(
            "service/register",
            Permission.SERVICE_WRITE,
            this::register,
            "Registers a service on this agent.")
        .put(
            "service/deregister/",
            Permission.SERVICE_WRITE,
            this::deregister,
            "Deregisters a service from this agent.");
  }

  private void list(HttpExchange exchange) {
    Map<String, LocalServiceJson> found = new LinkedHashMap<>();
    for (Service service : agent.local().view().services().values()) {
      LocalServiceJson json = LocalServiceJson.of(service, "");
      if (exchange.showsLocal(service.name()) && exchange.listFilter().test(json)) {
        found.put(service.id(), json);
      }
    }
    exchange.json(found);
  }

  /** A blocking query waits until the service's hash differs from the client's. */
  private void one(HttpExchange exchange) {
    String id = exchange.tail("Missing service ID");
    String seen = exchange.query().text("hash");
    if (seen.isEmpty()) {
      one(exchange, id);
      return;
    }
    LocalViews views = agent.local().views();
    BooleanSupplier hasChanged =
        () -> {
          Service service = agent.local().view().services().get(id);
          return service == null || !hash(service).equals(seen);
        };
    new HashBlockingQuery(
            exchange, views::await, views::forget, hasChanged, () -> one(exchange, id))
        .begin();
  }

  private void one(HttpExchange exchange, String id) {
    Service service = agent.local().view().services().get(id);
    if (service == null) {
      throw HttpProblem.notFound("unknown service ID: " + id);
    }
    exchange.require(Requirement.read(Resource.SERVICE, service.name()));
    String hash = hash(service);
    exchange.response().putHeader("X-Consul-Contenthash", hash);
    exchange.json(LocalServiceJson.of(service, hash));
  }

  /** Consul's hash has 64 bits, too. */
  private static String hash(Service service) {
    byte[] json = Json.write(LocalServiceJson.of(service, ""));
    return HexFormat.of().formatHex(Sha256.of(json), 0, Long.BYTES);
  }

  /**
   * Registers a service; {@code replace-existing-checks} removes checks that the body does not
   * contain.
   */
  private void register(HttpExchange exchange) {
    boolean replace = exchange.query().flag("replace-existing-checks");
    exchange.body(
        HttpLimits.BODY,
        body -> {
          ServiceDefinition service =
              LocalWrites.accepted(
                  DefinitionParser.service(
                      BodyProblems.SOURCE, body, agent.settings().scriptChecks()),
                  ConsulErrorTexts::ofService);
          new LocalWrites(exchange, agent.local().view()).register(service);
          exchange.answerAfter(agent.local().register(service, replace));
        });
  }

  private void deregister(HttpExchange exchange) {
    String id = exchange.tail("ServiceID missing");
    LocalWrites writes = new LocalWrites(exchange, agent.local().view());
    if (writes.isGone(id, agent.node())) {
      exchange.answer(ResponseContent.EMPTY);
      return;
    }
    writes.service(id);
    exchange.answerAfter(
        agent
            .local()
            .deregisterService(id)
            .exceptionallyCompose(AgentServiceEndpoints::ignoreUnknown));
  }

  /**
   * Turns the deregistration of an unknown service or check into a success: shutdown hooks and
   * {@code ExecStopPost=} deregister a service that may already have deregistered itself.
   */
  static CompletionStage<Void> ignoreUnknown(Throwable failure) {
    return failure instanceof LocalAgent.Refusal refusal && refusal.unknown()
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(failure);
  }

  /** Health of the service with that id, also as status code. */
  private void healthById(HttpExchange exchange) {
    String id = exchange.tail("Missing serviceID");
    LocalView view = agent.local().view();
    @Nullable Service service = view.services().get(id);
    if (service != null) {
      exchange.require(Requirement.read(Resource.SERVICE, service.name()));
      Health health = health(view, service);
      answer(exchange, health.aggregatedStatus().code, health.aggregatedStatus().word(), health);
    } else {
      answer(
          exchange,
          404,
          "ServiceId " + id + " not found",
          new Health(HealthLevel.CRITICAL, null, null));
    }
  }

  /** Health of all services with that name; the status code is that of the worst. */
  private void healthByName(HttpExchange exchange) {
    String name = exchange.tail("Missing service Name");
    exchange.require(Requirement.read(Resource.SERVICE, name));
    LocalView view = agent.local().view();
    List<Health> all =
        view.services().values().stream()
            .filter(each -> each.name().equals(name))
            .map(each -> health(view, each))
            .toList();
    if (all.isEmpty()) {
      answer(exchange, 404, "ServiceName " + name + " Not Found", all);
    } else {
      HealthLevel worst = Collections.max(all.stream().map(Health::aggregatedStatus).toList());
      answer(exchange, worst.code, worst.word(), all);
    }
  }

  private Health health(LocalView view, Service service) {
    List<Check> checks = checksOf(view, service);
    return new Health(
        checks.stream()
            .map(HealthLevel::of)
            .max(Comparator.naturalOrder())
            .orElse(HealthLevel.PASSING),
        LocalServiceJson.of(service, ""),
        checks.stream().map(each -> CheckJson.ofLocal(agent.node(), each, view)).toList());
  }

  private static List<Check> checksOf(LocalView view, Service service) {
    List<Check> checks =
        view.checks().values().stream()
            .filter(each -> each.serviceId().isEmpty() || each.serviceId().equals(service.id()))
            .toList();
    return DrainCheck.addedToLocal(service, checks);
  }

  private static void answer(HttpExchange exchange, int status, String reason, Object json) {
    exchange.response().putHeader(REASON, printable(reason));
    @Nullable String accept = exchange.request().getHeader("Accept");
    if (exchange.query().text("format").equals("text")
        || (accept != null && accept.startsWith("text/plain"))) {
      exchange.answer(ResponseContent.plain(status, reason));
    } else {
      exchange.json(status, json);
    }
  }

  /** Replaces line breaks and non-ASCII characters, which a header must not contain. */
  private static String printable(String reason) {
    return reason.replaceAll("[^ -~]", "?");
  }
}
