package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Runs simulations on several threads. */
public final class ParallelRuns {
  /**
   * At least this number of runs is an hour of simulated time; each is a little shorter than three
   * minutes.
   */
  static final int RUNS_PER_HOUR = 22;

  private static final int THREADS = Integer.getInteger("simulator.threads", 2);
  private static final double NANOS = 1e9;

  private final long first;
  private final long count;
  private final AtomicLong next = new AtomicLong();
  private final Coverage coverage = new Coverage();
  private final Map<Long, Violation> violations = new TreeMap<>();
  private final long begun = System.nanoTime();
  private long shownAt;
  private long done;

  private ParallelRuns(long first, long count) {
    this.first = first;
    this.count = count;
  }

  /**
   * The number of seeds of a test: {@code -Dsimulator.runs}, or else {@code -Dsimulator.percent}
   * (5) of the number in the shard {@code simulations}.
   */
  public static long runs(long usual) {
    return Long.getLong(
        "simulator.runs", Math.ceilDiv(usual * Long.getLong("simulator.percent", 5), 100));
  }

  /**
   * Simulates many seeds and prints the progress.
   *
   * @return what happened in the runs
   * @throws Violation the violation of the smallest seed that has one
   */
  static Coverage simulate(long first, long count) throws InterruptedException {
    ParallelRuns runner = new ParallelRuns(first, count);
    runner.run();
    runner.show("finished");
    if (!runner.violations.isEmpty()) {
      throw runner.violations.values().iterator().next();
    }
    return runner.coverage;
  }

  /**
   * Carries out a task for each number, on all threads. An exception in one of them ends the others
   * and is thrown here; otherwise a failed thread would go unnoticed.
   */
  public static void each(long count, LongFunction<Runnable> what) throws InterruptedException {
    AtomicLong next = new AtomicLong();
    Callable<Boolean> worker =
        () -> {
          boolean finished = false;
          try {
            for (long n = next.getAndIncrement(); n < count; n = next.getAndIncrement()) {
              what.apply(n).run();
            }
            finished = true;
          } finally {
            if (!finished) {
              next.set(count);
            }
          }
          return finished;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(THREADS, worker))) {
        assertTrue(each.get());
      }
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }

  private void run() throws InterruptedException {
    each(THREADS, _ -> this::work);
  }

  private void work() {
    for (long n = next.getAndIncrement(); n < count; n = next.getAndIncrement()) {
      Coverage run = new Coverage();
      Violation violation = null;
      try {
        run = SimulationRunner.seed(first + n);
      } catch (Violation v) {
        violation = v;
      }
      ended(first + n, run, violation);
    }
  }

  private synchronized void ended(long seed, Coverage run, @Nullable Violation violation) {
    done++;
    coverage.add(run);
    if (violation != null) {
      // Runs of smaller seeds finish; larger seeds are not started any more.
      violations.put(seed, violation);
      next.set(count);
    }
    if (done * 20 / count > shownAt) {
      shownAt = done * 20 / count;
      show("running");
    }
  }

  private void show(String what) {
    double seconds = (System.nanoTime() - begun) / NANOS;
    double hours = coverage.of(Coverage.Counter.MILLIS) / 3_600_000.0;
    System.out.printf(
        "%s: %d of %d runs, %.1f simulated hours in %.0f s: %.1f simulated hours a minute, %.0f"
            + " events a second%n",
        what,
        done,
        count,
        hours,
        seconds,
        hours / seconds * 60,
        coverage.of(Coverage.Counter.EVENTS) / seconds);
  }
}
