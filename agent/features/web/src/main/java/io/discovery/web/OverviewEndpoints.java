package io.discovery.web;

import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.web.HealthSummary.Cause;
import io.discovery.web.HealthSummary.Problem;
import io.discovery.web.HealthSummary.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/overview}: the health of the whole catalog in answers whose size does not depend on
 * its size.
 */
record OverviewEndpoints(String node, HistoryRecorder recorder, boolean onlyPassing)
    implements Endpoints {
  /** Problems in an answer; more than an operator reads. The rest is counted. */
  static final int MAX_PROBLEMS = 100;

  /** Checks that are named for one problem. */
  private static final int MAX_CAUSES = 3;

  /** Characters of a check's output or notes. */
  private static final int MAX_TEXT = 300;

  private static final int MAX_TAGS = 8;

  private record Overview(
      Map<String, Long> services,
      Map<String, Long> nodes,
      int omitted,
      List<ProblemJson> problems) {}

  private record ProblemJson(
      String kind,
      String name,
      String status,
      int instances,
      int answered,
      String since,
      boolean sinceExact,
      long index,
      int checkCount,
      List<CauseJson> checks) {}

  private record CauseJson(
      String node,
      String checkId,
      String name,
      String type,
      String status,
      String notes,
      String output) {}

  private record Services(int total, List<ServiceRow> services) {}

  private record ServiceRow(
      String name, String status, int instances, int answered, List<String> tags) {}

  private record Nodes(int total, List<NodeRow> nodes) {}

  private record NodeRow(String name, String status, String address, int instances) {}

  private record Activity(String server, List<HistoryRecorder.Interval> intervals) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/overview", Route.Scope.CLUSTER_OBJECTS)
        .read(
            "",
            Permission.SERVICE_READ,
            _ -> read(this::problems),
            "Unhealthy services and nodes, worst first.")
        .read("/services", Permission.SERVICE_READ, this::services, "Services with their health.")
        .read("/nodes", Permission.NODE_READ, this::nodes, "Nodes with their health.");
    routes
        .at("/v1/operator/activity", Route.Scope.CLUSTER)
        .get(
            "",
            Permission.OPERATOR_READ,
            it -> it.json(new Activity(node, recorder.activity())),
            "Counts of writes, reads and health changes per minute.");
  }

  /** Accepts {@code search}, a part of a name or tag, and {@code limit}. */
  private CatalogRead services(HttpExchange exchange) {
    Selection wanted = Selection.of(exchange.query());
    return read(snapshot -> services(snapshot.registry(), wanted));
  }

  /** Accepts {@code search}, a part of a name or address, and {@code limit}. */
  private CatalogRead nodes(HttpExchange exchange) {
    Selection wanted = Selection.of(exchange.query());
    return read(snapshot -> nodes(snapshot.registry(), wanted));
  }

  private static CatalogRead read(CatalogRead.Body body) {
    return new CatalogRead(
        List.of(new Topic.Checks(), new Topic.Services(), new Topic.Nodes()),
        CatalogRead.Part.REGISTRY,
        body);
  }

  private Overview problems(Snapshot snapshot) {
    Registry registry = snapshot.registry();
    HealthSummary summary = new HealthSummary(registry, onlyPassing);
    List<Problem> all = summary.worstFirst();
    HealthTimeline timeline = recorder.timeline();
    return new Overview(
        counts(registry.services().size(), summary.services),
        counts(registry.nodes().size(), summary.nodes),
        Math.max(0, all.size() - MAX_PROBLEMS),
        all.stream().limit(MAX_PROBLEMS).map(each -> json(each, timeline)).toList());
  }

  private static Map<String, Long> counts(long total, Map<String, Problem> problems) {
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("total", total);
    counts.put("passing", total - problems.size());
    for (Status status : Status.values()) {
      counts.putIfAbsent(
          status.wireName(),
          problems.values().stream().filter(each -> each.status() == status).count());
    }
    return counts;
  }

  private static ProblemJson json(Problem problem, HealthTimeline timeline) {
    // An instance fails since its first cause. A service is down since its last instance failed.
    Comparator<HealthTimeline.Since> order = Comparator.comparingLong(HealthTimeline.Since::millis);
    Map<List<String>, HealthTimeline.Since> byInstance = new HashMap<>();
    for (Cause each : problem.causes()) {
      HealthTimeline.Since began = timeline.since(each.node(), each.check().id());
      if (began != null) {
        byInstance.merge(List.of(each.node(), each.instance()), began, BinaryOperator.minBy(order));
      }
    }
    HealthTimeline.Since since =
        byInstance.values().stream()
            .min(problem.answered() == 0 ? order.reversed() : order)
            .orElse(null);
    return new ProblemJson(
        problem.ofNode() ? "node" : "service",
        problem.name(),
        problem.status().wireName(),
        problem.instances(),
        problem.answered(),
        since == null ? "" : Instant.ofEpochMilli(since.millis()).toString(),
        since != null && since.exact(),
        problem.index(),
        problem.causes().size(),
        problem.causes().stream().limit(MAX_CAUSES).map(OverviewEndpoints::json).toList());
  }

  private static CauseJson json(Cause cause) {
    Check check = cause.check();
    return new CauseJson(
        cause.node(),
        check.id(),
        check.name(),
        check.type(),
        check.status().wireName(),
        Json.beginning(check.notes(), MAX_TEXT),
        Json.beginning(check.output(), MAX_TEXT));
  }

  private Services services(Registry registry, Selection wanted) {
    Map<String, Problem> problems = new HealthSummary(registry, onlyPassing).services;
    List<Map.Entry<String, ServiceEntry>> found =
        worstFirst(
            registry.services(),
            problems,
            each ->
                wanted.matches(each.name())
                    || tags(registry, each).stream().anyMatch(wanted::matches));
    List<ServiceRow> rows = new ArrayList<>();
    for (Map.Entry<String, ServiceEntry> each : wanted.first(found)) {
      Problem problem = problems.get(each.getKey());
      int instances = each.getValue().instances().size();
      rows.add(
          new ServiceRow(
              each.getValue().name(),
              statusOf(problem).wireName(),
              instances,
              problem == null ? instances : problem.answered(),
              tags(registry, each.getValue()).stream().limit(MAX_TAGS).toList()));
    }
    return new Services(found.size(), rows);
  }

  private static SortedSet<String> tags(Registry registry, ServiceEntry service) {
    SortedSet<String> tags = new TreeSet<>();
    for (InstanceKey key : service.instances()) {
      NodeEntry node = registry.nodes().get(key.node());
      Versioned<Service> instance = node == null ? null : node.services().get(key.serviceId());
      if (instance != null) {
        tags.addAll(instance.value().tags());
      }
    }
    return tags;
  }

  private Nodes nodes(Registry registry, Selection wanted) {
    Map<String, Problem> problems = new HealthSummary(registry, onlyPassing).nodes;
    List<Map.Entry<String, NodeEntry>> found =
        worstFirst(
            registry.nodes(),
            problems,
            each ->
                wanted.matches(each.node().value().name())
                    || wanted.matches(each.node().value().address()));
    List<NodeRow> rows = new ArrayList<>();
    for (Map.Entry<String, NodeEntry> each : wanted.first(found)) {
      Node of = each.getValue().node().value();
      String status = statusOf(problems.get(each.getKey())).wireName();
      rows.add(new NodeRow(of.name(), status, of.address(), each.getValue().services().size()));
    }
    return new Nodes(found.size(), rows);
  }

  private static Status statusOf(@Nullable Problem problem) {
    return problem == null ? Status.PASSING : problem.status();
  }

  private static <T> List<Map.Entry<String, T>> worstFirst(
      Map<String, T> all, Map<String, Problem> problems, Predicate<T> matches) {
    List<Map.Entry<String, T>> unhealthy = new ArrayList<>();
    List<Map.Entry<String, T>> healthy = new ArrayList<>();
    for (Map.Entry<String, T> each : all.entrySet()) {
      if (matches.test(each.getValue())) {
        (problems.containsKey(each.getKey()) ? unhealthy : healthy).add(each);
      }
    }
    unhealthy.sort(Comparator.comparing(each -> statusOf(problems.get(each.getKey()))));
    unhealthy.addAll(healthy);
    return unhealthy;
  }

  /** The part of a list that a client asks for. */
  private record Selection(String search, long limit) {
    static Selection of(Query query) {
      Long limit = query.unsigned("limit");
      return new Selection(
          FoldedNames.fold(query.text("search")),
          limit == null || limit < 0 ? Long.MAX_VALUE : limit);
    }

    boolean matches(String text) {
      return search.isEmpty() || FoldedNames.fold(text).contains(search);
    }

    <T> List<T> first(List<T> all) {
      return all.subList(0, (int) Math.min(limit, all.size()));
    }
  }
}
