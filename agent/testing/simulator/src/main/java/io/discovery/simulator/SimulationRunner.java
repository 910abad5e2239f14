package io.discovery.simulator;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs simulations. Each uses one thread and no clock. Runs are independent, so several threads can
 * run simulations at the same time.
 */
public final class SimulationRunner {
  /** The number of trace lines in the message of a violation. */
  private static final int LINES_SHOWN = 40;

  private SimulationRunner() {}

  /**
   * Runs the simulation of a seed.
   *
   * @return what happened in the run
   * @throws Violation if an invariant was violated; the message says which one, how to repeat the
   *     run, and how its trace ended
   */
  public static Coverage seed(long seed) {
    return seed(seed, BugSeams.SOUND);
  }

  static Coverage seed(long seed, BugSeams seams) {
    try {
      return new SimulationRun(seed, seams, FaultMix.ALL, false).run();
    } catch (Violation violation) {
      throw explained(seed, seams, violation);
    }
  }

  /** Runs a simulation and returns its trace. The last line is the violation, if there is one. */
  public static List<String> trace(long seed) {
    return trace(seed, BugSeams.SOUND);
  }

  static List<String> trace(long seed, BugSeams seams) {
    SimulationRun run = new SimulationRun(seed, seams, FaultMix.ALL, true);
    String end = "no violation";
    try {
      run.run();
    } catch (Violation violation) {
      end = String.valueOf(violation.getMessage());
    }
    List<String> lines = new ArrayList<>(run.trace());
    lines.add(end);
    return lines;
  }

  private static Violation explained(long seed, BugSeams seams, Violation violation) {
    List<String> lines = trace(seed, seams);
    List<String> last = lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
    return new Violation(
        "seed %d: %s%nto repeat the run with its whole trace: %s%nthe end of the trace:%n%s"
            .formatted(seed, violation.getMessage(), replay(seed), String.join("\n", last)),
        violation);
  }

  /** The command that prints the whole trace of a seed. */
  static String replay(long seed) {
    return "./test simulator/SimulationTest#aSeedAlwaysGivesTheSameRun -Dsimulator.seed=" + seed;
  }
}
