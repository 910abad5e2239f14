package io.discovery.catalog.change.expected;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.RegistryChange;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.expected.ExpectedState;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ends timed maintenance in place of an agent that is down. Times are wall-clock times, in ms since
 * the epoch.
 */
public final class TimedMaintenance {

  private TimedMaintenance() {}

  /** When the next one ends; {@link Long#MAX_VALUE} without any. */
  public static long nextEnd(Snapshot state) {
    if (state.featureLevel() < FeatureLevel.EXPECTED) {
      return Long.MAX_VALUE;
    }
    return Stream.concat(
            failed(state).flatMap(TimedMaintenance::checks),
            state.expected().absences().values().stream().flatMap(each -> each.checks().stream()))
        .mapToLong(TimedMaintenance::endOf)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** When the maintenance of this check ends; {@link Long#MAX_VALUE} if it has no end. */
  public static long endOf(Check check) {
    return Absence.isMaintenance(check) ? check.decided().until() : Long.MAX_VALUE;
  }

  static ExpectedState endOfAbsent(ExpectedState state, long now) {
    Predicate<Check> isOver = check -> endOf(check) <= now;
    ExpectedState next = state;
    for (Absence each : state.absences().values()) {
      if (each.checks().stream().anyMatch(isOver)) {
        next = next.plus(each.withoutChecks(isOver));
      }
    }
    return next;
  }

  static Command.Result endOfFailed(Snapshot state, RegistryChange change, long now) {
    for (NodeEntry node : failed(state).toList()) {
      for (Check over : checks(node).filter(each -> endOf(each) <= now).toList()) {
        var _ = change.removeCheck(node.node().value().name(), over.id());
      }
    }
    return Command.Result.DONE;
  }

  private static Stream<NodeEntry> failed(Snapshot state) {
    return state.registry().nodes().values().stream().filter(NodeChanges::hasFailed);
  }

  private static Stream<Check> checks(NodeEntry node) {
    return node.checks().values().stream().map(Versioned::value);
  }
}
