package io.discovery.timeline.core.derive;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.EventKind;
import io.discovery.timeline.core.OperatorAction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The events of a machine and its checks. Maintenance and drains are checks, too. */
final class NodeEvents {
  private NodeEvents() {}

  /** Adds what has happened to the machine, and what operators have done on it. */
  static void addCauses(NodeDiff node, EntryEvents events) {
    EventKind kind = kind(node);
    if (kind != null) {
      Event.Builder event = events.onMachine(Event.of(kind), node.name());
      if (kind == EventKind.MACHINE_LEFT) {
        boolean stopped =
            Expectations.absentOn(events.entry.after(), node.name()).stream()
                .anyMatch(it -> it.cause() == Absence.Cause.SHUT_DOWN);
        event = stopped ? event.cause(Event.Cause.MACHINE) : events.byClient(event);
      }
      events.add(event);
    }
    for (NodeDiff.CheckDiff each : node.checks) {
      Check check = each.latest();
      if (isIntervention(check)
          && !check.isDrainOfTurn()
          && hasTarget(node.after, check)
          && !isContinued(each, node.name(), events.entry.before())) {
        events.add(intervention(node.name(), check, each.after() != null, events));
      }
    }
  }

  /** Whether the check returns with its machine, which was in maintenance while it was absent. */
  private static boolean isContinued(NodeDiff.CheckDiff check, String node, Snapshot before) {
    return check.before() == null
        && Expectations.absentOn(before, node).stream().anyMatch(it -> has(it, check.latest()));
  }

  /** Adds the end of each maintenance that has expired while its machine was absent. */
  static void addExpiredMaintenance(EntryEvents events) {
    Snapshot after = events.entry.after();
    Set<List<String>> reported = new HashSet<>();
    for (Absence was : Expectations.absent(events.entry.before())) {
      Absence still = after.expected().absences().get(was.key());
      NodeEntry node = after.registry().findNode(was.node().name());
      if (node != null && !node.services().containsKey(was.service().id())) {
        node = null;
      }
      for (Check check : was.checks()) {
        boolean ended =
            node == null
                ? (still != null && !has(still, check))
                : !node.checks().containsKey(check.id());
        if (ended && isIntervention(check) && reported.add(List.of(was.key().node(), check.id()))) {
          Event.Builder end = intervention(was.node().name(), check, false, events);
          events.add(check.serviceId().isEmpty() ? end : end.service(was.service().name()));
        }
      }
    }
  }

  private static boolean has(Absence absence, Check check) {
    return absence.checks().stream().anyMatch(each -> each.id().equals(check.id()));
  }

  private static @Nullable EventKind kind(NodeDiff node) {
    if (node.after == null) {
      return EventKind.MACHINE_LEFT;
    }
    boolean failed = SerfHealth.hasFailed(node.after);
    if (failed != SerfHealth.hasFailed(node.before)) {
      return failed ? EventKind.MACHINE_FAILED : EventKind.MACHINE_RETURNED;
    }
    return node.before == null ? EventKind.MACHINE_JOINED : null;
  }

  private static boolean isIntervention(Check check) {
    return check.type().equals(Check.MAINTENANCE) || check.type().equals(Check.WEIGHT);
  }

  /** No operator has ended a maintenance that is removed with its instance or machine. */
  private static boolean hasTarget(@Nullable NodeEntry node, Check check) {
    return node != null
        && (check.serviceId().isEmpty() || node.services().containsKey(check.serviceId()));
  }

  private static Event.Builder intervention(
      String node, Check check, boolean begins, EntryEvents events) {
    OperatorAction action =
        check.type().equals(Check.MAINTENANCE)
            ? (begins ? OperatorAction.MAINTENANCE_BEGIN : OperatorAction.MAINTENANCE_END)
            : (begins ? OperatorAction.WEIGHT_BEGIN : OperatorAction.WEIGHT_END);
    Event.Builder event =
        Event.of(EventKind.OPERATOR_ACTION)
            .subject(action.label())
            .check(check.id())
            .text(begins ? Obstacle.text(check) : "");
    return check.serviceId().isEmpty()
        ? events.onMachine(event, node)
        : event.node(node).service(check.serviceName()).details(List.of(check.serviceId()));
  }

  /** Adds the results of checks that no event of the entry has as its cause. */
  static void addOtherResults(List<NodeDiff> nodes, EntryEvents events) {
    Set<List<String>> reported = new HashSet<>();
    events.all().forEach(each -> reported.add(List.of(each.node(), each.check())));
    for (NodeDiff node : nodes) {
      for (NodeDiff.CheckDiff each : node.checks) {
        Check check = each.after();
        if (check != null
            && isNewResult(each.before(), check)
            && !reported.contains(List.of(node.name(), check.id()))) {
          events.add(result(check).node(node.name()));
        }
      }
    }
  }

  private static boolean isNewResult(@Nullable Check before, Check after) {
    if (isIntervention(after)
        || after.type().equals(Check.ANNOUNCEMENT)
        || isMachineFailure(before)
        || isMachineFailure(after)) {
      return false;
    }
    // A check is critical and has no output until its first result.
    boolean firstOutput =
        (before == null || before.output().isEmpty()) && !after.output().isEmpty();
    return (before != null && before.status() != after.status())
        || (firstOutput && after.status() != CheckStatus.PASSING);
  }

  private static boolean isMachineFailure(@Nullable Check check) {
    return check != null
        && check.id().equals(Check.SERF_HEALTH)
        && check.status() == CheckStatus.CRITICAL;
  }

  private static Event.Builder result(Check check) {
    EventKind kind =
        switch (check.status()) {
          case PASSING -> EventKind.CHECK_PASSING;
          case WARNING -> EventKind.CHECK_WARNING;
          case CRITICAL -> EventKind.CHECK_CRITICAL;
        };
    return Event.of(kind)
        .service(check.serviceName())
        .subject(check.serviceId())
        .check(check.id())
        .text(kind == EventKind.CHECK_PASSING ? "" : check.output());
  }
}
