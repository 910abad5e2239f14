package io.discovery.local.why;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.IdentitySource;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.Hidden;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.explanation.DnsRules;
import io.discovery.localstate.explanation.Explanation;
import io.discovery.localstate.explanation.ExplanationRequest;
import io.discovery.localstate.explanation.QueryExplanation;
import io.discovery.runtime.Threads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Explains what DNS answers for the name of a prepared query. It reads the same topics as DNS, in
 * the same datacenters. Any thread.
 */
public final class QueryExplainer {
  private final ServiceExplainer services;
  private final Datacenters datacenters;
  private final AgentDns dns;
  private final ExplanationRequest request;
  private final String own;
  private final String home;

  /**
   * The result of looking up the name.
   *
   * @param query with the variables of a template replaced; null if there is none
   * @param among the queries that this agent has; a client agent has no other ones
   * @param problem why they cannot be read; else empty
   */
  public record Resolved(@Nullable PreparedQuery query, QueryState among, String problem) {}

  /** Reads nothing yet. */
  public QueryExplainer(
      ServiceExplainer services,
      Datacenters datacenters,
      IdentitySource identities,
      ExplanationRequest request) {
    this.services = services;
    this.datacenters = datacenters;
    this.dns = services.dns(identities);
    this.request = request;
    own = FoldedNames.fold(services.datacenter());
    home = request.datacenter().isEmpty() ? own : FoldedNames.fold(request.datacenter());
  }

  /** Whether the datacenter in the name exists. */
  public boolean knowsDatacenter() {
    return catalog(home) != null;
  }

  /** Looks up the name, so that the caller can check whether its client may read the query. */
  public CompletableFuture<Resolved> resolve() {
    CatalogAccess catalog = catalog(home);
    if (catalog == null) {
      return CompletableFuture.completedFuture(
          new Resolved(null, QueryState.EMPTY, "its datacenter was removed"));
    }
    return services
        .read(catalog, new Topic.OfQuery(request.query()))
        .thenApply(read -> {
          PublishedState published = read.published();
          if (published == null) {
            return new Resolved(null, QueryState.EMPTY, read.whyMissing());
          }
          QueryState queries = published.snapshot().queries();
          return new Resolved(queries.resolve(request.query()), queries, "");
        });
  }

  /**
   * Explains the query, or that there is none.
   *
   * @param readable whether the client may read a query
   * @param showsSecrets whether it may read the definition files
   */
  public CompletableFuture<Explanation> explain(
      Resolved resolved, Predicate<PreparedQuery> readable, boolean showsSecrets) {
    PreparedQuery query = resolved.query();
    if (query != null) {
      return CompletableFuture.supplyAsync(
          () -> explain(query, showsSecrets), Threads.virtual("why"));
    }
    List<String> names =
        resolved.among().byId().values().stream()
            .map(Versioned::value)
            .filter(each -> !each.name().isEmpty() && readable.test(each))
            .map(PreparedQuery::name)
            .toList();
    return CompletableFuture.completedFuture(
        resolved.problem().isEmpty()
            ? QueryExplanation.missing(request, names)
            : unavailable(resolved.problem()));
  }

  private Explanation unavailable(String why) {
    String refusal = services.catalog().refusal();
    return refusal.isEmpty()
        ? QueryExplanation.unavailable(request, why)
        : QueryExplanation.refused(request, refusal);
  }

  /** Blocks. */
  private Explanation explain(PreparedQuery query, boolean showsSecrets) {
    QueryExplanation result = new QueryExplanation(request, query);
    List<KnownDatacenter> others = datacenters.nearestFirst();
    if (result.continues() && !add(result, query, home, showsSecrets)) {
      return unavailable("the instances in " + home + " are not available");
    }
    for (KnownDatacenter each : query.selection().failover(home, own, others)) {
      if (result.continues()
          && !(each.reachable() && add(result, query, each.name(), showsSecrets))) {
        result.skip(each.name());
      }
    }
    List<String> known = new ArrayList<>(List.of(own));
    others.forEach(each -> known.add(each.name()));
    return result.result(known);
  }

  /** Adds the instances of one datacenter; false if they cannot be read. */
  private boolean add(
      QueryExplanation result, PreparedQuery query, String datacenter, boolean showsSecrets) {
    QuerySelection selection = query.selection();
    boolean isOwn = datacenter.equals(own);
    boolean byToken = query.hasToken() && isOwn && home.equals(own);
    Topic service = new Topic.OfService(selection.service());
    Topic topic = byToken ? new Topic.OfQuery(request.query()) : service;
    CatalogAccess catalog = catalog(datacenter);
    PublishedState published =
        catalog == null ? null : services.read(catalog, topic).join().published();
    if (published == null && (catalog == null || catalog.hidden(topic) == Hidden.NO)) {
      return false;
    }
    DnsRules rules = byToken ? dns.rules(query) : dns.rules();
    ExplanationRequest question = request.selecting(selection, datacenter);
    CompletableFuture<Explanation> there =
        isOwn
            ? services.explain(question, topic, dns, rules, showsSecrets)
            : services.explainRemote(question, datacenters, dns.identities());
    if (there == null) {
      return false;
    }
    Registry visible =
        published == null
            ? Registry.EMPTY
            : FilteredState.of(published.snapshot().registry(), service, rules.readable());
    result.add(datacenter, isOwn, there.join(), !selection.instances(visible).isEmpty());
    return true;
  }

  private @Nullable CatalogAccess catalog(String datacenter) {
    return datacenter.equals(own) ? services.catalog() : datacenters.catalog(datacenter);
  }
}
