package io.discovery.notify.core;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.refusal.ReleasedTexts;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.text.Phrases;
import io.discovery.notify.part.Incident;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One incident for each {@link Risk}, however many agents report it. Belongs to one thread. */
final class RiskIncidents {
  private static final int NAMED = 3;
  private static final int TEXTS = 10;

  /**
   * Puppet's runs are spread over half an hour, so a commit or its revert causes about three
   * updates.
   */
  private static final long UPDATE_MILLIS = 600_000;

  private final Map<Risk, Signal> signals = new EnumMap<>(Risk.class);

  /** The machines that have last reported each risk. */
  private final Map<Risk, List<String>> lastReporters = new EnumMap<>(Risk.class);

  void decide(Decisions out) {
    List<Instance> reporters = out.state.registry().instances(Risk.SERVICE);
    for (Risk each : Risk.values()) {
      decide(out, each, nodesByText(each, reporters));
    }
  }

  private void decide(Decisions out, Risk risk, Map<String, List<String>> found) {
    Signal signal = signals.computeIfAbsent(risk, _ -> new Signal());
    signal.set(out.now, !found.isEmpty(), out.timing);
    Incident open =
        out.incidents(Incident.Kind.RISK).stream()
            .filter(each -> each.members().contains(risk.label()))
            .findAny()
            .orElse(null);
    if (!found.isEmpty()) {
      lastReporters.put(risk, found.values().stream().flatMap(List::stream).toList());
    }
    if (open == null) {
      if (signal.isSteady(out.now, out.timing) && !isSilenced(out, risk, found)) {
        out.begin(
            Incident.Kind.RISK,
            List.of(risk.label()),
            signal.changedAt(),
            report(out, risk, found));
      }
    } else if (signal.isFailing()) {
      follow(out, risk, open, found);
    } else {
      awaitEnd(out, risk, open, signal);
    }
  }

  /** A shutdown or a crash removes the report, but not its cause. */
  private void awaitEnd(Decisions out, Risk risk, Incident open, Signal signal) {
    List<String> reporters = lastReporters.computeIfAbsent(risk, _ -> namedReporters(open));
    List<String> lost = reporters.stream().filter(each -> isLost(out, each)).toList();
    if (!lost.isEmpty()) {
      signal.explain(out.now);
      boolean isExpected =
          !risk.namesObjects() && lost.stream().anyMatch(each -> isAbsent(out, each));
      if (!isExpected && out.now - signal.changedAt() >= out.timing.grace()) {
        out.endAsGone(
            open,
            "discovery: \"%s\" may persist; %s can no longer report it"
                .formatted(risk.summary(), Phrases.list(lost, NAMED)));
      }
    } else if (signal.isClear(out.now, out.timing) && !signal.isExplained(out.now, out.timing)) {
      out.end(
          open,
          "discovery: \"%s\" is over after %s"
              .formatted(risk.summary(), Phrases.duration(out.now - open.sinceMillis())),
          List.of());
    }
  }

  /** A server that has started since the last report knows only the incident's last message. */
  private static List<String> namedReporters(Incident open) {
    return ReleasedTexts.reporters(open.last().summary());
  }

  private static boolean isLost(Decisions out, String node) {
    NodeEntry entry = out.state.registry().findNode(node);
    if (entry == null) {
      return isAbsent(out, node) || out.isGone(node, "");
    }
    Versioned<Check> health = entry.checks().get(Check.SERF_HEALTH);
    return health != null && health.value().status() == CheckStatus.CRITICAL;
  }

  private static boolean isAbsent(Decisions out, String node) {
    return !Expectations.absentOn(out.state, node).isEmpty();
  }

  private static void follow(
      Decisions out, Risk risk, Incident open, Map<String, List<String>> found) {
    Decisions.Report report = report(out, risk, found);
    out.show(open, report);
    if (isSilenced(out, risk, found)) {
      return;
    }
    boolean isDetailed = risk == Risk.CONFIGURATION || risk.namesObjects();
    boolean mayUpdate =
        out.now - open.last().timeMillis() >= (isDetailed ? UPDATE_MILLIS : out.timing.update());
    boolean hasGrown =
        (open.last().extent() != null && report.size() > open.reported().size())
            || (risk.namesObjects()
                && !ReleasedTexts.namesAll(open.last().summary(), summary(out, risk, found)));
    if (mayUpdate && hasGrown) {
      out.worsen(open, report);
    } else if (out.isReminderDue(open)) {
      out.report(open, Notification.Event.REMINDER, report);
    } else if (mayUpdate && isDetailed && !report.summary().equals(open.last().summary())) {
      out.report(open, Notification.Event.UPDATE, report);
    }
  }

  /** A risk that names objects, such as datacenters, is not about the machine that reports it. */
  private static boolean isSilenced(Decisions out, Risk risk, Map<String, List<String>> found) {
    return !risk.namesObjects()
        && found.values().stream().flatMap(List::stream).allMatch(out.silences::hasNode);
  }

  /** A machine that is down cannot withdraw its report, and has an incident of its own. */
  private static Map<String, List<String>> nodesByText(Risk risk, List<Instance> reporters) {
    Map<String, List<String>> found = new TreeMap<>();
    for (Instance each : reporters) {
      List<Check> checks = each.checks().stream().map(Versioned::value).toList();
      if (checks.stream()
          .noneMatch(
              it -> it.id().equals(Check.SERF_HEALTH) && it.status() == CheckStatus.CRITICAL)) {
        checks.stream()

            // The check is registered before it gets its text.
            .filter(it -> it.id().equals(risk.checkId()) && !it.output().isEmpty())
            .forEach(it ->
                found
                    .computeIfAbsent(it.output(), _ -> new ArrayList<>())
                    .add(each.node().value().name()));
      }
    }
    return found;
  }

  private static String summary(Decisions out, Risk risk, Map<String, List<String>> found) {
    return risk.summary(
        out.state.registry(),
        found.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
  }

  private static Decisions.Report report(
      Decisions out, Risk risk, Map<String, List<String>> found) {
    List<String> nodes = found.values().stream().flatMap(List::stream).sorted().toList();
    return new Decisions.Report(
        "discovery: "
            + summary(out, risk, found)
            + ReleasedTexts.REPORTED_BY
            + Phrases.list(nodes, NAMED),
        false,
        List.of(Risk.SERVICE),
        List.of(),
        found.entrySet().stream()
            .limit(TEXTS)
            .map(each -> Phrases.list(each.getValue(), NAMED) + ": " + each.getKey())
            .toList(),
        nodes.size());
  }
}
