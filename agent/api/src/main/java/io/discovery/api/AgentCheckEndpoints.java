package io.discovery.api;

import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Service;
import io.discovery.document.DocumentException;
import io.discovery.document.Fields;
import io.discovery.document.JsonDocument;
import io.discovery.document.Problems;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.parser.DefinitionParser;
import io.discovery.localstate.parser.ParseResult;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent}: the checks of this agent, and status reports for TTL checks. */
final class AgentCheckEndpoints {
  private static final String MISSING = "Missing check ID";
  private static final String HISTORY = "/history";

  private final LocalAgent local;
  private final AgentInfo info;
  private final boolean scriptChecks;
  private final RemoteAgentRequests remoteAgents;

  AgentCheckEndpoints(
      LocalAgent local, AgentInfo info, boolean scriptChecks, RemoteAgentRequests remoteAgents) {
    this.remoteAgents = remoteAgents;
    this.local = local;
    this.info = info;
    this.scriptChecks = scriptChecks;
  }

  void list(HttpExchange exchange) throws IOException {
    JsonText out = exchange.json().object();
    LocalView view = local.view();
    for (Check check : view.checks().values()) {
      Service service = view.services().get(check.serviceId());
      if (!exchange.showsLocal(service == null ? check.serviceName() : service.name())) {
        continue;
      }
      exchange
          .listFilter()
          .write(
              out,
              check.id(),
              one -> CatalogShapes.localCheck(one, info.identity().nodeName(), check));
    }
    exchange.answer(ResponseContent.json(out.end()));
  }

  /**
   * {@code /v1/agent/check/ID/history}: the latest results of a check, the newest first; with
   * {@code node}, of a check of another agent.
   */
  void history(HttpExchange exchange) throws IOException {
    String tail = exchange.tail(MISSING);
    if (!tail.endsWith(HISTORY)) {
      throw HttpProblem.notFound(
          "no endpoint for a single check: request /v1/agent/check/ID" + HISTORY);
    }
    exchange.requireWholeRegistry();
    if (remoteAgents.isForRemoteNode(exchange)) {
      remoteAgents.answer(exchange);
      return;
    }
    String id = tail.substring(0, tail.length() - HISTORY.length());
    if (!local.view().checks().containsKey(id)) {
      throw HttpProblem.notFound(
          "Unknown check \"" + id + "\": /v1/agent/checks lists the checks of this agent");
    }
    JsonText out = exchange.json().list();
    for (LocalAgent.Finding each : local.history(id)) {
      out.object()
          .text("Time", Instant.ofEpochMilli(each.at()).toString())
          .text("Status", each.status().wireName())
          .text("Output", each.output())
          .flag("Flapping", each.flapping())
          .end();
    }
    exchange.answer(ResponseContent.json(out.endList()));
  }

  void register(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          ParseResult<CheckDefinition> parsed =
              DefinitionParser.check(BodyProblems.SOURCE, body, scriptChecks);
          switch (parsed) {
            case ParseResult.Accepted<CheckDefinition> accepted -> {
              new LocalWrites(exchange, local.view()).register(accepted.value());
              exchange.after(
                  local.register(accepted.value()), done -> exchange.answer(ResponseContent.EMPTY));
            }
            case ParseResult.Refused<CheckDefinition> refused ->
                throw ConsulErrorTexts.refusal(refused.problems(), ConsulErrorTexts::ofCheck);
          }
        });
  }

  void deregister(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    new LocalWrites(exchange, local.view()).check(id);
    exchange.after(
        local.deregisterCheck(id).exceptionallyCompose(AgentServiceEndpoints::ignoreUnknown),
        done -> exchange.answer(ResponseContent.EMPTY));
  }

  void pass(HttpExchange exchange) {
    report(exchange, CheckStatus.PASSING);
  }

  void warn(HttpExchange exchange) {
    report(exchange, CheckStatus.WARNING);
  }

  void fail(HttpExchange exchange) {
    report(exchange, CheckStatus.CRITICAL);
  }

  private void report(HttpExchange exchange, CheckStatus status) {
    report(exchange, exchange.tail(MISSING), status, exchange.query().text("note"));
  }

  private void report(HttpExchange exchange, String id, CheckStatus status, String output) {
    new LocalWrites(exchange, local.view()).check(id);
    Check before = local.view().checks().get(id);
    // Reports of the same status arrive all the time.
    exchange.setAudited(before != null && before.status() != status);
    exchange.after(
        local.report(id, status, output).exceptionallyCompose(AgentCheckEndpoints::asConsul),
        done -> exchange.answer(ResponseContent.EMPTY));
  }

  /**
   * Consul answers such a report with 500, although the client has to act. By this status and the
   * text, Spring Cloud Consul, Micronaut and others detect that the agent has lost their service,
   * and register it again.
   */
  private static CompletionStage<Void> asConsul(Throwable failure) {
    return CompletableFuture.failedStage(
        failure instanceof LocalAgent.Refusal refusal
            ? HttpProblem.asConsul(String.valueOf(refusal.getMessage()))
            : failure);
  }

  /** Reports the status and output that the body contains. */
  void update(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    exchange.body(
        HttpLimits.BODY,
        body -> {
          try {
            Problems problems = new Problems(BodyProblems.SOURCE);
            Fields fields = Fields.of(JsonDocument.readObject(BodyProblems.SOURCE, body), problems);
            String output = fields.text("Output", "");
            @Nullable CheckStatus status =
                CheckStatus.ofWireName(fields.text("Status", "")).orElse(null);
            if (status == null) {
              fields.refuse("Status", "Invalid check status", "write passing, warning or critical");
            }
            fields.finishLeniently();
            if (status == null || !problems.none()) {
              throw BodyProblems.of(problems.all());
            }
            report(exchange, id, status, output);
          } catch (DocumentException e) {
            throw ConsulErrorTexts.refusal(List.of(e.problem()), _ -> ConsulErrorTexts.UNDECODED);
          }
        });
  }
}
