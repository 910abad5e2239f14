package io.discovery.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants bugs and verifies that the simulation detects each of them. */
class PlantedBugTest {
  /**
   * The number of runs in which each bug must be detected. About two runs in a hundred detect the
   * rarest bugs, and every change of the protocol gives the seeds other runs.
   */
  private static final int RUNS = 500;

  private static final long FIRST = 1_000_000;

  /** Most bugs are detected within the first few runs. */
  private static final int RUNS_WITHOUT_BUG = 30;

  private static final int MAX_SHOWN = 100;

  /**
   * The first runs that detect the bugs which few runs detect, by name. Such a run is tried first.
   * If a change has moved it, all runs are tried in order, and the table shows the new number.
   */
  private static final Map<String, Integer> DETECTED_AT =
      Map.ofEntries(
          Map.entry("removed server not asked for consent", 50),
          Map.entry("leaving server does not object", 54),
          Map.entry("persisted without its term", 21),
          Map.entry("recovered from the longest log", 116),
          Map.entry("recovery ignores damage", 32),
          Map.entry("replaces committed entries", 79),
          Map.entry("lease kept over a pause", 213),
          Map.entry("lease valid while sending", 43),
          Map.entry("sole voter reads while sending", 146),
          Map.entry("sole voter reads from a cut log", 165),
          Map.entry("stamps before earlier stamps are applied", 43));

  @Test
  void everyPlantedBugIsDetected() throws InterruptedException {
    List<BugSeams> planted = new ArrayList<>(BrokenSafetyRule.ALL);
    planted.addAll(List.of(ServerBug.values()));
    planted.addAll(List.of(LockBug.values()));
    planted.addAll(List.of(AgentBug.values()));
    planted.addAll(List.of(RollingBug.values()));
    planted.addAll(List.of(ExternalBug.values()));
    assertDetected(
        planted,
        bug -> search(bug, kind(bug), (first, most) -> SimulationRunner.search(bug, first, most)));
  }

  @Test
  void everyBugInTheShellIsDetected(@TempDir Path directory) throws InterruptedException {
    assertDetected(
        List.of(ShellBug.values()),
        bug -> {
          try {
            PatchedShell shell =
                new PatchedShell(bug, Files.createDirectory(directory.resolve(bug.name())));
            return search(bug, bug.kind, shell::search);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static <T> void assertDetected(
      List<T> planted, Function<T, SimulationRunner.Found> search) throws InterruptedException {
    SimulationRunner.Found[] found = new SimulationRunner.Found[planted.size()];
    ParallelRuns.each(
        planted.size(), i -> () -> found[(int) i] = search.apply(planted.get((int) i)));
    List<T> missed = new ArrayList<>();
    StringBuilder table = new StringBuilder();
    for (int i = 0; i < found.length; i++) {
      table.append(line(planted.get(i), found[i]));
      if (found[i].seeds() == 0) {
        missed.add(planted.get(i));
      }
    }
    System.out.printf("%-40s  runs  violation%n%s", "planted bug", table);
    assertEquals(List.of(), missed, "not detected within " + RUNS + " runs");
  }

  private static Kind kind(BugSeams planted) {
    return switch (planted) {
      case LockBug _ -> Kind.LOCKS;
      case AgentBug _ -> Kind.AGENTS;
      case RollingBug _ -> Kind.ROLLING;
      case ExternalBug _ -> Kind.EXTERNAL;
      default -> Kind.REGISTERS;
    };
  }

  /**
   * @param runs tries so many seeds from the first one on
   */
  private static SimulationRunner.Found search(
      Object planted, Kind kind, BiFunction<Long, Integer, SimulationRunner.Found> runs) {
    long first = kind.firstSeed() + FIRST;
    int slot = DETECTED_AT.getOrDefault(name(planted), 0);
    if (slot > 0) {
      SimulationRunner.Found there = runs.apply(first + slot - 1, 1);
      if (there.seeds() > 0) {
        return new SimulationRunner.Found(slot, there.how());
      }
    }
    return runs.apply(first, RUNS);
  }

  private static String name(Object bug) {
    return bug.toString().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  @Test
  void withoutABugTheSameSeedsHaveNoViolation() throws InterruptedException {
    ParallelRuns.each(RUNS_WITHOUT_BUG, i -> () -> SimulationRunner.seed(FIRST + i));
  }

  private static String line(Object bug, SimulationRunner.Found found) {
    String how = found.how().lines().findFirst().orElse("");
    return "%-40s %5d  %s%n"
        .formatted(name(bug), found.seeds(), how.substring(0, Math.min(how.length(), MAX_SHOWN)));
  }

  @Test
  void aViolationNamesItsSeedAndTheCommandToRepeatIt() {
    Violation violation =
        assertThrows(Violation.class, () -> SimulationRunner.seed(FIRST, ServerBug.LOG_NOT_SYNCED));
    String message = String.valueOf(violation.getMessage());
    for (String part :
        List.of(
            "seed " + FIRST + ": ",
            SimulationRunner.replay(FIRST),
            "the end of the trace:",
            " LEADER leader=",
            " apply=")) {
      assertTrue(message.contains(part), message);
    }
    assertTrue(message.endsWith(message.lines().findFirst().orElse("").split(": ", 2)[1]), message);
  }
}
