package io.discovery.localstate.explanation;

import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Joins the explanations of a prepared query's service in the datacenters that DNS tries. No side
 * effects. Used once.
 */
public final class QueryExplanation {
  private final ExplanationRequest question;
  private final QuerySelection selection;
  private final List<ExplanationStep> steps = new ArrayList<>();
  private final List<InstanceExplanation> chains = new ArrayList<>();
  private final List<String> tried = new ArrayList<>();
  private final List<String> answering = new ArrayList<>();
  private final boolean selectsNothing;

  /**
   * Begins with the query itself.
   *
   * @param query with the variables of a template replaced
   */
  public QueryExplanation(ExplanationRequest question, PreparedQuery query) {
    selection = query.selection();
    this.question = question.selecting(selection, question.datacenter());
    String subject =
        (query.template().enabled() ? "the template" : "the query")
            + (query.isNamed() ? " \"" + query.name() + '"' : "")
            + (query.isFromFile() ? " of " + query.file() : "");
    selectsNothing = selection.connect() || selection.service().isEmpty();
    if (selection.connect()) {
      steps.add(
          Link.QUERY.stops(
              subject + " selects proxies of a service mesh, but service mesh is not supported",
              "remove \"connect\" from the query"));
    } else if (selection.service().isEmpty()) {
      steps.add(
          Link.QUERY.stops(
              subject + " yields no service name for \"" + question.query() + '"',
              "check that the query template's regexp matches the name you asked for, and check the"
                  + " variables in its service name"));
    } else {
      steps.add(Link.QUERY.fine(subject + " selects the service \"" + selection.service() + '"'));
    }
  }

  /**
   * Explains that the name resolves to no query.
   *
   * @param names those of the queries that the reader may see, as far as they are known
   */
  public static Explanation missing(ExplanationRequest question, Collection<String> names) {
    List<String> near = NearNames.of(question.query(), names);
    String list =
        "list the queries with GET /v1/query (a query template is looked up by name, not by its"
            + " ID); if a query from a file is missing, look for that file in a server's log";
    return Explanation.stopped(
        question,
        Link.QUERY.stops(
            "no prepared query has the name or ID \""
                + question.query()
                + "\", and no template matches it",
            near.isEmpty() ? list : "did you mean " + String.join(" or ", near) + "? " + list));
  }

  /** Explains that the queries of the requested datacenter cannot be read. */
  public static Explanation unavailable(ExplanationRequest question, String why) {
    return Explanation.stopped(
        question,
        Link.CLUSTER.stops(
            "DNS answers SERVFAIL, because this agent cannot fetch the prepared query: " + why,
            question.datacenter().isEmpty()
                ? "check which servers are running: discovery members"
                : "check that datacenter and its servers: discovery operator datacenters"));
  }

  /** Explains that the queries cannot be read, because the servers refuse this agent. */
  public static Explanation refused(ExplanationRequest question, String refusal) {
    ExplanationStep cause = ServerRefusal.step(refusal);
    return Explanation.stopped(
        question,
        Link.CLUSTER.stops("DNS answers SERVFAIL, because " + cause.text(), cause.remedy()));
  }

  /** Whether DNS tries a further datacenter, if there is one. */
  public boolean continues() {
    return !selectsNothing && (answering.isEmpty() || selection.merge());
  }

  /**
   * Adds the next datacenter.
   *
   * @param own whether it is that of the agent
   * @param selects whether the query selects an instance there
   */
  public void add(String datacenter, boolean own, Explanation there, boolean selects) {
    tried.add(datacenter);
    if (selects) {
      answering.add(datacenter);
    }
    steps.addAll(there.steps());
    there.chains().forEach(chain -> chains.add(own ? chain : chain.in(datacenter)));
  }

  /** Adds a datacenter from which this agent gets no data. */
  public void skip(String datacenter) {
    steps.add(
        Link.FAILOVER.note(
            "the datacenter " + datacenter + " is skipped, because it cannot be reached",
            "\"discovery operator datacenters\" shows why"));
  }

  /**
   * Returns the explanation.
   *
   * @param known the names of all datacenters
   */
  public Explanation result(Collection<String> known) {
    for (String each : selection.datacenters()) {
      if (!known.contains(FoldedNames.fold(each))) {
        steps.add(
            Link.FAILOVER.note(
                "the datacenter \"" + each + "\" is skipped, because it is unknown",
                "correct the query; \"discovery catalog datacenters\" lists all datacenters"));
      }
    }
    if (tried.size() > 1) {
      steps.add(
          Link.FAILOVER.fine(
              "the query tries "
                  + String.join(", ", tried)
                  + ", and selects "
                  + (answering.isEmpty()
                      ? "no instance"
                      : "instances in " + String.join(", ", answering))));
    }
    // What stops the query in one datacenter does not stop it in another.
    boolean answered = chains.stream().anyMatch(InstanceExplanation::answered);
    return new Explanation(
        question,
        steps.stream()
            .distinct()
            .map(step ->
                answered && step.stops() ? step.link().note(step.text(), step.remedy()) : step)
            .toList(),
        chains);
  }
}
