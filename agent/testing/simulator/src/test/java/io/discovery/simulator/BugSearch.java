package io.discovery.simulator;

import java.util.Locale;

/** Searches for a run that detects a planted bug. */
final class BugSearch {
  private BugSearch() {}

  /**
   * The result of a search.
   *
   * @param runs the number of runs; 0 if the bug was not detected
   * @param how the violation
   */
  record Found(int runs, String how) {}

  static String name(Object bug) {
    return bug.toString().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Runs so many seeds from the first one on, until one has a violation. */
  static Found search(BugSeams seams, FaultMix mix, long first, int most) {
    for (int i = 0; i < most; i++) {
      try {
        var _ = new SimulationRun(first + i, seams, mix, false).run();
      } catch (Violation violation) {
        return new Found(i + 1, String.valueOf(violation.getMessage()));
      }
    }
    return new Found(0, "not detected");
  }
}
