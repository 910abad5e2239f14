package io.discovery.timeline.core.derive;

import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.InstanceState;
import io.discovery.timeline.core.Event.Counts;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the registered instances of one service. It follows their changes, because counting
 * thousands of instances for each of their failures would take longer than applying these.
 */
final class Tally {
  private final boolean onlyPassing;

  /** Number of instances by their protect threshold. */
  private final TreeMap<Integer, Integer> thresholds = new TreeMap<>();

  private int registered;
  private int inService;
  private int healthy;

  Tally(List<Instance> instances, boolean onlyPassing) {
    this.onlyPassing = onlyPassing;

    instances.forEach(each -> count(each, 1));
  }

  /** Follows the change of an instance; null where it is not registered. */
  void replace(@Nullable Instance before, @Nullable Instance after) {
    count(before, -1);
    count(after, 1);
  }

  private void count(@Nullable Instance instance, int sign) {
    if (instance != null) {
      registered += sign;
      InstanceState state = InstanceState.of(instance, onlyPassing);
      inService += state == InstanceState.OUT_OF_SERVICE ? 0 : sign;
      healthy += state.isHealthy() ? sign : 0;
      int threshold = InstanceSelection.thresholdOf(instance.service().value());
      thresholds.merge(threshold, sign, Integer::sum);
      thresholds.remove(threshold, 0);
    }
  }

  /** Whether it is in DNS without the help of a protect threshold. */
  boolean isHealthy(@Nullable Instance instance) {
    return instance != null && InstanceState.of(instance, onlyPassing).isHealthy();
  }

  /** The number of those that are in service, but not healthy. */
  int failed() {
    return inService - healthy;
  }

  boolean isEmpty() {
    return registered == 0;
  }

  InstanceSelection selection() {
    return InstanceSelection.of(
        isEmpty() ? 0 : thresholds.lastKey(), healthy, inService, onlyPassing);
  }

  Counts counts(int absent) {
    return new Counts(healthy, selection().protects() ? inService : healthy, registered + absent);
  }
}
