package io.discovery.web;

import io.discovery.api.json.Json;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silences;
import io.discovery.web.HealthSummary.Cause;
import io.discovery.web.HealthSummary.Problem;
import io.discovery.web.HealthSummary.Status;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON of {@code /v1/overview}. */
final class OverviewJson {
  /** Problems or entries in an answer; more than an operator reads. The rest is counted. */
  static final int MAX_PROBLEMS = 100;

  /** Checks that are named for one problem. */
  private static final int MAX_CAUSES = 3;

  /** Characters of a check's output or notes, and of a line of an entry. */
  private static final int MAX_TEXT = 300;

  private static final int MAX_LINE = 600;

  /** Services, machines or incidents that an entry lists. */
  private static final int MAX_NAMES = 50;

  private OverviewJson() {}

  /**
   * The health of a datacenter.
   *
   * @param problems each unhealthy service and node
   * @param report all that is wrong, grouped by cause
   */
  record Overview(
      Map<String, Long> services,
      Map<String, Long> nodes,
      int omitted,
      List<ProblemJson> problems,
      ProblemReport report) {}

  /**
   * The list that the page and {@code discovery status} show.
   *
   * @param status that of the first entry, or {@code passing}
   * @param omitted number of further entries
   */
  record ProblemReport(String status, String headline, int omitted, List<ReportEntry> entries) {}

  /**
   * A cause with all that it affects.
   *
   * @param name unique among the entries of its kind
   * @param status critical, degraded, warning, unknown or maintenance
   * @param incidents ids in {@code /v1/notify/status}
   * @param acknowledged whether it has incidents, and all are acknowledged
   * @param service only for the kind {@code service}
   * @param rollouts the services whose failed or held rollouts belong to the entry
   */
  record ReportEntry(
      String kind,
      String name,
      String status,
      String summary,
      List<String> details,
      String remedy,
      String since,
      boolean sinceExact,
      List<String> services,
      List<String> machines,
      List<String> incidents,
      boolean acknowledged,
      boolean silenced,
      Optional<ProblemJson> service,
      List<String> rollouts) {}

  record ProblemJson(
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

  record CauseJson(
      String node,
      String checkId,
      String name,
      String type,
      String status,
      String notes,
      String output) {}

  static Overview of(ProblemList.View view, HealthSummary health, HealthTimeline timeline) {
    Registry registry = view.state().registry();
    List<Problem> all = health.worstFirst();
    ProblemList list = ProblemList.of(view, health, timeline);
    Map<String, Status> services = new HashMap<>();
    health.services.forEach((name, problem) -> services.put(name, problem.status()));
    return new Overview(
        counts(registry.services(), services),
        counts(registry.nodes(), health.machines),
        Math.max(0, all.size() - MAX_PROBLEMS),
        all.stream().limit(MAX_PROBLEMS).map(each -> json(each, timeline)).toList(),
        new ProblemReport(
            list.status().wireName(),
            list.headline(),
            Math.max(0, list.entries().size() - MAX_PROBLEMS),
            list.entries().stream()
                .limit(MAX_PROBLEMS)
                .map(each -> json(each, view, health, timeline))
                .toList()));
  }

  private static Map<String, Long> counts(
      Map<String, ?> registered, Map<String, Status> unhealthy) {
    long total =
        registered.size()
            + unhealthy.keySet().stream().filter(each -> !registered.containsKey(each)).count();
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("total", total);
    counts.put("passing", total - unhealthy.size());
    for (Status status :
        List.of(Status.CRITICAL, Status.DEGRADED, Status.WARNING, Status.MAINTENANCE)) {
      counts.put(status.wireName(), unhealthy.values().stream().filter(status::equals).count());
    }
    return counts;
  }

  private static ReportEntry json(
      Entry entry, ProblemList.View view, HealthSummary health, HealthTimeline timeline) {
    AlertState alerts = AlertState.in(view.state());
    List<Incident> incidents =
        alerts.incidents().values().stream().filter(entry::isReportedBy).toList();
    Entry.Affected affected = entry.affected();
    HealthTimeline.Since since = affected.since();
    return new ReportEntry(
        entry.kind().name().toLowerCase(Locale.ROOT),
        entry.name(),
        entry.status().wireName(),
        entry.text().summary(),
        entry.text().details().stream().map(each -> Json.beginning(each, MAX_LINE)).toList(),
        entry.text().remedy(),
        time(since),
        since != null && since.exact(),
        affected.services().stream().limit(MAX_NAMES).toList(),
        affected.machines().stream().limit(MAX_NAMES).toList(),
        incidents.stream().limit(MAX_NAMES).map(Incident::id).toList(),
        !incidents.isEmpty()
            && incidents.stream().allMatch(each -> each.isAcknowledged(view.now())),
        new Silences(alerts, view.now())
            .cover(
                entry.kind() == Entry.Kind.RISK ? List.of() : affected.machines(),
                affected.services()),
        Optional.ofNullable(health.services.get(FoldedNames.fold(entry.name())))
            .filter(_ -> entry.kind() == Entry.Kind.SERVICE)
            .map(each -> json(each, timeline)),
        entry
            .withParts()
            .filter(each -> each.kind() == Entry.Kind.ROLLOUT)
            .flatMap(each -> each.affected().services().stream())
            .limit(MAX_NAMES)
            .toList());
  }

  private static ProblemJson json(Problem problem, HealthTimeline timeline) {
    HealthTimeline.Since since = timeline.since(problem.causes(), problem.answered() == 0);
    return new ProblemJson(
        problem.ofNode() ? "node" : "service",
        problem.name(),
        problem.status().wireName(),
        problem.instances(),
        problem.answered(),
        time(since),
        since != null && since.exact(),
        problem.index(),
        problem.causes().size(),
        problem.causes().stream().limit(MAX_CAUSES).map(OverviewJson::json).toList());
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

  private static String time(HealthTimeline.@Nullable Since since) {
    return since == null ? "" : Instant.ofEpochMilli(since.millis()).toString();
  }
}
