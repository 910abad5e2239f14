package io.discovery.api;

import io.discovery.api.HealthSummary.Cause;
import io.discovery.api.HealthSummary.Problem;
import io.discovery.api.HealthSummary.Status;
import io.discovery.catalog.FoldedNames;
import io.discovery.catalog.InstanceKey;
import io.discovery.catalog.NodeEntry;
import io.discovery.catalog.Registry;
import io.discovery.catalog.Service;
import io.discovery.catalog.ServiceEntry;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/overview}: the health of the whole catalog in answers whose size does not depend on
 * its size.
 */
record OverviewEndpoints(Supplier<HistoryRecorder> recorder, boolean onlyPassing) {
  /** Problems in an answer; more than an operator reads. The rest is counted. */
  static final int MAX_PROBLEMS = 100;

  /** Checks that are named for one problem. */
  private static final int MAX_CAUSES = 3;

  /** Characters of a check's output or notes. */
  private static final int MAX_TEXT = 300;

  private static final int MAX_TAGS = 8;

  CatalogRead problems() {
    return read((snapshot, out) -> problems(snapshot.registry(), out));
  }

  /** Accepts {@code search}, a part of a name or tag, and {@code limit}. */
  CatalogRead services(Query query) {
    Selection wanted = Selection.of(query);
    return read((snapshot, out) -> services(snapshot.registry(), wanted, out));
  }

  /** Accepts {@code search}, a part of a name or address, and {@code limit}. */
  CatalogRead nodes(Query query) {
    Selection wanted = Selection.of(query);
    return read((snapshot, out) -> nodes(snapshot.registry(), wanted, out));
  }

  private static CatalogRead read(CatalogRead.Body body) {
    return new CatalogRead(
        List.of(new Topic.Checks(), new Topic.Services(), new Topic.Nodes()),
        CatalogRead.Part.REGISTRY,
        body);
  }

  private ResponseContent problems(Registry registry, JsonText out) throws IOException {
    HealthSummary summary = new HealthSummary(registry, onlyPassing);
    counts(out.object().name("Services"), registry.services().size(), summary.services);
    counts(out.name("Nodes"), registry.nodes().size(), summary.nodes);
    List<Problem> all = summary.worstFirst();
    out.number("Omitted", Math.max(0, all.size() - MAX_PROBLEMS)).name("Problems").list();
    HealthTimeline timeline = recorder.get().timeline();
    for (Problem each : all.subList(0, Math.min(all.size(), MAX_PROBLEMS))) {
      problem(out, each, timeline);
    }
    return ResponseContent.json(out.endList().end());
  }

  private static void counts(JsonText out, int total, Map<String, Problem> problems)
      throws IOException {
    out.object().number("total", total).number("passing", total - problems.size());
    for (Status status : Status.values()) {
      if (status != Status.PASSING) {
        long count = problems.values().stream().filter(each -> each.status() == status).count();
        out.number(status.wireName(), count);
      }
    }
    out.end();
  }

  private static void problem(JsonText out, Problem problem, HealthTimeline timeline)
      throws IOException {
    // A service is down since its last instance failed; anything else since its first cause.
    Comparator<HealthTimeline.Since> order = Comparator.comparingLong(HealthTimeline.Since::millis);
    HealthTimeline.Since since =
        problem.causes().stream()
            .map(each -> timeline.since(each.node(), each.check().id()))
            .filter(Objects::nonNull)
            .min(!problem.ofNode() && problem.answered() == 0 ? order.reversed() : order)
            .orElse(null);
    out.object()
        .text("Kind", problem.ofNode() ? "node" : "service")
        .text("Name", problem.name())
        .text("Status", problem.status().wireName())
        .number("Instances", problem.instances())
        .number("Answered", problem.answered())
        .text("Since", since == null ? "" : Instant.ofEpochMilli(since.millis()).toString())
        .flag("SinceExact", since != null && since.exact())
        .number("Index", problem.index())
        .number("CheckCount", problem.causes().size())
        .name("Checks")
        .list();
    for (Cause each : problem.causes().stream().limit(MAX_CAUSES).toList()) {
      out.object()
          .text("Node", each.node())
          .text("CheckID", each.check().id())
          .text("Name", each.check().name())
          .text("Type", each.check().type())
          .text("Status", each.check().status().wireName())
          .text("Notes", beginning(each.check().notes()))
          .text("Output", beginning(each.check().output()))
          .end();
    }
    out.endList().end();
  }

  private static String beginning(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…";
  }

  private ResponseContent services(Registry registry, Selection wanted, JsonText out)
      throws IOException {
    Map<String, Problem> problems = new HealthSummary(registry, onlyPassing).services;
    List<Map.Entry<String, ServiceEntry>> found =
        worstFirst(
            registry.services(),
            problems,
            each ->
                wanted.matches(each.name())
                    || tags(registry, each).stream().anyMatch(wanted::matches));
    out.object().number("Total", found.size()).name("Services").list();
    for (Map.Entry<String, ServiceEntry> each : wanted.first(found)) {
      Problem problem = problems.get(each.getKey());
      int instances = each.getValue().instances().size();
      out.object()
          .text("Name", each.getValue().name())
          .text("Status", statusOf(problem).wireName())
          .number("Instances", instances)
          .number("Answered", problem == null ? instances : problem.answered())
          .texts("Tags", tags(registry, each.getValue()).stream().limit(MAX_TAGS).toList())
          .end();
    }
    return ResponseContent.json(out.endList().end());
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

  private ResponseContent nodes(Registry registry, Selection wanted, JsonText out)
      throws IOException {
    Map<String, Problem> problems = new HealthSummary(registry, onlyPassing).nodes;
    List<Map.Entry<String, NodeEntry>> found =
        worstFirst(
            registry.nodes(),
            problems,
            each ->
                wanted.matches(each.node().value().name())
                    || wanted.matches(each.node().value().address()));
    out.object().number("Total", found.size()).name("Nodes").list();
    for (Map.Entry<String, NodeEntry> each : wanted.first(found)) {
      out.object()
          .text("Name", each.getValue().node().value().name())
          .text("Status", statusOf(problems.get(each.getKey())).wireName())
          .text("Address", each.getValue().node().value().address())
          .number("Instances", each.getValue().services().size())
          .end();
    }
    return ResponseContent.json(out.endList().end());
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
