package io.discovery.web;

import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.shell.ShellWords;
import io.discovery.document.text.Phrases;
import io.discovery.web.HealthSummary.Cause;
import io.discovery.web.HealthSummary.Problem;
import io.discovery.web.HealthSummary.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** An entry for each service with a failure that no machine explains. */
record ServiceEntries(HealthSummary health, HealthTimeline timeline) {
  Stream<Entry> all() {
    return health.services.values().stream()
        .filter(each -> !each.name().equals(Risk.SERVICE) && !ownCauses(each).isEmpty())
        .map(this::entry);
  }

  /** The results of checks on a failed machine are outdated, or follow from its failure. */
  private List<Cause> ownCauses(Problem service) {
    return service.causes().stream()
        .filter(each -> {
          Problem node = health.nodes.get(FoldedNames.fold(each.node()));
          boolean ofNode = each.check().serviceId().isEmpty() && each.absence() == null;
          return node == null
              || !(ofNode
                  || node.status() == Status.CRITICAL
                  || node.status() == Status.MAINTENANCE);
        })
        .toList();
  }

  private Entry entry(Problem service) {
    List<Cause> causes = ownCauses(service);
    List<String> machines = causes.stream().map(Cause::node).distinct().toList();
    String where = Phrases.list(machines, Entry.NAMED);
    Status status = service.status();
    boolean fails = status == Status.CRITICAL || status == Status.DEGRADED;
    Optional<MachineService> own = MachineService.of(service.name());
    Entry.Kind kind = Entry.Kind.AGENTS;
    String summary;
    if (own.isPresent() && status != Status.MAINTENANCE) {
      boolean critical =
          causes.stream().anyMatch(each -> each.check().status() == CheckStatus.CRITICAL);
      summary = critical ? own.get().failure(where) : service.name() + " has a warning on " + where;
      status = Status.WARNING;
    } else if (fails
        && causes.stream().allMatch(each -> each.check().type().equals(Check.PUPPET))) {
      summary = "the check of Puppet's runs fails on " + where;
    } else {
      kind = Entry.Kind.SERVICE;
      summary = service.name() + " " + predicate(service) + ": " + inDns(service);
    }
    String remedy =
        status == Status.MAINTENANCE
            ? ""
            : "run: " + ShellWords.of("discovery", "why", service.name());
    boolean serves = kind == Entry.Kind.SERVICE;
    return new Entry(
        kind,
        service.name(),
        status,
        new Entry.Text(summary, details(causes), remedy),
        new Entry.Affected(
            List.of(service.name()),
            machines,
            serves ? loss(service) : 0,
            timeline.since(service.causes(), serves && status == Status.CRITICAL)));
  }

  private static String predicate(Problem service) {
    return switch (service.status()) {
      case CRITICAL -> "is down";
      case DEGRADED -> "is degraded";
      case WARNING -> "has a warning";
      case MAINTENANCE, UNKNOWN, PASSING ->
          switch (service.causes().getFirst().check().type()) {
            case Check.WEIGHT ->
                service.answered() < service.instances() ? "is drained" : "has a changed weight";
            case Check.ANNOUNCEMENT -> "waits for Puppet";
            default -> "is in maintenance";
          };
    };
  }

  private static String inDns(Problem service) {
    String count =
        service.answered() + " of " + Phrases.count(service.instances(), "instance") + " in DNS";
    return service.status() == Status.CRITICAL && service.answered() > 0
        ? count + ", only because of protect_threshold"
        : count;
  }

  /** The share of its instances that fail. DNS may answer them, because of a protect threshold. */
  static double loss(Problem service) {
    return switch (service.status()) {
      case CRITICAL -> 1;
      case DEGRADED ->
          (double)
                  service.causes().stream()
                      .map(it -> List.of(it.node(), it.instance()))
                      .distinct()
                      .count()
              / service.instances();
      case WARNING, UNKNOWN, MAINTENANCE, PASSING -> 0;
    };
  }

  /** The outputs of the checks, each with the machines that have it, and then their notes. */
  static List<String> details(List<Cause> causes) {
    Map<String, SortedSet<String>> byText = new LinkedHashMap<>();
    for (Cause each : causes) {
      Check check = each.check();
      String text =
          check.output().isBlank()
              ? "check \"%s\" is %s".formatted(check.name(), check.status().wireName())
              : check.output().strip();
      byText.computeIfAbsent(text, _ -> new TreeSet<>()).add(each.node());
    }
    Stream<String> outputs =
        byText.entrySet().stream()
            .limit(Entry.LINES)
            .map(each -> Phrases.list(each.getValue(), Entry.NAMED) + ": " + each.getKey());
    return Stream.concat(outputs, notes(causes)).toList();
  }

  static Stream<String> notes(List<Cause> causes) {
    return causes.stream()
        .map(each -> each.check().notes())
        .filter(each -> !each.isBlank())
        .distinct()
        .limit(Entry.LINES)
        .map(each -> "Notes: " + each);
  }
}
