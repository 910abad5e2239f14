package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Apply;
import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.RollingCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.rolling.Turn;
import io.discovery.localstate.CommandOutcome;
import io.discovery.simulator.agents.ServerConnection;
import io.discovery.simulator.world.RandomSource;
import io.discovery.simulator.world.World;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The machines of {@link RollingSimulationTest} on one catalog without Raft, which is many times
 * faster. Their connections lose, delay and reorder commands, and show old states. {@code
 * -Dsimulator.runs=N} sets the number of runs, {@code -Dsimulator.first=N} the first seed.
 */
class RolloutSimulationTest {
  private static final long RUNS = ParallelRuns.runs(20);
  private static final long FIRST = Long.getLong("simulator.first", 1);

  /** Fewer runs are not enough to check how often something happens. */
  private static final int MIN_TO_COUNT = 15;

  private static final long SECOND = 1_000_000_000L;
  private static final long MILLI = 1_000_000L;

  /** Ten runs are more than an hour. */
  private static final long FAULTY_NANOS = 360 * SECOND;

  /** One run. */
  private static final class Run {
    private final World world;
    private final RandomSource random;
    private final UnaryOperator<Command> bug;
    private final Coverage coverage = new Coverage();
    private final RollingMachines machines;
    private Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
    private boolean faulty = true;

    Run(long seed, UnaryOperator<Command> bug) {
      this.bug = bug;
      world = new World(seed, false);
      random = world.random();
      machines = new RollingMachines(world, _ -> new Connection(), coverage);
    }

    Coverage simulate() {
      world.runUntil(FAULTY_NANOS);
      faulty = false;
      machines.stopFaults();
      do {
        world.runUntil(world.now() + 10 * SECOND);
        Violation.unless(
            world.now() < FAULTY_NANOS + RollingMachines.MAX_COMPLETION_NANOS,
            machines::unfinished);
      } while (!machines.unfinished().isEmpty());
      coverage.add(Coverage.Counter.MILLIS, world.now() / MILLI);
      return coverage;
    }

    private long delay() {
      return random.between(0, faulty && random.oneIn(30) ? 3 * SECOND : 20 * MILLI);
    }

    private final class Connection implements ServerConnection {
      private Snapshot shown = Snapshot.EMPTY;
      private long shownUntil;
      private long cutUntil;

      @Override
      public void submit(Command command, Consumer<CommandOutcome> callback) {
        boolean lost = world.now() < cutUntil || (faulty && random.oneIn(50));
        if (!lost) {
          world.after(delay(), () -> apply(command));
        }
        // The answer may also come before the command, as a timeout does.
        world.after(
            delay() + 20 * MILLI, () -> callback.accept(new CommandOutcome.Failed("unknown")));
      }

      private void apply(Command command) {
        ApplyResult applied =
            Apply.apply(state, state.index() + 1, SECOND + world.now() / MILLI, bug.apply(command));
        state = applied.next();
        machines.check(command, state);
      }

      @Override
      public @Nullable Snapshot publishedState() {
        if (world.now() >= shownUntil) {
          shown = state;
          shownUntil = world.now() + delay();
        }
        return world.now() < cutUntil ? null : shown;
      }

      @Override
      public void cut(long nanos) {
        cutUntil = world.now() + nanos;
      }
    }
  }

  private static Coverage simulate(long seed, UnaryOperator<Command> bug) {
    try {
      return new Run(seed, bug).simulate();
    } catch (Violation e) {
      throw new AssertionError("-Dsimulator.first=" + seed + ": " + e.getMessage(), e);
    }
  }

  @Test
  @Tag("seeds")
  void noBadCommitExceedsTheBudgetAndEveryRolloutEndsOnceFaultsStop() throws InterruptedException {
    Coverage all = new Coverage();
    ParallelRuns.each(
        RUNS,
        n ->
            () -> {
              Coverage one = simulate(FIRST + n, UnaryOperator.identity());
              synchronized (all) {
                all.add(one);
              }
            });
    System.out.printf(
        "%d runs, %.1f simulated hours, %d turns, %d of them failed, %d bad commits applied%n",
        RUNS,
        all.of(Coverage.Counter.MILLIS) / 3_600_000.0,
        all.of(Coverage.Counter.TURNS_GRANTED),
        all.of(Coverage.Counter.TURNS_FAILED),
        all.of(Coverage.Counter.BAD_COMMITS));
    if (RUNS >= MIN_TO_COUNT) {
      assertTrue(all.of(Coverage.Counter.BAD_COMMITS) >= RUNS, all::toString);
    }
  }

  /** The planted bug: the servers take the failed turn of a Puppet run for done. */
  @Test
  void aFailedChangeThatFreesItsSlotIsFound() {
    UnaryOperator<Command> bug =
        command -> command instanceof RollingCommands.Declare c ? withoutFailedChanges(c) : command;
    assertThrows(
        AssertionError.class,
        () -> {
          for (long seed = 1; seed <= 20; seed++) {
            simulate(seed, bug);
          }
        });
  }

  private static Command withoutFailedChanges(RollingCommands.Declare c) {
    List<Turn.Request> kept =
        c.requests().stream()
            .filter(it -> it.state() != Turn.State.FAILED || it.run().catalogAgeMillis() == 0)
            .toList();
    return new RollingCommands.Declare(c.node(), c.version(), kept);
  }

  /** Bugs in the order of a rollout, each planted in what an agent declares. */
  enum OrderBug {
    /** A change gets the whole budget at once, as a restart does. */
    BEGINS_WIDE,
    /** A failed turn counts as one of an instance that was broken before. */
    FAILURE_STOPS_NOTHING,
    /** A turn with a doubt is complete. */
    CHECKS_ALONE_DECIDE;

    Command plant(Command command) {
      return command instanceof RollingCommands.Declare c
          ? new RollingCommands.Declare(
              c.node(), c.version(), c.requests().stream().map(this::changed).toList())
          : command;
    }

    private Turn.Request changed(Turn.Request of) {
      Turn.Run run = of.run();
      boolean excused = this == FAILURE_STOPS_NOTHING && of.state() == Turn.State.FAILED;
      boolean done = this == CHECKS_ALONE_DECIDE && !run.assessment().doubts().isEmpty();
      return new Turn.Request(
          of.id(),
          of.serviceIds(),
          of.reboot(),
          done ? Turn.State.DONE : of.state(),
          of.author(),
          of.reason(),
          of.limitMillis(),
          of.problem(),
          new Turn.Run(
              run.served(),
              this == BEGINS_WIDE ? 0 : run.catalogAgeMillis(),
              run.digest(),
              run.resources(),
              run.unfinished(),
              excused ? new Turn.Assessment(false, true, List.of()) : run.assessment()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "BEGINS_WIDE, beside the unproved change",
    "FAILURE_STOPS_NOTHING, beside the unproved change",
    "CHECKS_ALONE_DECIDE, is FAILED"
  })
  void aBugInTheOrderOfARolloutIsFound(OrderBug bug, String violation) {
    AssertionError found =
        assertThrows(
            AssertionError.class,
            () -> {
              for (long seed = 1; seed <= 40; seed++) {
                simulate(seed, bug::plant);
              }
            });
    assertTrue(String.valueOf(found.getMessage()).contains(violation), found::getMessage);
  }
}
