package io.discovery.web;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import io.discovery.web.HealthSummary.Problem;
import io.discovery.web.HealthSummary.Status;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/overview}: the health of the whole catalog in answers whose size does not depend on
 * its size.
 */
record OverviewEndpoints(AgentParts agent, HistoryRecorder recorder, boolean onlyPassing)
    implements Endpoints {
  private static final int MAX_TAGS = 8;

  /**
   * A part of the list of services.
   *
   * @param counts the total for each value of {@code only}
   */
  private record Services(int total, List<ServiceRow> services, Map<String, Long> counts) {}

  /**
   * A service with its health.
   *
   * @param unchecked instances without a check of their own
   */
  private record ServiceRow(
      String name, String status, int instances, int answered, List<String> tags, int unchecked) {
    ServiceRow withTags(Set<String> all) {
      return new ServiceRow(
          name, status, instances, answered, all.stream().limit(MAX_TAGS).toList(), unchecked);
    }
  }

  /**
   * A part of the list of nodes.
   *
   * @param counts the total for each value of {@code only}
   */
  private record Nodes(int total, List<NodeRow> nodes, Map<String, Long> counts) {}

  /**
   * A node with its health.
   *
   * @param unchecked instances without a check of their own
   * @param down whether its agent has failed or left
   */
  private record NodeRow(
      String name,
      String status,
      String address,
      int instances,
      boolean absent,
      int unchecked,
      boolean down) {}

  private record Activity(String server, List<HistoryRecorder.Interval> intervals) {}

  @Override
  public void addTo(Routes routes) {
    OverviewCache cache = new OverviewCache();
    routes
        .at("/v1/overview", Route.Scope.CLUSTER_OBJECTS)
        .read(
            "",
            Permission.SERVICE_READ,
            exchange -> read(snapshot -> problems(snapshot, exchange, cache)),
            "All that is wrong, worst first.")
        .read("/services", Permission.SERVICE_READ, this::services, "Services with their health.")
        .read("/nodes", Permission.NODE_READ, this::nodes, "Nodes with their health.")
        .read(
            "/instances", Permission.SERVICE_READ, this::instances, "Instances with their health.");
    routes
        .at("/v1/operator/activity", Route.Scope.CLUSTER)
        .get(
            "",
            Permission.OPERATOR_READ,
            it -> it.json(new Activity(agent.node(), recorder.activity())),
            "Counts of writes, reads and health changes per minute.");
  }

  /** Accepts {@code search}, a part of a name or tag, {@code only} and {@code limit}. */
  private CatalogRead services(HttpExchange exchange) {
    Selection<ServiceRow> wanted = Selection.of(exchange.query(), serviceFilters());
    return read(snapshot -> services(snapshot, wanted));
  }

  /** Accepts {@code search}, a part of a name or address, {@code only} and {@code limit}. */
  private CatalogRead nodes(HttpExchange exchange) {
    Selection<NodeRow> wanted = Selection.of(exchange.query(), nodeFilters());
    return read(snapshot -> nodes(snapshot, wanted));
  }

  private CatalogRead instances(HttpExchange exchange) {
    String node = exchange.query().text("node");
    String service = exchange.query().text("service");
    if (node.isEmpty() && service.isEmpty()) {
      throw HttpProblem.bad("Missing name: add ?node=NAME or ?service=NAME");
    }
    return read(snapshot -> new InstanceRows(snapshot, onlyPassing).of(node, service));
  }

  private static CatalogRead read(CatalogRead.Body body) {
    return new CatalogRead(
        List.of(
            new Topic.Checks(),
            new Topic.Services(),
            new Topic.Nodes(),
            new Topic.Expected(),
            new Topic.Leader()),
        CatalogRead.Part.INSTANCES,
        body);
  }

  /** The answer depends on the time and on the leader, which the API's cache does not know. */
  private CatalogRead.Private problems(
      Snapshot visible, HttpExchange exchange, OverviewCache cache) {
    boolean whole = exchange.grant().effective().readsRegistry();
    boolean hasLeader = agent.catalog().published().knownLeader();
    ProblemList.View view =
        new ProblemList.View(visible, hasLeader, whole, System.currentTimeMillis());
    return new CatalogRead.Private(
        cache.get(
            view,
            () ->
                OverviewJson.of(
                    view, new HealthSummary(visible, onlyPassing), recorder.timeline())));
  }

  private Services services(Snapshot state, Selection<ServiceRow> wanted) {
    Registry registry = state.registry();
    Map<String, Problem> problems = new HealthSummary(state, onlyPassing).services;
    Map<String, Integer> unchecked = new HashMap<>();
    registry.nodes().values().stream()
        .flatMap(OverviewEndpoints::unchecked)
        .forEach(it -> unchecked.merge(FoldedNames.fold(it.name()), 1, Integer::sum));
    List<ServiceRow> found =
        worstFirst(registry.services(), problems.keySet(), name -> statusOf(problems.get(name)))
            .filter(name ->
                wanted.matches(name) || tags(registry, name).stream().anyMatch(wanted::matches))
            .map(name ->
                serviceRow(registry, name, problems.get(name), unchecked.getOrDefault(name, 0)))
            .toList();
    List<ServiceRow> kept = found.stream().filter(wanted.only()).toList();
    return new Services(
        kept.size(),
        wanted.first(kept).stream()
            .map(it -> it.withTags(tags(registry, FoldedNames.fold(it.name()))))
            .toList(),
        wanted.counts(found));
  }

  /** Without the tags, which cost a pass over the instances. */
  private static ServiceRow serviceRow(
      Registry registry, String name, @Nullable Problem problem, int unchecked) {
    String status = statusOf(problem).wireName();
    if (problem != null) {
      return new ServiceRow(
          problem.name(), status, problem.instances(), problem.answered(), List.of(), unchecked);
    }
    ServiceEntry entry = registry.service(name).orElseThrow();
    int instances = entry.instances().size();
    return new ServiceRow(entry.name(), status, instances, instances, List.of(), unchecked);
  }

  private static SortedSet<String> tags(Registry registry, String name) {
    ServiceEntry service = registry.services().get(name);
    SortedSet<String> tags = new TreeSet<>();
    for (InstanceKey key : service == null ? Set.<InstanceKey>of() : service.instances()) {
      NodeEntry node = registry.nodes().get(key.node());
      Versioned<Service> instance = node == null ? null : node.services().get(key.serviceId());
      if (instance != null) {
        tags.addAll(instance.value().tags());
      }
    }
    return tags;
  }

  private Nodes nodes(Snapshot state, Selection<NodeRow> wanted) {
    Map<String, Status> unhealthy = new HealthSummary(state, onlyPassing).machines;
    Function<String, Status> status = name -> unhealthy.getOrDefault(name, Status.PASSING);
    List<NodeRow> found =
        worstFirst(state.registry().nodes(), unhealthy.keySet(), status)
            .map(name -> row(state, name, status.apply(name)))
            .filter(each -> wanted.matches(each.name()) || wanted.matches(each.address()))
            .toList();
    List<NodeRow> kept = found.stream().filter(wanted.only()).toList();
    return new Nodes(kept.size(), wanted.first(kept), wanted.counts(found));
  }

  private static NodeRow row(Snapshot state, String name, Status status) {
    NodeEntry entry = state.registry().nodes().get(name);
    List<Absence> absent = Expectations.absentOn(state, name);
    Node node = entry == null ? absent.getFirst().node() : entry.node().value();
    int instances = absent.size() + (entry == null ? 0 : entry.services().size());
    return new NodeRow(
        node.name(),
        status.wireName(),
        node.address(),
        instances,
        entry == null,
        entry == null ? 0 : (int) unchecked(entry).count(),
        entry == null || SerfHealth.hasFailed(entry));
  }

  private static Map<String, Predicate<ServiceRow>> serviceFilters() {
    return Map.of(
        "failing", it -> isFailing(it.status()),
        "maintenance", it -> it.status().equals(Status.MAINTENANCE.wireName()),
        "unchecked", it -> it.unchecked() > 0,
        "single", it -> it.instances() == 1);
  }

  private static Map<String, Predicate<NodeRow>> nodeFilters() {
    return Map.of(
        "failing", it -> isFailing(it.status()),
        "maintenance", it -> it.status().equals(Status.MAINTENANCE.wireName()),
        "unchecked", it -> it.unchecked() > 0,
        "empty", it -> it.instances() == 0);
  }

  private static boolean isFailing(String status) {
    return !status.equals(Status.PASSING.wireName())
        && !status.equals(Status.MAINTENANCE.wireName());
  }

  private static Stream<Service> unchecked(NodeEntry node) {
    Set<String> checked = new HashSet<>();
    for (Versioned<Check> each : node.checks().values()) {
      if (HealthSummary.statusOf(each.value()) != Status.MAINTENANCE) {
        checked.add(each.value().serviceId());
      }
    }
    return node.services().values().stream()
        .map(Versioned::value)
        .filter(it -> !checked.contains(it.id()) && !it.name().equals(InstanceRows.SERVERS));
  }

  private static Status statusOf(@Nullable Problem problem) {
    return problem == null ? Status.PASSING : problem.status();
  }

  /** Folded names. The unhealthy ones include those that are absent from the registry. */
  private static Stream<String> worstFirst(
      Map<String, ?> registered, Set<String> unhealthy, Function<String, Status> status) {
    return Stream.concat(
        unhealthy.stream().sorted(Comparator.comparing(status)),
        registered.keySet().stream().filter(each -> !unhealthy.contains(each)));
  }

  /** The part of a list that a client asks for. */
  private record Selection<T>(
      String search, long limit, Predicate<T> only, Map<String, Predicate<T>> filters) {
    static <T> Selection<T> of(Query query, Map<String, Predicate<T>> filters) {
      String only = query.text("only");
      if (!only.isEmpty() && !filters.containsKey(only)) {
        throw HttpProblem.bad(
            "the parameter \"only\" names no filter; write one of "
                + String.join(", ", new TreeSet<>(filters.keySet())));
      }
      Long limit = query.unsigned("limit");
      return new Selection<>(
          FoldedNames.fold(query.text("search")),
          limit == null || limit < 0 ? Long.MAX_VALUE : limit,
          filters.getOrDefault(only, _ -> true),
          filters);
    }

    Map<String, Long> counts(List<T> all) {
      Map<String, Long> counts = new TreeMap<>();
      filters.forEach((name, filter) -> counts.put(name, all.stream().filter(filter).count()));
      return counts;
    }

    boolean matches(String text) {
      return search.isEmpty() || FoldedNames.fold(text).contains(search);
    }

    List<T> first(List<T> all) {
      return all.subList(0, (int) Math.min(limit, all.size()));
    }
  }
}
