package io.discovery.api.agent;

import io.discovery.api.http.BodyProblems;
import io.discovery.api.http.ConsulErrorTexts;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.CheckResultJson;
import io.discovery.api.model.CatalogJson.CheckJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Fields;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.os.Failures;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/agent}: the checks of this agent, and status reports for TTL checks. */
public record AgentCheckEndpoints(AgentParts agent) implements Endpoints {
  private static final String MISSING = "Missing check ID";
  private static final String HISTORY = "/history";

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.AGENT_OBJECTS)
        .get("checks", Permission.NODE_READ, this::list, "Checks of this agent.")
        .filtered(CheckJson.class);
    routes
        .at("/v1/agent/check/", Route.Scope.ANY_AGENT)
        .get("", Permission.NODE_READ, this::history, "Latest results of a check.")
        .in(Route.Scope.AGENT_OBJECTS)
        .put(
            "register",
            Permission.CATALOG_WRITE,
            this::register,
            "Registers a check on this agent.")
        .put(
            "deregister/",
            Permission.CATALOG_WRITE,
            this::deregister,
            "Deregisters a check from this agent.")
        .put(
            "pass/",
            Permission.CATALOG_WRITE,
            report(CheckStatus.PASSING),
            "Sets a TTL check to passing.")
        .put(
            "warn/",
            Permission.CATALOG_WRITE,
            report(CheckStatus.WARNING),
            "Sets a TTL check to warning.")
        .put(
            "fail/",
            Permission.CATALOG_WRITE,
            report(CheckStatus.CRITICAL),
            "Sets a TTL check to critical.")
        .put(
            "update/",
            Permission.CATALOG_WRITE,
            this::update,
            "Sets a TTL check's status and output.");
  }

  private void list(HttpExchange exchange) {
    Map<String, CheckJson> found = new LinkedHashMap<>();
    LocalView view = agent.local().view();
    for (Check check : view.checks().values()) {
      Service service = view.services().get(check.serviceId());
      CheckJson json = CheckJson.ofLocal(agent.node(), check, view);
      if (exchange.showsLocal(service == null ? check.serviceName() : service.name())
          && exchange.listFilter().test(json)) {
        found.put(check.id(), json);
      }
    }
    exchange.json(found);
  }

  /**
   * {@code /v1/agent/check/ID/history}: the latest results of a check, the newest first; with
   * {@code node}, of a check of another agent.
   */
  private void history(HttpExchange exchange) {
    String tail = exchange.tail(MISSING);
    if (!tail.endsWith(HISTORY)) {
      throw HttpProblem.notFound(
          "no endpoint returns a single check: use /v1/agent/checks, or /v1/agent/check/ID"
              + HISTORY
              + " for the check's latest results");
    }
    exchange.requireWholeRegistry();
    if (agent.remoteAgents().answers(exchange)) {
      return;
    }
    String id = tail.substring(0, tail.length() - HISTORY.length());
    if (!agent.local().view().checks().containsKey(id)) {
      throw HttpProblem.notFound(
          "Unknown check \"" + id + "\": /v1/agent/checks lists the checks of this agent");
    }
    var results =
        exchange.query().flag("changes")
            ? agent.local().historyWithChanges(id)
            : agent.local().history(id);
    exchange.json(
        results.stream()
            .map(each ->
                new CheckResultJson(
                    Instant.ofEpochMilli(each.at()).toString(),
                    each.status().wireName(),
                    each.output(),
                    each.flapping())));
  }

  private void register(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          CheckDefinition check =
              LocalWrites.accepted(
                  DefinitionParser.check(
                      BodyProblems.SOURCE, body, agent.settings().scriptChecks()),
                  ConsulErrorTexts::ofCheck);
          new LocalWrites(exchange, agent.local().view()).register(check);
          exchange.answerAfter(agent.local().register(check));
        });
  }

  private void deregister(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    LocalWrites writes = new LocalWrites(exchange, agent.local().view());
    Intervention.Key key = Intervention.Key.ofCheck(id);
    CompletionStage<Void> done;
    if (key != null && key.kind() == Intervention.Kind.MAINTENANCE) {
      // In Consul, maintenance is nothing but this check.
      writes.service(key.serviceId());
      done = agent.local().endIntervention(key);
    } else {
      writes.check(id);
      done = agent.local().deregisterCheck(id);
    }
    exchange.answerAfter(done.exceptionallyCompose(AgentServiceEndpoints::ignoreUnknown));
  }

  private Route.Handler report(CheckStatus status) {
    return it -> report(it, it.tail(MISSING), status, it.query().text("note"));
  }

  private void report(HttpExchange exchange, String id, CheckStatus status, String output) {
    new LocalWrites(exchange, agent.local().view()).check(id);
    Check before = agent.local().view().checks().get(id);
    // Reports of the same status arrive all the time.
    exchange.setAudited(before != null && before.status() != status);
    exchange.answerAfter(
        agent
            .local()
            .report(id, status, output)
            .exceptionallyCompose(AgentCheckEndpoints::asConsul));
  }

  /**
   * Consul answers such a report with 500, although the client has to act. By this status and the
   * text, Spring Cloud Consul, Micronaut and others detect that the agent has lost their service,
   * and register it again.
   */
  private static CompletionStage<Void> asConsul(Throwable failure) {
    return CompletableFuture.failedStage(
        Failures.cause(failure) instanceof LocalAgent.Refusal refusal
            ? HttpProblem.asConsul(String.valueOf(refusal.getMessage()))
            : failure);
  }

  /** Reports the status and output that the body contains. */
  private void update(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    exchange.body(
        HttpLimits.BODY,
        body -> {
          Update given = BodyProblems.read(body, Update::read);
          report(exchange, id, given.status(), given.output());
        });
  }

  private record Update(CheckStatus status, String output) {
    static Update read(Fields fields) {
      String output = fields.text("Output", "");
      Optional<CheckStatus> status = CheckStatus.ofWireName(fields.text("Status", ""));
      if (status.isEmpty()) {
        fields.refuse(
            "Status", "Invalid check status", "write \"passing\", \"warning\" or \"critical\"");
      }
      return new Update(status.orElse(CheckStatus.CRITICAL), output);
    }
  }
}
