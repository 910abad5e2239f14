package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Runs the seeds of a simulation on several threads, and explains a violation. {@code
 * -Dsimulator.runs=N} sets the number of runs, {@code -Dsimulator.first=N} the first seed, {@code
 * -Dsimulator.threads=N} the number of threads.
 *
 * @param test the class whose method {@code aSeedAlwaysGivesTheSameRun} prints a trace
 */
public record Simulation(String test, Run run) {
  public static final long FIRST = Long.getLong("simulator.first", 1);

  private static final int THREADS = Integer.getInteger("simulator.threads", 2);

  /** The number of trace lines in the message of a violation. */
  private static final int LINES_SHOWN = 60;

  /** One run, which uses one thread and no clock. */
  public interface Run {
    Coverage of(long seed, World world);
  }

  /** Runs of the kind that the seed determines. */
  static Simulation ofClusters(BugSeams seams, FaultMix mix) {
    return new Simulation(
        "simulator/SimulationTest", (seed, world) -> SimulationRun.run(seed, world, seams, mix));
  }

  /**
   * The number of seeds of a test: {@code -Dsimulator.runs}, or else {@code -Dsimulator.percent}
   * (5) of the number in the shard {@code simulations}.
   */
  public static long runs(long usual) {
    return Long.getLong(
        "simulator.runs", Math.ceilDiv(usual * Long.getLong("simulator.percent", 5), 100));
  }

  /** Carries out a task for each seed, on all threads. After a failure no further one begins. */
  static void inParallel(Seeds seeds, LongConsumer task) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<?>> all = new ArrayList<>();
      seeds.each(seed -> all.add(threads.submit(() -> task.accept(seed))));
      for (Future<?> each : all) {
        var _ = each.get();
      }
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Requires runs without a violation, in which enough has happened: a simulation without these
   * events proves nothing.
   *
   * @param minRuns fewer runs are not enough to check how often something happens
   * @param atLeast the lowest counts in a hundred runs
   */
  public void check(Seeds seeds, int minRuns, Map<Coverage.Counter, Integer> atLeast)
      throws InterruptedException {
    Coverage all = new Coverage();
    inParallel(seeds, seed -> record(all, explained(seed), seeds.count()));
    System.out.println(all);
    long runs = seeds.count();
    atLeast.forEach((what, count) ->
        assertTrue(runs < minRuns || all.of(what) * 100 >= count * runs, what + " in " + all));
  }

  private static synchronized void record(Coverage all, Coverage run, long count) {
    all.add(run);
    long done = all.of(Coverage.Counter.RUNS);
    if (done == count || done % Math.ceilDiv(count, 20) == 0) {
      double hours = all.of(Coverage.Counter.MILLIS) / 3_600_000.0;
      System.out.printf("%d of %d runs, %.1f simulated hours%n", done, count, hours);
    }
  }

  /** Makes the run of a seed, without a trace. */
  public Coverage run(long seed) {
    return run.of(seed, new World(seed, false));
  }

  /** The message of a violation also says how to repeat the run, and how its trace ended. */
  public Coverage explained(long seed) {
    try {
      return run(seed);
    } catch (Violation violation) {
      List<String> lines = trace(seed);
      List<String> last = lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
      throw new Violation(
          "seed %d: %s%nto repeat the run with its whole trace: %s%nthe end of the trace:%n%s"
              .formatted(seed, violation.getMessage(), replay(seed), String.join("\n", last)),
          violation);
    }
  }

  /** The command that prints the whole trace of a seed. */
  String replay(long seed) {
    return "./test " + test + "#aSeedAlwaysGivesTheSameRun -Dsimulator.seed=" + seed;
  }

  /**
   * Requires that a run without a violation is repeated exactly, and returns its trace. {@code
   * -Dsimulator.seed=N} selects another seed and prints the trace.
   */
  public List<String> repeated(long usualSeed) {
    long seed = Long.getLong("simulator.seed", usualSeed);
    List<String> once = trace(seed);
    if (System.getProperty("simulator.seed") != null) {
      once.forEach(System.out::println);
    }
    assertEquals(once, trace(seed));
    assertEquals("no violation", once.getLast());
    return once;
  }

  /** The last line is the violation, if there is one. */
  private List<String> trace(long seed) {
    World world = new World(seed, true);
    Seeds.Found found = new Seeds(seed, 1).search(_ -> run.of(seed, world));
    String end = found.runs() > 0 ? found.how() : "no violation";
    return Stream.concat(world.trace().stream(), Stream.of(end)).toList();
  }
}
