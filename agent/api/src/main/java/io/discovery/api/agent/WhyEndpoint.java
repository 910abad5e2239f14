package io.discovery.api.agent;

import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Request;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.model.ExplanationJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.access.IdentitySource;
import io.discovery.backend.access.LocalUsers;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.federation.source.Freshness;
import io.discovery.federation.source.Source;
import io.discovery.local.why.QueryExplainer;
import io.discovery.localstate.explanation.AgeText;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.RemoteAgentReports;
import io.discovery.localstate.explanation.RemoteAgentReports.Report;
import io.discovery.runtime.Stages;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/agent/why/SERVICE}: explains why a service or prepared query is answered or not, with
 * the data of this agent and of the agents on the service's nodes.
 */
public record WhyEndpoint(AgentParts agent, List<Feature.Running> features) implements Endpoints {
  private static final String PATH = "/v1/agent/why/";
  private static final String PASSING = "passing";
  private static final String IGNORE = "ignore";

  @Override
  public void addTo(Routes routes) {
    routes
        .at(PATH, Route.Scope.ANY_AGENT)
        .get("", Permission.DIAGNOSTICS, this::explain, "Why a service is or is not in DNS.");
  }

  /**
   * Accepts the parameters {@code node}, {@code tag} and {@code dc}; a complete DNS name can
   * replace all of them. With {@code relay} the agent of that node answers, which otherwise is
   * asked only about instances that fail.
   */
  private void explain(HttpExchange exchange) {
    // An explanation names similar services and the nodes of all instances.
    exchange.requireWholeRegistry();
    Query query = exchange.query();
    if (query.has("relay") && agent.remoteAgents().answers(exchange)) {
      return;
    }
    ExplanationRequest question = question(exchange);
    IdentitySource identities = exchange.access().identities();
    if (!question.query().isEmpty()) {
      explainQuery(exchange, question);
      return;
    }
    CompletableFuture<Explanation> remote =
        agent.explainer().explainRemote(question, agent.datacenters(), identities);
    if (remote != null) {
      exchange.after(remote, found -> exchange.json(ExplanationJson.of(found)));
      return;
    }
    answer(exchange, ownsFiles -> agent.explainer().explain(question, identities, ownsFiles));
  }

  /** An agent that explains a prepared query sends the query's rules for health. */
  private ExplanationRequest question(HttpExchange exchange) {
    Query query = exchange.query();
    String name = exchange.tail("Missing service name");
    if (exchange.request().isFromRemoteAgent() && query.has(PASSING)) {
      return new ExplanationRequest(name, "", query.text("node"), "")
          .selecting(QuerySelection.ofHealth(name, query.flag(PASSING), query.all(IGNORE)), "");
    }
    return agent
        .explainer()
        .question(name, query.text("node"))
        .with(query.text("tag"), query.text("dc"));
  }

  private void explainQuery(HttpExchange exchange, ExplanationRequest question) {
    if (!question.tag().isEmpty()) {
      throw HttpProblem.bad(
          "the name of a prepared query cannot be combined with a tag: omit the tag, because"
              + " the query sets its own tags");
    }
    IdentitySource identities = exchange.access().identities();
    QueryExplainer explainer =
        new QueryExplainer(agent.explainer(), agent.datacenters(), identities, question);
    if (!explainer.knowsDatacenter()) {
      answer(exchange, ownsFiles -> agent.explainer().explain(question, identities, ownsFiles));
      return;
    }
    exchange.after(
        explainer.resolve(),
        resolved ->
            answer(
                exchange,
                ownsFiles -> {
                  Permissions granted = exchange.grant().effective();
                  Predicate<PreparedQuery> readable =
                      each -> granted.allows(Permission.TO_MANAGE) || granted.allows(toRead(each));
                  PreparedQuery found = resolved.query();
                  // Whoever knows the ID of a query without a name may read it.
                  if (found != null
                      && found.isNamed()
                      && !exchange.grant().permitted().allows(Permission.TO_MANAGE)) {
                    exchange.require(toRead(found));
                  }
                  return explainer.explain(resolved, readable, ownsFiles);
                }));
  }

  private static Requirement toRead(PreparedQuery query) {
    return Requirement.read(Resource.QUERY, query.name());
  }

  /**
   * @param explain gets whether the client may read the definition files
   */
  private void answer(
      HttpExchange exchange, Function<Boolean, CompletableFuture<Explanation>> explain) {
    // Root gets a check's secrets only on request: a browser may connect through root's tunnel.
    exchange.authenticated(
        /* forWrite= */ true,
        () -> {
          Request request = exchange.request();
          CompletableFuture<Explanation> known =
              explain.apply(
                  exchange.query().has("secrets")
                      && request.connection() != null
                      && LocalUsers.isRootOrAgent(request.caller()));
          exchange.after(
              request.isFromRemoteAgent()
                  ? known
                  : known
                      .thenCompose(this::withRemoteReports)
                      .thenCompose(this::withOtherInstances),
              found -> answerWithNotes(exchange, found));
        });
  }

  private CompletionStage<Explanation> withOtherInstances(Explanation known) {
    CompletionStage<Explanation> all = CompletableFuture.completedFuture(known);
    for (Feature.Running each : features) {
      all = all.thenCompose(each::addInstances);
    }
    return all;
  }

  private void answerWithNotes(HttpExchange exchange, Explanation found) {
    String service = found.question().service();
    List<ExplanationStep> steps = new CopyOnWriteArrayList<>(found.steps());
    BiConsumer<String, String> note =
        (text, remedy) ->
            steps.add(
                new ExplanationStep(
                    ExplanationStep.Link.CLUSTER, ExplanationStep.Finding.NOTE, text, remedy));
    Freshness data = agent.backend().freshness();
    if (data.isOld()) {
      note.accept(
          "%s is %s old, because %s"
              .formatted(
                  data.source() == Source.DISK
                      ? "DNS answers from stored data, which"
                      : "this agent's data",
                  AgeText.text(TimeUnit.MILLISECONDS.toNanos(data.ageMillis())),
                  data.cause().text()),
          data.cause().remedy());
    }
    features.forEach(each -> each.explain(exchange, service, note));
    String clients = exchange.access().toleratedClients();
    if (!clients.isEmpty()) {
      note.accept(
          "access.mode is permissive; if it were enforcing, this agent would refuse " + clients,
          "grant the missing permissions (see this agent's log), then set"
              + " access.mode to enforcing");
    }
    exchange.after(
        Stages.all(features.stream().map(each -> each.explainFromServers(exchange, service, note))),
        _ ->
            exchange.json(
                ExplanationJson.of(new Explanation(found.question(), steps, found.chains()))));
  }

  /** Asks the agents of all nodes that the catalog alone cannot explain, in parallel. */
  private CompletableFuture<Explanation> withRemoteReports(Explanation known) {
    SortedSet<String> nodes = RemoteAgentReports.wanted(known);
    Map<String, Report> accounts = new ConcurrentSkipListMap<>();
    return Stages.all(
            nodes.stream()
                .map(node ->
                    agent
                        .remoteAgents()
                        .ask(node, target(known.question(), node))
                        .handle(WhyEndpoint::remoteReport)
                        .thenAccept(remoteReport -> accounts.put(node, remoteReport))))
        .thenApply(_ -> RemoteAgentReports.with(known, accounts));
  }

  private static String target(ExplanationRequest question, String node) {
    String target =
        PercentEncoding.target(
            PATH + "{}?node={}&tag={}", question.service(), node, question.tag());
    QuerySelection selection = question.selection();
    return selection == null
        ? target
        : target
            + "&"
            + PASSING
            + "="
            + selection.onlyPassing()
            + PercentEncoding.repeated(IGNORE, selection.ignoredChecks());
  }

  private static Report remoteReport(byte @Nullable [] answer, @Nullable Throwable failure) {
    try {
      return answer == null
          ? new Report.Unavailable(String.valueOf(failure == null ? "" : failure.getMessage()))
          : new Report.Explained(
              Json.read(answer, ExplanationJson.class).instances().stream()
                  .map(ExplanationJson.Instance::parsed)
                  .toList());
    } catch (IllegalArgumentException e) {
      return new Report.Unavailable("its agent runs another version: " + e.getMessage());
    }
  }
}
