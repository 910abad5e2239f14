package io.discovery.web;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.web.HealthSummary.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that is wrong in a datacenter, grouped by cause and ordered by harm. The page and {@code
 * discovery status} only display it. It is a function of its arguments, and needs no notifications
 * to be configured; if they are, each open incident belongs to an entry.
 */
record ProblemList(Status status, String headline, List<Entry> entries) {
  private static final Comparator<Entry> BY_HARM =
      Comparator.comparing(Entry::status)
          .thenComparing(each -> each.kind() != Entry.Kind.LEADER)
          .thenComparingDouble(each -> -each.affected().loss())
          .thenComparing(Entry::kind)
          .thenComparing(Entry::name);

  private static final Entry NO_LEADER =
      new Entry(
          Entry.Kind.LEADER,
          "",
          Status.CRITICAL,
          new Entry.Text(
              "the cluster has no leader",
              List.of("It accepts no changes, so the health of all services may be outdated."),
              "a majority of the servers must run and reach each other; run: discovery members"),
          Entry.Affected.NOTHING);

  private static final Entry HIDDEN =
      new Entry(
          Entry.Kind.ACCESS,
          "",
          Status.UNKNOWN,
          new Entry.Text(
              "you may not read all services and machines",
              List.of(),
              "use a token with service:read and node:read for all names"),
          Entry.Affected.NOTHING);

  /**
   * What a server knows, as one client may see it.
   *
   * @param whole whether the client may read all services and nodes
   * @param now ms since the epoch
   */
  record View(Snapshot state, boolean hasLeader, boolean whole, long now) {}

  static ProblemList of(View view, HealthSummary health, HealthTimeline timeline) {
    Snapshot state = view.state();
    long now = timeline.wallTimes().clusterTime(view.now());
    ClusterEntries cluster = new ClusterEntries(state, timeline, now);
    List<Entry> all = new ArrayList<>(cluster.all());
    new ServiceEntries(health, timeline).all().forEach(all::add);
    new MachineEntries(state, health, timeline, now).all().forEach(all::add);
    cluster.rollouts(/* failed= */ true).forEach(turn -> addFailedTurn(all, turn));
    List<Entry> others =
        AlertState.in(state).incidents().values().stream()
            .filter(incident -> all.stream().noneMatch(each -> each.isReportedBy(incident)))
            .map(ProblemList::stillOpen)
            .toList();
    all.addAll(others);
    if (!view.hasLeader()) {
      all.add(NO_LEADER);
    }
    if (!view.whole()) {
      all.add(HIDDEN);
    }
    all.sort(BY_HARM);
    Status status = all.isEmpty() ? Status.PASSING : all.getFirst().status();
    return new ProblemList(
        status,
        view.hasLeader() ? headline(status, all, health, state) : "The cluster has no leader",
        List.copyOf(all));
  }

  /**
   * A failed turn, the failure of its instance and that of its Puppet run have one cause. The most
   * harmful of their entries stands for all; the outage of a further service keeps its own.
   */
  private static void addFailedTurn(List<Entry> all, Entry turn) {
    List<Entry> related =
        Stream.concat(Stream.of(turn), all.stream().filter(each -> failsWith(each, turn)))
            .sorted(BY_HARM)
            .toList();
    Entry first = related.getFirst();
    List<Entry> added =
        related.stream()
            .skip(1)
            .filter(each -> each.kind() == Entry.Kind.ROLLOUT || each.kind() == Entry.Kind.AGENTS)
            .toList();
    String summary = first.text().summary();
    List<String> details = new ArrayList<>(first.text().details());
    for (Entry each : added) {
      boolean isTurn = each.kind() == Entry.Kind.ROLLOUT;
      if (isTurn) {
        summary += "; " + ClusterEntries.failedTurn(each.affected().machines());
      }
      each.text().details().forEach(it -> details.add((isTurn ? "Turn of " : "Puppet on ") + it));
    }
    all.remove(first);
    all.removeAll(added);
    all.add(
        new Entry(
            first.kind(),
            first.name(),
            first.status(),
            new Entry.Text(summary, details, first.text().remedy()),
            first.affected(),
            Stream.concat(first.parts().stream(), added.stream()).toList()));
  }

  private static boolean failsWith(Entry entry, Entry turn) {
    List<String> machines = entry.affected().machines();
    return entry.status().compareTo(Status.WARNING) <= 0
        && switch (entry.kind()) {
          case SERVICE, MACHINES, ABSENT ->
              turn.affected().services().stream().anyMatch(entry::hasService)
                  && machines.containsAll(turn.affected().machines());
          // The checks of Puppet's runs.
          case AGENTS ->
              MachineService.of(entry.name()).isEmpty()
                  && turn.affected().machines().containsAll(machines);
          default -> false;
        };
  }

  private static Entry stillOpen(Incident incident) {
    return new Entry(
        Entry.Kind.INCIDENT,
        incident.id(),
        Status.WARNING,
        new Entry.Text(
            "an incident is still open",
            List.of("Last message: " + incident.last().summary()),
            "run: discovery notify"),
        Entry.Affected.of(incident.services(), incident.machines(), incident.sinceMillis()));
  }

  private static String headline(
      Status status, List<Entry> all, HealthSummary health, Snapshot state) {
    int services = state.registry().services().size();
    return switch (status) {
      case CRITICAL, DEGRADED, WARNING -> failures(all, health);
      case UNKNOWN -> "The health is unknown";
      case MAINTENANCE -> "Nothing has failed; planned work is in progress";
      case PASSING ->
          services == 1
              ? "The only service is healthy"
              : "All " + services + " services are healthy";
    };
  }

  private static String failures(List<Entry> all, HealthSummary health) {
    Set<String> services = new HashSet<>();
    Set<String> machines = new HashSet<>();
    int others = 0;
    for (Entry each : all) {
      boolean fails = each.status().compareTo(Status.WARNING) < 0;
      boolean ofMachines = each.kind() == Entry.Kind.MACHINES || each.kind() == Entry.Kind.ABSENT;
      if (fails && (ofMachines || each.kind() == Entry.Kind.SERVICE)) {
        services.addAll(each.affected().services());
        machines.addAll(ofMachines ? each.affected().machines() : List.of());
      } else if (fails || each.status() == Status.WARNING) {
        others++;
      }
    }
    List<Status> statuses =
        health.services.values().stream()
            .filter(each -> services.contains(each.name()))
            .map(HealthSummary.Problem::status)
            .toList();
    return Stream.of(
            clause(
                Collections.frequency(statuses, Status.CRITICAL),
                "service is down",
                "services are down"),
            clause(
                Collections.frequency(statuses, Status.DEGRADED),
                "service is degraded",
                "services are degraded"),
            clause(machines.size(), "machine is down", "machines are down"),
            services.isEmpty()
                ? clause(others, "problem needs attention", "problems need attention")
                : clause(others, "other problem", "other problems"))
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private static String clause(int count, String one, String several) {
    return count == 0 ? "" : count + " " + (count == 1 ? one : several);
  }
}
