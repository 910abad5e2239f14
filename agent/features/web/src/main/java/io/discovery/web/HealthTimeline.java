package io.discovery.web;

import io.discovery.catalog.MapDiff;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Since when each check that fails or takes an instance out of service has its status. The catalog
 * stores no times, so they come from comparing its versions. It has at most one entry for each such
 * check. Times are ms since the epoch.
 */
final class HealthTimeline {
  /**
   * When a status began.
   *
   * @param exact false if it may have begun before its instance was first observed
   */
  record Since(long millis, boolean exact) {}

  private record Id(String node, String check) {}

  private final Map<Id, Since> since = new HashMap<>();
  private @Nullable Registry last;
  private long changes;
  private WallTimes wallTimes = WallTimes.NONE;

  /** Converts the times that the catalog does store. */
  WallTimes wallTimes() {
    return wallTimes;
  }

  void observe(long now, Registry registry, WallTimes times) {
    wallTimes = times;
    Registry before = last;
    last = registry;

    MapDiff.between(
        before == null ? Collections.emptySortedMap() : before.nodes(),
        registry.nodes(),
        (node, old, next) ->
            MapDiff.between(
                checks(old),
                checks(next),
                (id, was, is) ->
                    changed(
                        new Id(node, id),
                        was,
                        is,
                        new Since(now, was != null || isKnown(old, is)))));
  }

  /** An instance that returns with its agent may have failed long before. */
  private static boolean isKnown(@Nullable NodeEntry before, @Nullable Versioned<Check> added) {
    String id = added == null ? "" : added.value().serviceId();
    return before != null && (id.isEmpty() || before.services().containsKey(id));
  }

  private static SortedMap<String, Versioned<Check>> checks(@Nullable NodeEntry node) {
    return node == null ? Collections.emptySortedMap() : node.checks();
  }

  private void changed(
      Id id, @Nullable Versioned<Check> was, @Nullable Versioned<Check> is, Since time) {
    boolean otherStatus = was != null && is != null && was.value().status() != is.value().status();
    changes += otherStatus ? 1 : 0;
    if (is == null || !isNotable(is.value())) {
      since.remove(id);
    } else if (otherStatus || !since.containsKey(id)) {
      since.put(id, time);
    }
  }

  /** Whether the check fails, or represents a weight that an operator has set. */
  static boolean isNotable(Check check) {
    return check.status() != CheckStatus.PASSING || check.type().equals(Check.WEIGHT);
  }

  /** Null if the check was not notable when it was last observed. */
  @Nullable Since since(String node, String check) {
    return since.get(new Id(FoldedNames.fold(node), check));
  }

  /**
   * Since when instances or machines fail; null if that is unknown. Each fails since its first
   * cause.
   *
   * @param all whether the time is that of the last one instead of the first
   */
  @Nullable Since since(List<HealthSummary.Cause> causes, boolean all) {
    Comparator<Since> order = Comparator.comparingLong(Since::millis);
    Map<List<String>, Since> byInstance = new HashMap<>();
    for (HealthSummary.Cause each : causes) {
      Absence absence = each.absence();
      Since began =
          absence == null
              ? since(each.node(), each.check().id())
              : new Since(wallTimes.of(absence.sinceMillis()), true);
      if (began != null) {
        byInstance.merge(List.of(each.node(), each.instance()), began, BinaryOperator.minBy(order));
      }
    }
    return byInstance.values().stream().min(all ? order.reversed() : order).orElse(null);
  }

  /** How often a check has changed its status. */
  long changes() {
    return changes;
  }
}
