package io.discovery.api;

import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.LocalUsers;
import io.discovery.git.GitStatus;
import io.discovery.git.GitSync;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.ExplanationStep;
import io.discovery.localstate.explanation.RemoteAgentReports;
import io.discovery.localstate.explanation.RemoteAgentReports.Report;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/agent/why/SERVICE}: explains why a service is answered or not, with the data of this
 * agent and of the agents on the service's nodes.
 */
final class WhyEndpoint {
  private static final String PATH = "/v1/agent/why/";

  private final ServiceExplainer explainer;
  private final RemoteAgentRequests remoteAgents;
  private final @Nullable GitSync git;
  private final Datacenters datacenters;

  /**
   * @param git null on a client agent
   */
  WhyEndpoint(
      ServiceExplainer explainer,
      RemoteAgentRequests remoteAgents,
      @Nullable GitSync git,
      Datacenters datacenters) {
    this.datacenters = datacenters;
    this.git = git;
    this.explainer = explainer;
    this.remoteAgents = remoteAgents;
  }

  /**
   * Accepts the parameters {@code node}, {@code tag} and {@code dc}; a complete DNS name can
   * replace all of them. With {@code relay} the agent of that node answers, which otherwise is
   * asked only about instances that fail.
   */
  void explain(HttpExchange exchange) {
    // An explanation names similar services and the nodes of all instances.
    exchange.requireWholeRegistry();
    Query query = exchange.query();
    if (query.has("relay") && remoteAgents.isForRemoteNode(exchange)) {
      remoteAgents.answer(exchange);
      return;
    }
    ExplanationRequest question =
        explainer
            .question(exchange.tail("Missing service name"), query.text("node"))
            .with(query.text("tag"), query.text("dc"));
    CompletableFuture<Explanation> remote = explainer.explainRemote(question, datacenters);
    if (remote != null) {
      exchange.after(
          remote,
          found ->
              exchange.answer(ResponseContent.json(ExplanationJson.write(exchange.json(), found))));
      return;
    }
    // Reads are answered without knowing the local user, but here root gets more than others.
    exchange.authenticated(/* forWrite= */ true, () -> explainHere(exchange, question));
  }

  private void explainHere(HttpExchange exchange, ExplanationRequest question) {
    Request request = exchange.request();
    boolean ownsFiles = request.connection() != null && LocalUsers.isRootOrAgent(request.caller());
    CompletableFuture<Explanation> known = explainer.explain(question, ownsFiles);
    exchange.after(
        exchange.request().isFromRemoteAgent() ? known : known.thenCompose(this::withRemoteReports),
        explanation ->
            exchange.answer(
                ResponseContent.json(
                    ExplanationJson.write(
                        exchange.json(),
                        withAccessNote(
                            // The problem of a Git source may quote a value.
                            exchange.request().isReadOnly()
                                    || exchange.request().isFromRemoteAgent()
                                ? explanation
                                : withGitNotes(explanation),
                            exchange.access())))));
  }

  /** The findings of all Git sources belong to the servers' service; those of one to its name. */
  private Explanation withGitNotes(Explanation found) {
    String name = found.question().service();
    List<ExplanationStep> steps = new ArrayList<>(found.steps());
    for (GitStatus source : git == null ? List.<GitStatus>of() : git.status()) {
      if (explainer.isServerService(name) || source.name().equalsIgnoreCase(name)) {
        for (String finding : source.findings()) {
          steps.add(
              new ExplanationStep(
                  ExplanationStep.Link.CLUSTER,
                  ExplanationStep.Finding.NOTE,
                  finding,
                  "discovery git status shows all Git sources"));
        }
      }
    }
    return new Explanation(found.question(), steps, found.chains());
  }

  private static Explanation withAccessNote(Explanation found, AccessControl access) {
    String clients = access.toleratedClients();
    if (clients.isEmpty()) {
      return found;
    }
    List<ExplanationStep> steps = new ArrayList<>(found.steps());
    steps.add(
        new ExplanationStep(
            ExplanationStep.Link.CLUSTER,
            ExplanationStep.Finding.NOTE,
            "access.mode is permissive; an enforcing agent would refuse " + clients,
            "grant what they need, as this agent's log says, then set access.mode to enforcing"));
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
                        remoteAgents
                            .ask(node, target(known.question(), node))
                            .handle(WhyEndpoint::remoteReport)
                            .thenAccept(remoteReport -> accounts.put(node, remoteReport)))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> RemoteAgentReports.with(known, accounts));
  }

  private static String target(ExplanationRequest question, String node) {
    return PATH
        + encoded(question.service())
        + "?node="
        + encoded(node)
        + "&tag="
        + encoded(question.tag());
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static Report remoteReport(byte @Nullable [] answer, @Nullable Throwable failure) {
    try {
      return answer == null
          ? new Report.Unavailable(String.valueOf(failure == null ? "" : failure.getMessage()))
          : new Report.Explained(ExplanationJson.chains(answer));
    } catch (IllegalArgumentException e) {
      return new Report.Unavailable("its agent has another version: " + e.getMessage());
    }
  }
}
