package io.discovery.api.agent;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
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
import io.discovery.backend.access.LocalUsers;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.RemoteAgentReports;
import io.discovery.localstate.explanation.RemoteAgentReports.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/agent/why/SERVICE}: explains why a service is answered or not, with the data of this
 * agent and of the agents on the service's nodes.
 */
public record WhyEndpoint(AgentParts agent, List<Feature.Running> features) implements Endpoints {
  private static final String PATH = "/v1/agent/why/";

  @Override
  public void addTo(Routes routes) {
    routes
        .at(PATH, Route.Scope.ANY_AGENT)
        .get("", Permission.DIAGNOSTICS, this::explain, "Explains a service's answers.");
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
    ExplanationRequest question =
        agent
            .explainer()
            .question(exchange.tail("Missing service name"), query.text("node"))
            .with(query.text("tag"), query.text("dc"));
    CompletableFuture<Explanation> remote =
        agent.explainer().explainRemote(question, agent.datacenters());
    if (remote != null) {
      exchange.after(remote, found -> exchange.json(ExplanationJson.of(found)));
      return;
    }
    // Reads are answered without knowing the local user, but here root gets more than others.
    exchange.authenticated(/* forWrite= */ true, () -> explainHere(exchange, question));
  }

  private void explainHere(HttpExchange exchange, ExplanationRequest question) {
    Request request = exchange.request();
    boolean ownsFiles = request.connection() != null && LocalUsers.isRootOrAgent(request.caller());
    CompletableFuture<Explanation> known = agent.explainer().explain(question, ownsFiles);
    exchange.after(
        exchange.request().isFromRemoteAgent() ? known : known.thenCompose(this::withRemoteReports),
        found -> exchange.json(ExplanationJson.of(withNotes(exchange, found))));
  }

  private Explanation withNotes(HttpExchange exchange, Explanation found) {
    List<ExplanationStep> steps = new ArrayList<>(found.steps());
    BiConsumer<String, String> note =
        (text, remedy) ->
            steps.add(
                new ExplanationStep(
                    ExplanationStep.Link.CLUSTER, ExplanationStep.Finding.NOTE, text, remedy));
    features.forEach(each -> each.explain(exchange, found.question().service(), note));
    String clients = exchange.access().toleratedClients();
    if (!clients.isEmpty()) {
      note.accept(
          "access.mode is permissive; an enforcing agent would refuse " + clients,
          "grant what they need, as this agent's log says, then set access.mode to enforcing");
    }
    return new Explanation(found.question(), steps, found.chains());
  }

  /** Asks the agents of all nodes that the catalog alone cannot explain, in parallel. */
  private CompletableFuture<Explanation> withRemoteReports(Explanation known) {
    SortedSet<String> nodes = RemoteAgentReports.wanted(known);
    Map<String, Report> accounts = new ConcurrentSkipListMap<>();
    return CompletableFuture.allOf(
            nodes.stream()
                .map(
                    node ->
                        agent
                            .remoteAgents()
                            .ask(node, target(known.question(), node))
                            .handle(WhyEndpoint::remoteReport)
                            .thenAccept(remoteReport -> accounts.put(node, remoteReport)))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> RemoteAgentReports.with(known, accounts));
  }

  private static String target(ExplanationRequest question, String node) {
    return "%s%s?node=%s&tag=%s"
        .formatted(
            PATH,
            PercentEncoding.encode(question.service()),
            PercentEncoding.encode(node),
            PercentEncoding.encode(question.tag()));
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
      return new Report.Unavailable("its agent has another version: " + e.getMessage());
    }
  }
}
