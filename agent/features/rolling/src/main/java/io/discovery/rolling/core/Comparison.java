package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.rolling.part.Doubt;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares a machine whose changed instances pass their checks with its {@link Baseline}. Only what
 * has become worse is a {@link Doubt}.
 */
final class Comparison {
  private final Observations machine;
  private final long from;
  private final Map<Doubt, String> found = new EnumMap<>(Doubt.class);
  private final List<String> watched = new ArrayList<>();
  private boolean connecting;
  private boolean measuring;
  private boolean refused;

  /**
   * Compares now.
   *
   * @param lost ids of the instances that are no longer declared
   * @param from older results do not count; monotonic, ns
   */
  Comparison(LocalTurn turn, List<String> lost, Observations machine, long from) {
    this.machine = machine;
    this.from = from;
    if (!lost.isEmpty()) {
      found.put(Doubt.REMOVED, "the Puppet catalog no longer declares " + String.join(", ", lost));
    }
    Baseline baseline = turn.evidence().baseline();
    if (baseline != null && !turn.order().awaited().isEmpty()) {
      turn.order()
          .awaited()
          .forEach(id -> compare(id, baseline.before(id, turn.progress().result())));
      baseline.others().forEach(this::compareOther);
    }
  }

  private void compare(String id, Baseline.@Nullable Before before) {
    InstanceHealth health = machine.health(id);
    if (before == null || health == null) {
      return;
    }
    InstanceHealth.Traits now = health.traits();
    if (now.checks() < before.checks()) {
      found.put(
          Doubt.FEWER_CHECKS,
          "%s has lost checks, %d of %d"
              .formatted(id, before.checks() - now.checks(), before.checks()));
    }
    if (before.direct() && !now.redirect().isEmpty()) {
      found.put(
          Doubt.REDIRECTED,
          "a check of %s is now redirected to another host, %s".formatted(id, now.redirect()));
    }
    // A standby need not listen.
    if (!before.reachedBy().isEmpty() && now.hasPort() && !now.standby()) {
      Connections attempt = machine.connections(id, from);
      connecting |= attempt == null;
      refused |= attempt != null && attempt.hasFailedFor(before.reachedBy());
      String worse = attempt == null ? "" : attempt.worseThan(before.reachedBy());
      if (!worse.isEmpty()) {
        found.put(Doubt.UNREACHABLE, id + " is unreachable: " + worse);
      }
    }
  }

  private void compareOther(String id) {
    InstanceHealth health = machine.health(id);
    if (health == null || health.traits().standby()) {
      return;
    }
    if (health.latest() == CheckStatus.CRITICAL) {
      found.put(
          Doubt.OTHER_SERVICE,
          "%s on the same machine has become critical: %s".formatted(id, health.problem()));
      watched.add(id);
    } else if (health.probedAt() < from) {
      measuring = true;
      watched.add(id);
    }
  }

  /**
   * Whether all results are there.
   *
   * @param late whether the checks of other services have had their time
   */
  boolean isComplete(boolean late) {
    return !connecting && (late || !measuring);
  }

  /** Whether a machine that could connect before has tried in vain. */
  boolean isRefused() {
    return refused;
  }

  List<Doubt> doubts() {
    return List.copyOf(found.keySet());
  }

  String problem(List<Doubt> doubts) {
    return doubts.stream().map(it -> found.getOrDefault(it, "")).collect(Collectors.joining("; "));
  }

  /** The other instances whose checks should run now. */
  List<String> watched() {
    return watched;
  }
}
