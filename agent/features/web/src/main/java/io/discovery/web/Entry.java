package io.discovery.web;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.notify.part.Incident;
import io.discovery.web.HealthSummary.Status;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the {@link ProblemList}: a cause with all that it affects.
 *
 * @param name unique among the entries of its kind
 * @param parts the entries that this one stands for besides, because they have the same cause
 */
record Entry(
    Kind kind, String name, Status status, Text text, Affected affected, List<Entry> parts) {
  /** Names in a summary, as in the subject of a message. */
  static final int NAMED = 3;

  /** Most lines of one sort among the details. */
  static final int LINES = 3;

  /** Of entries with the same status and loss, those of an earlier kind are first. */
  enum Kind {
    LEADER,
    SERVICE,
    /** Machines with the same failure. */
    MACHINES,
    /** Machines that have left the catalog, and can be retired. */
    ABSENT,
    /** A {@link io.discovery.catalog.alerts.MachineService}, or the checks of Puppet's runs. */
    AGENTS,
    NOTIFICATIONS,
    ROLLOUT,
    MISSING,
    RISK,
    /** An open incident whose failure does not show at this moment. */
    INCIDENT,
    ACCESS
  }

  /** What an operator reads. The remedy may be empty. */
  record Text(String summary, List<String> details, String remedy) {}

  /**
   * What an entry is about.
   *
   * @param loss sum over its services of the share of instances that they have lost
   * @param since null if it is unknown
   */
  record Affected(
      List<String> services,
      List<String> machines,
      double loss,
      HealthTimeline.@Nullable Since since) {
    static final Affected NOTHING = new Affected(List.of(), List.of(), 0, null);

    /** Without a loss of instances. */
    static Affected of(List<String> services, List<String> machines, long sinceMillis) {
      return new Affected(services, machines, 0, new HealthTimeline.Since(sinceMillis, true));
    }
  }

  Entry(Kind kind, String name, Status status, Text text, Affected affected) {
    this(kind, name, status, text, affected, List.of());
  }

  /** This entry and its parts. */
  Stream<Entry> withParts() {
    return Stream.concat(Stream.of(this), parts.stream().flatMap(Entry::withParts));
  }

  /** Whether the incident reports this entry, or a part of it. */
  boolean isReportedBy(Incident incident) {
    return withParts().anyMatch(each -> each.isItselfReportedBy(incident));
  }

  private boolean isItselfReportedBy(Incident incident) {
    if (kind == Kind.INCIDENT) {
      return incident.id().equals(name);
    }
    boolean ofMachines = kind == Kind.MACHINES || kind == Kind.ABSENT;
    return switch (incident.kind()) {
      case SERVICE ->
          incident.services().stream().anyMatch(this::hasService)
              && (kind == Kind.SERVICE
                  || kind == Kind.AGENTS
                  || (ofMachines && sharesMachine(incident)));
      case MACHINES -> ofMachines && sharesMachine(incident);
      case MISSING -> kind == Kind.MISSING;
      case ROLLOUT ->
          kind == Kind.ROLLOUT && incident.services().stream().anyMatch(this::hasService);
      case RISK -> kind == Kind.RISK && incident.members().contains(name);
    };
  }

  boolean hasService(String service) {
    return affected.services().stream().anyMatch(service::equalsIgnoreCase);
  }

  private boolean sharesMachine(Incident incident) {
    Set<String> theirs =
        incident.machines().stream().map(FoldedNames::fold).collect(Collectors.toSet());
    return affected.machines().stream().map(FoldedNames::fold).anyMatch(theirs::contains);
  }
}
