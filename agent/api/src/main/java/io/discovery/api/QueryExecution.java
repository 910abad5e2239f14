package io.discovery.api;

import io.discovery.acl.Permissions;
import io.discovery.acl.Visibility;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Node;
import io.discovery.catalog.PreparedQuery;
import io.discovery.catalog.QuerySelection;
import io.discovery.catalog.QueryState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.raft.ReadConsistency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** {@code execute} and {@code explain} of prepared queries. As in Consul, neither blocks. */
final class QueryExecution {
  private final String datacenter;
  private final String node;
  private final CatalogAccess catalog;
  private final Datacenters datacenters;
  private final NodeCoordinates coordinates;

  /** A request with its query, and the state in which that was found. */
  private record Run(
      HttpExchange exchange,
      ReadOptions options,
      PublishedState published,
      Versioned<PreparedQuery> stored) {
    PreparedQuery query() {
      return stored.value();
    }
  }

  QueryExecution(HttpApi.Dependencies of) {
    datacenter = of.datacenter();
    node = of.info().identity().nodeName();
    catalog = of.catalog();
    datacenters = of.datacenters();
    coordinates = new NodeCoordinates(of.gossip(), of.catalog());
  }

  void explain(HttpExchange exchange) throws IOException {
    var _ = limit(exchange);
    resolve(
        exchange,
        run -> {
          if (!run.query().isNamed()) {
            exchange.require(QueryReads.MANAGEMENT);
          } else if (!exchange.grant().permitted().allows(QueryReads.MANAGEMENT)) {
            exchange.require(QueryReads.toRead(run.query()));
          }
          JsonText out = exchange.json().object().name("Query");
          QueryReads.query(out, run.stored());
          answer(run, out);
        });
  }

  void execute(HttpExchange exchange) throws IOException {
    int limit = limit(exchange);
    boolean connect = exchange.query().flag("connect");
    resolve(
        exchange,
        run -> {
          Permissions permissions = permissions(run);
          Function<Snapshot, List<Instance>> select =
              state -> connect ? List.of() : select(run, state, permissions);
          sort(
              run,
              select.apply(run.published().snapshot()),
              local -> {
                QueryFailover result =
                    new QueryFailover(
                        exchange,
                        datacenters,
                        run.query().selection(),
                        new QueryFailover.Found(datacenter, local),
                        select);
                result.collect(() -> answer(run, result, limit));
              });
        });
  }

  /** A limit below 1 is none. */
  private static int limit(HttpExchange exchange) {
    String text = exchange.query().text("limit");
    try {
      int limit = text.isEmpty() ? 0 : Integer.parseInt(text);
      return limit > 0 ? limit : Integer.MAX_VALUE;
    } catch (NumberFormatException e) {
      throw HttpProblem.asConsul("Bad limit: \"" + text + "\" is not a whole number");
    }
  }

  private void resolve(HttpExchange exchange, HttpExchange.Callback<Run> then) throws IOException {
    ReadOptions options = ReadOptions.of(exchange.query());
    HttpExchange.Step step =
        () -> {
          PublishedState published = catalog.published();
          QueryState queries = published.snapshot().queries();
          then.accept(new Run(exchange, options, published, resolve(queries, exchange.tail())));
        };
    switch (options.consistency()) {
      case STALE -> step.run();
      case LEADER, CACHED ->
          exchange.after(catalog.current(ReadConsistency.LEASE), _ -> step.run());
      case CONSISTENT -> exchange.after(catalog.current(ReadConsistency.QUORUM), _ -> step.run());
    }
  }

  private static Versioned<PreparedQuery> resolve(QueryState queries, String idOrName) {
    Versioned<PreparedQuery> found = queries.withId(idOrName);
    if (found != null && found.value().template().enabled()) {
      throw HttpProblem.asConsul(
          "prepared query templates can only be resolved up by name, not by ID");
    }
    found = found == null ? queries.matching(idOrName) : found;
    if (found == null) {
      throw HttpProblem.notFound(QueryReads.NOT_FOUND);
    }
    return new Versioned<>(
        found.value().rendered(idOrName), found.createIndex(), found.modifyIndex());
  }

  private static Permissions permissions(Run run) {
    HttpExchange exchange = run.exchange();
    if (!run.query().hasToken() || !exchange.access().settings().acls()) {
      return exchange.grant().effective();
    }
    Permissions ofToken = exchange.access().identities().ofQuery(run.query());
    if (ofToken == Permissions.BuiltIn.NONE) {
      throw new HttpProblem(403, "ACL not found");
    }
    return ofToken;
  }

  /** The instances of one datacenter that may be shown, in random order. */
  private static List<Instance> select(Run run, Snapshot state, Permissions permissions) {
    QuerySelection selection = run.query().selection();
    FilteredState visible =
        permissions.readsRegistry()
            ? new FilteredState(state, false)
            : Visibility.of(state, new Topic.OfService(selection.service()), permissions);
    if (visible.filtered()) {
      run.exchange().markFiltered();
    }
    List<Instance> selected = new ArrayList<>(selection.instances(visible.snapshot().registry()));
    Collections.shuffle(selected);
    return selected;
  }

  /** Sorts by distance if the client or the query asks for it. */
  private void sort(Run run, List<Instance> instances, HttpExchange.Callback<List<Instance>> then)
      throws IOException {
    String from = origin(run);
    if (from.isEmpty() || instances.size() < 2) {
      then.accept(instances);
      return;
    }
    run.exchange()
        .after(
            coordinates.known().exceptionally(_ -> new TreeMap<>()),
            known -> {
              List<Instance> sorted = new ArrayList<>(new NearSort(from, known).sorted(instances));
              // The node itself is first, also if it has no coordinate yet.
              sorted.sort(
                  Comparator.comparing(i -> !i.node().value().name().equalsIgnoreCase(from)));
              then.accept(sorted);
            });
  }

  /** The node from which distances are measured; empty if there is none. */
  private String origin(Run run) {
    Request request = run.exchange().request();
    String near = run.exchange().query().text("near");
    near = near.isEmpty() ? run.query().selection().near() : near;
    String agent = request.originNode() == null ? node : request.originNode();
    return switch (near) {
      case QuerySelection.NEAR_AGENT -> agent;
      case QuerySelection.NEAR_CLIENT -> {
        String address = request.sourceAddress();
        Versioned<Node> found = run.published().snapshot().registry().nodeAt(address);
        yield found == null ? "" : found.value().name();
      }
      default -> near;
    };
  }

  private void answer(Run run, QueryFailover result, int limit) throws IOException {
    JsonText out = run.exchange().json().object();
    out.text("Service", run.query().selection().service()).name("Nodes").list();
    int left = limit;
    for (QueryFailover.Found each : result.found()) {
      for (Instance instance : each.instances()) {
        if (left-- > 0) {
          HealthEndpoints.instance(out, each.datacenter(), instance, /* isProtected= */ false);
        }
      }
    }
    QueryReads.dns(out.endList(), run.query());
    answer(
        run, out.text("Datacenter", result.datacenter()).number("Failovers", result.failovers()));
  }

  /** Consul repeats the headers of a read in the body. */
  private void answer(Run run, JsonText out) throws IOException {
    long contactMillis = catalog.lastContactMillis();
    String consistency = run.options().consistency().text();
    out.number("Index", 0)
        .number("LastContact", TimeUnit.MILLISECONDS.toNanos(contactMillis))
        .flag("KnownLeader", run.published().knownLeader())
        .text("ConsistencyLevel", consistency);
    ResponseWriter.describeUnindexed(
        run.exchange().response(), run.published(), contactMillis, consistency);
    run.exchange().answer(ResponseContent.json(out.end()));
  }
}
