package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The machine just before the first change of a Puppet run. The run cannot alter it, as it can the
 * checks.
 *
 * @param instances of the turn, by id
 * @param others ids of the machine's other instances that were stable
 */
public record Baseline(Map<String, Before> instances, List<String> others) {
  public Baseline {
    instances = Collections.unmodifiableMap(new TreeMap<>(instances));
    others = List.copyOf(others);
  }

  /**
   * One instance.
   *
   * @param checks their number
   * @param direct whether they passed without a redirect to another host
   * @param reachedBy the machines that could connect to it
   */
  public record Before(int checks, boolean direct, List<String> reachedBy) {
    public Before {
      reachedBy = List.copyOf(reachedBy);
    }

    private Before common(Before other) {
      return new Before(
          Math.min(checks, other.checks),
          direct && other.direct,
          reachedBy.stream().filter(other.reachedBy::contains).toList());
    }
  }

  static Baseline of(Order order, Observations machine, Map<String, Connections> attempts) {
    Map<String, Before> instances = new TreeMap<>();
    for (String id : order.serviceIds()) {
      InstanceHealth health = machine.health(id);
      if (health != null) {
        boolean direct =
            health.latest() != CheckStatus.CRITICAL && health.traits().redirect().isEmpty();
        instances.put(
            id,
            new Before(
                health.traits().checks(),
                direct,
                attempts.getOrDefault(id, Connections.NONE).reached()));
      }
    }
    return new Baseline(instances, machine.stable()).without(order.serviceIds());
  }

  /** What an instance is compared with: itself, or those that the run has replaced by new ids. */
  @Nullable Before before(String id, RunResult result) {
    Before own = instances.get(id);
    return own != null
        ? own
        : instances.entrySet().stream()
            .filter(it ->
                !result.services().contains(it.getKey()) && !result.lost().contains(it.getKey()))
            .map(Map.Entry::getValue)
            .reduce(Before::common)
            .orElse(null);
  }

  Baseline without(Collection<String> ids) {
    return new Baseline(instances, others.stream().filter(id -> !ids.contains(id)).toList());
  }
}
