package io.discovery.queries;

import io.discovery.acl.Emptied;
import io.discovery.acl.Permissions;
import io.discovery.acl.Requirement;
import io.discovery.acl.Visibility;
import io.discovery.api.http.AddressTranslation;
import io.discovery.api.http.EmptyAnswers;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLookups;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.NearSort;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.model.QueryJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.FilteredState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.queries.PreparedQuery;
import io.discovery.catalog.queries.QuerySelection;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** {@code execute} and {@code explain} of prepared queries. As in Consul, neither blocks. */
record QueryExecution(AgentParts agent) implements Endpoints {

  /** A request with its query, and the state in which that was found. */
  private record Run(
      HttpExchange exchange,
      ReadOptions options,
      long limit,
      PublishedState published,
      Versioned<PreparedQuery> stored) {
    PreparedQuery query() {
      return stored.value();
    }
  }

  // Consul repeats the headers of a read in the body.
  private record Explained(
      QueryJson query, int index, long lastContact, boolean knownLeader, String consistencyLevel) {}

  private record Executed(
      String service,
      List<HealthJson> nodes,
      QueryJson.Dns dns,
      String datacenter,
      int failovers,
      int index,
      long lastContact,
      boolean knownLeader,
      String consistencyLevel) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/query/*/", Route.Scope.CLUSTER_OBJECTS)
        .get(
            "execute",
            Permission.SERVICE_READ,
            this::execute,
            "The instances that a prepared query selects.")
        .get(
            "explain",
            Permission.QUERY_READ,
            this::explain,
            "The prepared query that a name resolves to.");
  }

  private void explain(HttpExchange exchange) {
    resolve(
        exchange,
        run -> {
          if (!run.query().isNamed()) {
            exchange.require(Permission.TO_MANAGE);
          } else if (!exchange.grant().permitted().allows(Permission.TO_MANAGE)) {
            exchange.require(QueryReads.toRead(run.query()));
          }
          long contact = describe(run, 0);
          exchange.json(
              new Explained(
                  QueryJson.of(run.stored()),
                  0,
                  contact,
                  run.published().knownLeader(),
                  run.options().consistency().text()));
        });
  }

  private void execute(HttpExchange exchange) {
    // As in Consul, this switch is off without a value.
    boolean connect =
        !exchange.query().text("connect").isEmpty() && exchange.query().flag("connect");
    resolve(
        exchange,
        run -> {
          Permissions permissions = permissions(run);
          checkEmpty(run, permissions);
          Function<Snapshot, List<Instance>> select =
              state -> connect ? List.of() : select(run, state, permissions);
          sort(
              run,
              select.apply(run.published().snapshot()),
              local -> {
                QueryFailover result =
                    new QueryFailover(
                        exchange,
                        agent.datacenters(),
                        run.query().selection(),
                        new QueryFailover.Found(agent.datacenter(), local),
                        select);
                result.collect(() -> {
                  noteLookups(run, permissions, result);
                  answer(run, result);
                });
              });
        });
  }

  private void checkEmpty(Run run, Permissions permissions) {
    Topic topic = new Topic.OfService(run.query().selection().service());
    Emptied found =
        permissions.readsRegistry()
            ? null
            : Emptied.of(run.published().snapshot(), topic, permissions);
    if (!run.query().hasToken()) {
      EmptyAnswers.check(run.exchange(), agent.catalog(), topic, found);
    } else if (found != null) {
      run.exchange().access().recorder(AccessControl.QUERY, null, found).run();
    }
  }

  /** A limit below 1 is none. */
  private static long limit(HttpExchange exchange) {
    String text = exchange.query().text("limit");
    try {
      long limit = text.isEmpty() ? 0 : Long.parseLong(text);
      return limit > 0 ? limit : Long.MAX_VALUE;
    } catch (NumberFormatException e) {
      throw HttpProblem.asConsul("Bad limit: \"" + text + "\" is not a whole number");
    }
  }

  private void resolve(HttpExchange exchange, Consumer<Run> then) {
    ReadOptions options = ReadOptions.of(exchange.query());
    long limit = limit(exchange);
    options.whenCurrent(
        exchange,
        agent.catalog(),
        () -> {
          PublishedState published = agent.catalog().published();
          QueryState queries = published.snapshot().queries();
          then.accept(
              new Run(exchange, options, limit, published, resolve(queries, exchange.tail())));
        });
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
  private void sort(Run run, List<Instance> instances, Consumer<List<Instance>> then) {
    String from = origin(run);
    if (from.isEmpty() || instances.size() < 2) {
      then.accept(instances);
      return;
    }
    run.exchange()
        .after(
            agent.coordinates().exceptionally(_ -> new TreeMap<>()),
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

    return switch (near) {
      case QuerySelection.NEAR_AGENT ->
          Objects.requireNonNullElse(request.originNode(), agent.node());
      case QuerySelection.NEAR_CLIENT -> {
        String address = request.sourceAddress();
        Versioned<Node> found = run.published().snapshot().registry().nodeAt(address);
        yield found == null ? "" : found.value().name();
      }
      // Coordinates are kept under the name as it is registered.
      default ->
          run.published()
              .snapshot()
              .registry()
              .node(near)
              .map(each -> each.node().value().name())
              .orElse(near);
    };
  }

  private void noteLookups(Run run, Permissions permissions, QueryFailover result) {
    String service = run.query().selection().service();
    if (permissions.allows(Requirement.read(Resource.SERVICE, service))) {
      HttpLookups.noteQuery(run.exchange(), service, agent.datacenter(), agent.lookups());
      for (QueryFailover.Found each : result.found()) {
        if (!each.instances().isEmpty()) {
          HttpLookups.noteQuery(run.exchange(), service, each.datacenter(), agent.lookups());
        }
      }
    }
  }

  private void answer(Run run, QueryFailover result) {
    List<HealthJson> nodes =
        result.found().stream()
            .flatMap(in ->
                in.instances().stream()
                    .map(AddressTranslation.of(run.exchange(), in.datacenter())::instance)
                    .map(each -> HealthJson.of(in.datacenter(), each, /* isProtected= */ false)))
            .limit(run.limit())
            .toList();
    Record json =
        new Executed(
            run.query().selection().service(),
            nodes,
            new QueryJson.Dns(run.query().ttl()),
            result.datacenter(),
            result.failovers(),
            0,
            describe(run, result.ageMillis()),
            run.published().knownLeader(),
            run.options().consistency().text());
    run.exchange().json(json);
  }

  /** Sets the headers; returns the time since the last contact to the leader, ns. */
  private long describe(Run run, long remoteAgeMillis) {
    long millis = Math.max(remoteAgeMillis, agent.catalog().lastContactMillis());
    ResponseWriter.describeUnindexed(
        run.exchange().response(), run.published(), millis, run.options().consistency().text());
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
