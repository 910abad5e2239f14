package io.discovery.gossip.simulation;

import io.discovery.gossip.swim.SwimRules;
import org.jspecify.annotations.Nullable;

/** Searches for a run that violates an invariant. */
final class SimulationRunner {
  private SimulationRunner() {}

  /** The first violation and its seed. */
  record Found(long seed, Violation violation) {}

  static @Nullable Found search(long first, long runs, SwimRules rules) {
    for (long seed = first; seed < first + runs; seed++) {
      try {
        SimulationRun.execute(seed, rules);
      } catch (Violation e) {
        return new Found(seed, e);
      }
    }
    return null;
  }
}
