package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.Check;
import io.discovery.catalog.Service;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent}: the services of this agent and their health. */
final class AgentServiceEndpoints {
  private static final String REASON = "X-Consul-Reason";

  /**
   * Health of a service, from the best to the worst, with the status codes that load balancers
   * expect.
   */
  private enum HealthLevel {
    PASSING("passing", 200),
    WARNING("warning", 429),
    CRITICAL("critical", 503),
    /** An operator has put the service into maintenance or drained it: no reason for an alert. */
    MAINTENANCE("maintenance", 503);

    private final String word;
    private final int code;

    HealthLevel(String word, int code) {
      this.word = word;
      this.code = code;
    }

    static HealthLevel of(List<Check> checks) {
      return checks.stream().map(HealthLevel::of).reduce(PASSING, HealthLevel::worst);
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

    private HealthLevel worst(HealthLevel other) {
      return compareTo(other) < 0 ? other : this;
    }
  }

  private final LocalAgent local;
  private final AgentInfo info;
  private final boolean scriptChecks;

  AgentServiceEndpoints(LocalAgent local, AgentInfo info, boolean scriptChecks) {
    this.local = local;
    this.info = info;
    this.scriptChecks = scriptChecks;
  }

  void list(HttpExchange exchange) throws IOException {
    JsonText out = exchange.json().object();
    for (Service service : local.view().services().values()) {
      if (!exchange.showsLocal(service.name())) {
        continue;
      }
      exchange
          .listFilter()
          .write(out, service.id(), one -> CatalogShapes.openLocalService(one, service).end());
    }
    exchange.answer(ResponseContent.json(out.end()));
  }

  /**
   * Registers a service; {@code replace-existing-checks} removes checks that the body does not
   * contain.
   */
  void register(HttpExchange exchange) {
    boolean replace = exchange.query().flag("replace-existing-checks");
    exchange.body(
        HttpLimits.BODY,
        body -> {
          ParseResult<ServiceDefinition> parsed =
              DefinitionParser.service(BodyProblems.SOURCE, body, scriptChecks);
          switch (parsed) {
            case ParseResult.Accepted<ServiceDefinition> accepted -> {
              new LocalWrites(exchange, local.view()).register(accepted.value());
              exchange.after(
                  local.register(accepted.value(), replace),
                  done -> exchange.answer(ResponseContent.EMPTY));
            }
            case ParseResult.Refused<ServiceDefinition> refused ->
                throw ConsulErrorTexts.refusal(refused.problems(), ConsulErrorTexts::ofService);
          }
        });
  }

  void deregister(HttpExchange exchange) {
    String id = exchange.tail("ServiceID missing");
    LocalWrites writes = new LocalWrites(exchange, local.view());
    if (writes.isGone(id, info.identity().nodeName())) {
      exchange.answer(ResponseContent.EMPTY);
      return;
    }
    writes.service(id);
    exchange.after(
        local.deregisterService(id).exceptionallyCompose(AgentServiceEndpoints::ignoreUnknown),
        done -> exchange.answer(ResponseContent.EMPTY));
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
  void healthById(HttpExchange exchange) throws IOException {
    String id = exchange.tail("Missing serviceID");
    LocalView view = local.view();
    @Nullable Service service = view.services().get(id);
    if (service != null) {
      exchange.require(Requirement.read(Resource.SERVICE, service.name()));
      List<Check> checks = checksOf(view, service);
      HealthLevel level = HealthLevel.of(checks);
      JsonText out = exchange.json();
      health(out, service, checks, level);
      answer(exchange, level.code, level.word, out);
      return;
    }
    JsonText out = exchange.json().object().text("AggregatedStatus", "critical");
    out.name("Service").none().name("Checks").none().end();
    answer(exchange, 404, "ServiceId " + id + " not found", out);
  }

  /** Health of all services with that name; the status code is that of the worst. */
  void healthByName(HttpExchange exchange) throws IOException {
    String name = exchange.tail("Missing service Name");
    exchange.require(Requirement.read(Resource.SERVICE, name));
    LocalView view = local.view();
    JsonText out = exchange.json().list();
    @Nullable HealthLevel worst = null;
    for (Service service : view.services().values()) {
      if (service.name().equals(name)) {
        List<Check> checks = checksOf(view, service);
        HealthLevel level = HealthLevel.of(checks);
        health(out, service, checks, level);
        worst = worst == null ? level : worst.worst(level);
      }
    }
    out.endList();
    if (worst == null) {
      answer(exchange, 404, "ServiceName " + name + " Not Found", out);
    } else {
      answer(exchange, worst.code, worst.word, out);
    }
  }

  private void health(JsonText out, Service service, List<Check> checks, HealthLevel level)
      throws IOException {
    out.object().text("AggregatedStatus", level.word);
    CatalogShapes.openLocalService(out.name("Service"), service).end();
    out.name("Checks").list();
    for (Check check : checks) {
      CatalogShapes.localCheck(out, info.identity().nodeName(), check);
    }
    out.endList().end();
  }

  private static List<Check> checksOf(LocalView view, Service service) {
    List<Check> checks = new ArrayList<>();
    for (Check check : view.checks().values()) {
      if (check.serviceId().isEmpty() || check.serviceId().equals(service.id())) {
        checks.add(check);
      }
    }
    return DrainCheck.addedToLocal(service, checks);
  }

  private static void answer(HttpExchange exchange, int status, String reason, JsonText out)
      throws IOException {
    exchange.response().putHeader(REASON, printable(reason));
    @Nullable String accept = exchange.request().getHeader("Accept");
    boolean text =
        exchange.query().text("format").equals("text")
            || (accept != null && accept.startsWith("text/plain"));
    exchange.answer(
        text
            ? ResponseContent.plain(status, reason)
            : new ResponseContent(status, ResponseContent.Kind.JSON, out.finish()));
  }

  /** Replaces line breaks and non-ASCII characters, which a header must not contain. */
  private static String printable(String reason) {
    StringBuilder text = new StringBuilder(reason.length());
    for (int i = 0; i < reason.length(); i++) {
      char c = reason.charAt(i);
      text.append(c < ' ' || c > '~' ? '?' : c);
    }
    return text.toString();
  }
}
