package io.discovery.web;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.shell.ShellWords;
import io.discovery.document.text.Phrases;
import io.discovery.rolling.part.RollingState;
import io.discovery.web.HealthSummary.Cause;
import io.discovery.web.HealthSummary.Problem;
import io.discovery.web.HealthSummary.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One entry for all machines with the same failure, with the services that it affects.
 *
 * @param now the cluster time
 */
record MachineEntries(Snapshot state, HealthSummary health, HealthTimeline timeline, long now) {
  private static final int SERVICES_LISTED = 10;

  /** Fewer machines often have some metadata in common by chance. */
  private static final int MANY = 3;

  /**
   * What machines have in common.
   *
   * @param name of its entry, which scripts may read
   * @param one the predicate for one machine
   * @param cause empty if the predicate or the outputs of the checks tell it
   * @param remedy empty if the outputs of the checks have to tell it
   */
  private record Failure(
      Entry.Kind kind,
      String name,
      Status status,
      String one,
      String several,
      String cause,
      String remedy) {
    Failure(Entry.Kind kind, Status status, String one, String several, String remedy) {
      this(kind, one, status, one, several, "", remedy);
    }

    static Failure down(Entry.Kind kind, String name, Status status, String cause, String remedy) {
      String planned = status == Status.MAINTENANCE ? " in maintenance" : "";
      return new Failure(
          kind, name + planned, status, "is down" + planned, "are down" + planned, cause, remedy);
    }
  }

  Stream<Entry> all() {
    Map<String, Failure> byNode = new HashMap<>();
    Map<Failure, List<Problem>> nodes = new LinkedHashMap<>();
    health.nodes.forEach((name, node) -> {
      Failure failure = failure(node);
      byNode.put(name, failure);
      nodes.computeIfAbsent(failure, _ -> new ArrayList<>()).add(node);
    });
    Map<Failure, List<Problem>> services = new HashMap<>();
    for (Problem service : health.services.values()) {
      if (MachineService.of(service.name()).isEmpty()) {
        service.causes().stream()
            .filter(each -> each.check().serviceId().isEmpty())
            .flatMap(each -> Stream.ofNullable(byNode.get(FoldedNames.fold(each.node()))))
            .distinct()
            .forEach(each -> services.computeIfAbsent(each, _ -> new ArrayList<>()).add(service));
      }
    }
    return nodes.entrySet().stream()
        .map(
            it -> entry(it.getKey(), it.getValue(), services.getOrDefault(it.getKey(), List.of())));
  }

  private Failure failure(Problem node) {
    Status status = node.status();
    Cause first = node.causes().getFirst();
    Absence absence = first.absence();
    if (status == Status.CRITICAL && RollingState.in(state).isRebooting(node.name(), now)) {
      return new Failure(
          Entry.Kind.MACHINES,
          Status.MAINTENANCE,
          "reboots in its turn",
          "reboot in their turns",
          "");
    }
    if (absence != null) {
      boolean stopped = absence.cause() == Absence.Cause.SHUT_DOWN;
      return Failure.down(
          Entry.Kind.ABSENT,
          stopped ? "is shut down" : "is absent",
          status,
          stopped ? "The agent was stopped." : "The node was removed from the catalog.",
          "start the machine");
    }
    if (status == Status.MAINTENANCE) {
      return new Failure(
          Entry.Kind.MACHINES, status, "is in maintenance", "are in maintenance", "");
    }
    // The reason is among the notes of the entry.
    if (node.causes().stream().anyMatch(each -> !SerfHealth.refusal(each.check()).isEmpty())) {
      return new Failure(
          Entry.Kind.MACHINES,
          status,
          "is refused by the servers",
          "are refused by the servers",
          "correct the cause of the refusal");
    }
    if (node.causes().stream().anyMatch(each -> SerfHealth.isUnknown(each.check()))) {
      return new Failure(
          Entry.Kind.MACHINES,
          status,
          "cannot report its health",
          "cannot report their health",
          "run \"discovery doctor\" on the machine");
    }
    if (node.causes().stream().anyMatch(each -> each.check().id().equals(Check.SERF_HEALTH))) {
      return Failure.down(
          Entry.Kind.MACHINES,
          "is unreachable",
          status,
          "The agent does not answer.",
          "check the machine, its network and its agent");
    }
    String check =
        (status == Status.CRITICAL ? "the critical check " : "a warning of the check ")
            + first.check().id();
    return new Failure(Entry.Kind.MACHINES, status, "has " + check, "have " + check, "");
  }

  private Entry entry(Failure failure, List<Problem> nodes, List<Problem> affected) {
    List<String> machines = nodes.stream().map(Problem::name).toList();
    List<Cause> causes = nodes.stream().flatMap(each -> each.causes().stream()).toList();
    List<Problem> services =
        affected.stream()
            .sorted(Comparator.comparingDouble(each -> (double) each.answered() / each.instances()))
            .toList();
    List<Problem> down =
        services.stream().filter(each -> each.status() == Status.CRITICAL).toList();
    boolean one = machines.size() == 1;
    String summary =
        one
            ? "machine " + machines.getFirst() + " " + failure.one()
            : machines.size() + " machines " + failure.several();
    if (!down.isEmpty()) {
      summary =
          Phrases.list(names(down), Entry.NAMED)
              + (down.size() == 1 ? " is" : " are")
              + " down: "
              + summary;
    }
    List<String> details = new ArrayList<>();
    if (!one) {
      details.add("Machines: " + Phrases.list(machines, Entry.NAMED) + commonMeta(machines));
    }
    if (!failure.cause().isEmpty()) {
      details.add(failure.cause());
    }
    if (!services.isEmpty()) {
      List<String> counts =
          services.stream()
              .map(it -> "%s %d of %d".formatted(it.name(), it.answered(), it.instances()))
              .toList();
      details.add("Instances in DNS: " + Phrases.list(counts, SERVICES_LISTED));
    }
    String remedy = failure.remedy();
    if (remedy.isEmpty()) {
      details.addAll(ServiceEntries.details(causes));
    } else {
      Stream<Cause> ofDown = down.stream().flatMap(each -> each.causes().stream());
      ServiceEntries.notes(Stream.concat(ofDown, causes.stream()).toList()).forEach(details::add);
      remedy +=
          "; if it is gone for good, run: "
              + ShellWords.of("discovery", "retire", one ? machines.getFirst() : "NODE");
    }
    double loss = services.stream().mapToDouble(ServiceEntries::loss).sum();
    return new Entry(
        failure.kind(),
        failure.name(),
        status(failure.status(), services),
        new Entry.Text(summary, details, remedy),
        new Entry.Affected(names(services), machines, loss, timeline.since(causes, false)));
  }

  /** A machine's entry is as bad as its services: with only_passing, its warning can fail them. */
  private static Status status(Status own, List<Problem> services) {
    return own == Status.MAINTENANCE
        ? own
        : services.stream()
            .map(Problem::status)
            .min(Comparator.naturalOrder())
            .orElse(Status.WARNING);
  }

  private static List<String> names(List<Problem> all) {
    return all.stream().map(Problem::name).toList();
  }

  /** Metadata that these machines have and no other, such as their rack; empty if there is none. */
  private String commonMeta(List<String> machines) {
    Registry registry = state.registry();
    List<NodeEntry> failed =
        machines.stream().flatMap(each -> registry.node(each).stream()).toList();
    if (failed.size() < MANY) {
      return "";
    }
    for (Map.Entry<String, String> meta : failed.getFirst().node().value().meta().entrySet()) {
      Predicate<NodeEntry> has =
          it -> meta.getValue().equals(it.node().value().meta().get(meta.getKey()));
      if (failed.stream().allMatch(has)
          && registry.nodes().values().stream().filter(has).count() == failed.size()) {
        return "; all that have " + meta.getKey() + "=" + meta.getValue();
      }
    }
    return "";
  }
}
