package io.discovery.web;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.change.expected.PuppetDeclarations;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.shell.ShellWords;
import io.discovery.document.text.Phrases;
import io.discovery.git.part.GitState;
import io.discovery.notify.core.OpenTurn;
import io.discovery.notify.part.AlertState;
import io.discovery.rolling.part.Turn;
import io.discovery.web.HealthSummary.Cause;
import io.discovery.web.HealthSummary.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The entries for what is broken although DNS may answer with all instances.
 *
 * @param now the cluster time
 */
record ClusterEntries(Snapshot state, HealthTimeline timeline, long now) {
  List<Entry> all() {
    List<Entry> all = new ArrayList<>();
    addRisks(all);
    addGit(all);
    all.addAll(rollouts(/* failed= */ false));
    addMissing(all);
    for (AlertState.Failure each : AlertState.in(state).failures().values()) {
      String remedy =
          "correct the channel, then run: "
              + ShellWords.of("discovery", "notify", "-test", each.contact());
      all.add(
          new Entry(
              Entry.Kind.NOTIFICATIONS,
              each.contact(),
              Status.WARNING,
              new Entry.Text(
                  "notifications do not reach " + each.contact(), List.of(each.text()), remedy),
              Entry.Affected.of(List.of(), List.of(), each.sinceMillis())));
    }
    return all;
  }

  /** By the ids of the checks, because an agent of a later version may report further kinds. */
  private void addRisks(List<Entry> all) {
    Map<String, List<Cause>> byId = new TreeMap<>();
    for (Instance each : state.registry().instances(Risk.SERVICE)) {
      List<Check> failing =
          each.checks().stream()
              .map(Versioned::value)
              .filter(it -> it.status() != CheckStatus.PASSING)
              .toList();
      // A machine that is down cannot withdraw its report.
      if (failing.stream()
          .noneMatch(
              it -> it.id().equals(Check.SERF_HEALTH) && it.status() == CheckStatus.CRITICAL)) {
        failing.stream()
            .filter(it -> it.id().startsWith(Risk.SERVICE + ":"))
            .forEach(it ->
                byId.computeIfAbsent(it.id(), _ -> new ArrayList<>())
                    .add(new Cause(each.node().value().name(), "", it)));
      }
    }
    byId.forEach((id, causes) -> all.add(risk(id, causes)));
  }

  private Entry risk(String id, List<Cause> causes) {
    List<String> nodes = causes.stream().map(Cause::node).toList();
    String summary =
        Stream.of(Risk.values())
            .filter(each -> each.checkId().equals(id))
            .findAny()
            .map(each -> each.summary(state.registry(), Set.copyOf(nodes)))
            .orElse(causes.getFirst().check().name());
    return new Entry(
        Entry.Kind.RISK,
        id.substring(id.indexOf(':') + 1),
        Status.WARNING,
        new Entry.Text(summary, ServiceEntries.details(causes), ""),
        new Entry.Affected(List.of(Risk.SERVICE), nodes, 0, timeline.since(causes, false)));
  }

  /** Someone who has just pushed a commit should not have to wait for the risk. */
  private void addGit(List<Entry> all) {
    SortedMap<String, Long> blocked = new TreeMap<>();
    GitState.in(state)
        .sources()
        .forEach((name, source) ->
            Optional.ofNullable(source.problem())
                .ifPresent(it -> blocked.put(name, it.sinceMillis())));
    String label = Risk.GIT.label();
    if (!blocked.isEmpty() && all.stream().noneMatch(each -> each.name().equals(label))) {
      String summary =
          Risk.GIT.summary() + " (" + Phrases.list(blocked.keySet(), Entry.NAMED) + ")";
      all.add(
          new Entry(
              Entry.Kind.RISK,
              label,
              Status.WARNING,
              new Entry.Text(summary, List.of(), "run: discovery git status"),
              Entry.Affected.of(
                  List.of(Risk.SERVICE),
                  List.of(),
                  timeline.wallTimes().of(Collections.min(blocked.values())))));
    }
  }

  /**
   * One entry for the services that wait for the same machines.
   *
   * @param failed whether those with a failed turn are wanted, or those that are only held
   */
  List<Entry> rollouts(boolean failed) {

    Map<List<OpenTurn>, List<String>> byCause = new LinkedHashMap<>();
    OpenTurn.byService(state)
        .forEach((service, open) -> {
          // A failed turn is the cause of those that wait.
          List<OpenTurn> stuck = open.stream().filter(each -> each.hasFailed(open)).toList();
          if (!failed) {
            stuck = stuck.isEmpty() ? held(open) : List.of();
          }
          if (!stuck.isEmpty()) {
            byCause.computeIfAbsent(stuck, _ -> new ArrayList<>()).add(service);
          }
        });
    return byCause.entrySet().stream()
        .map(it -> rollout(it.getValue(), it.getKey(), failed))
        .toList();
  }

  /** Those that are overdue, or else all that were postponed. */
  private List<OpenTurn> held(List<OpenTurn> open) {
    List<OpenTurn> overdue = open.stream().filter(each -> each.turn().isOverdue(now)).toList();
    return overdue.isEmpty()
        ? open.stream().filter(each -> each.turn().state() == Turn.State.PENDING).toList()
        : overdue;
  }

  private Entry rollout(List<String> services, List<OpenTurn> stuck, boolean failed) {
    List<String> nodes = stuck.stream().map(OpenTurn::node).distinct().toList();
    String summary =
        failed ? failedTurn(nodes) : "changes on " + Phrases.list(nodes, Entry.NAMED) + " are held";
    List<String> details =
        stuck.stream()
            .limit(failed ? Entry.LINES : 0)
            .map(each -> each.node() + ": " + each.turn().request().problem())
            .toList();
    return new Entry(
        Entry.Kind.ROLLOUT,
        services.getFirst(),
        failed || stuck.getFirst().turn().isOverdue(now) ? Status.WARNING : Status.MAINTENANCE,
        new Entry.Text(
            Phrases.list(services, Entry.NAMED) + ": " + summary,
            details,
            "run: discovery rolling status"),
        Entry.Affected.of(
            services,
            nodes,
            timeline
                .wallTimes()
                .of(stuck.stream().mapToLong(OpenTurn::since).min().orElseThrow())));
  }

  static String failedTurn(List<String> nodes) {
    return "the turn of " + Phrases.list(nodes, Entry.NAMED) + " has failed";
  }

  private void addMissing(List<Entry> all) {
    Map<String, List<String>> missing = PuppetDeclarations.unregistered(state);
    if (!missing.isEmpty()) {
      List<String> ids = missing.values().stream().flatMap(List::stream).distinct().toList();
      List<String> machines = List.copyOf(missing.keySet());
      String summary =
          "%s: declared by Puppet on %s, but not registered"
              .formatted(Phrases.list(ids, Entry.NAMED), Phrases.list(machines, Entry.NAMED));
      all.add(
          new Entry(
              Entry.Kind.MISSING,
              "",
              Status.WARNING,
              new Entry.Text(summary, List.of(), "on the machine, run: discovery doctor"),
              new Entry.Affected(ids, machines, 0, null)));
    }
  }
}
