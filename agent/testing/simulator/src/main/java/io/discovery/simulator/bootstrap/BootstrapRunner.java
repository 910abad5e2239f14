package io.discovery.simulator.bootstrap;

import io.discovery.simulator.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs simulations in which servers form a cluster. Each uses one thread and no clock. Runs are
 * independent, so several threads can run simulations at the same time.
 */
public final class BootstrapRunner {
  /** The number of trace lines in the message of a violation. */
  private static final int LINES_SHOWN = 60;

  private BootstrapRunner() {}

  /**
   * Runs the simulation of a seed.
   *
   * @return what happened in the run
   * @throws Violation if an invariant was violated; the message says which one, how to repeat the
   *     run, and how its trace ended
   */
  public static BootstrapCoverage seed(long seed) {
    return seed(seed, BootstrapBugSeams.SOUND);
  }

  static BootstrapCoverage seed(long seed, BootstrapBugSeams seams) {
    try {
      return new BootstrapRun(seed, seams, false).run();
    } catch (Violation violation) {
      List<String> lines = trace(seed, seams);
      List<String> last = lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
      throw new Violation(
          "seed %d: %s%nto repeat the run with its whole trace: %s%nthe end of the trace:%n%s"
              .formatted(seed, violation.getMessage(), replay(seed), String.join("\n", last)),
          violation);
    }
  }

  /** Runs a simulation and returns its trace. The last line is the violation, if there is one. */
  public static List<String> trace(long seed) {
    return trace(seed, BootstrapBugSeams.SOUND);
  }

  static List<String> trace(long seed, BootstrapBugSeams seams) {
    BootstrapRun run = new BootstrapRun(seed, seams, true);
    String end = "no violation";
    try {
      var _ = run.run();
    } catch (Violation violation) {
      end = String.valueOf(violation.getMessage());
    }
    List<String> lines = new ArrayList<>(run.trace());
    lines.add(end);
    return lines;
  }

  /** The command that prints the whole trace of a seed. */
  static String replay(long seed) {
    return "./test BootstrapSimulationTest#aSeedAlwaysGivesTheSameRun -Dsimulator.seed=" + seed;
  }

  /**
   * Runs simulations with a planted bug until one of them detects it.
   *
   * @return the first violation, and the number of runs
   */
  static Found search(BootstrapBugSeams seams, long first, int most) {
    for (long seed = first; seed < first + most; seed++) {
      try {
        var _ = new BootstrapRun(seed, seams, false).run();
      } catch (Violation violation) {
        return new Found((int) (seed - first + 1), String.valueOf(violation.getMessage()));
      }
    }
    return new Found(0, "not detected");
  }

  /**
   * The result of a search.
   *
   * @param seeds the number of runs; 0 if the bug was not detected
   * @param how the violation
   */
  record Found(int seeds, String how) {}
}
