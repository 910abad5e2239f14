package io.discovery.simulator.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.access.AccessMode;
import io.discovery.simulator.EditedClasses;
import io.discovery.simulator.ParallelRuns;
import io.discovery.simulator.Violation;
import io.discovery.simulator.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sites. {@code -Dsimulator.runs=N} sets the number of runs, four for each hour, and {@code
 * -Dsimulator.first=N} the first seed.
 */
class AnswerSimulationTest {
  private static final long RUNS = ParallelRuns.runs(20);
  private static final long FIRST = Long.getLong("simulator.first", 1);

  /** A planted bug must be found within so many runs. */
  private static final int MAX_SEARCH = 30;

  /** Fewer runs need not reach every source. */
  private static final int MIN_TO_COUNT = 100;

  private final Path directory;
  private final AccessMode mode;

  AnswerSimulationTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    mode = new AccessMode(true, directory);
  }

  @Test
  @Tag("seeds")
  void anAnswerIsCurrentOrTheLastKnownOneOrAFailure() throws InterruptedException {
    Map<String, Long> all = new ConcurrentSkipListMap<>();
    ParallelRuns.each(
        RUNS, i -> () -> run(FIRST + i).forEach((what, n) -> all.merge(what, n, Long::sum)));
    System.out.println(RUNS * SiteRun.SECONDS / 3_600.0 + " simulated hours: " + all);
    List<String> expected =
        List.of("LEADER", "RELAY", "DISK", "SERVFAIL", "reported data", "reported health");
    assertTrue(RUNS < MIN_TO_COUNT || all.keySet().containsAll(expected), all.toString());
  }

  private Map<String, Long> run(long seed) {
    World world = new World(seed, Boolean.getBoolean("simulator.trace"));
    try {
      return new SiteRun(world, mode).run();
    } catch (Violation | RuntimeException e) {
      world.trace().forEach(System.out::println);
      throw new Violation(
          ("%s%nfor the trace: ./test AnswerSimulationTest -Dsimulator.first=%d"
                  + " -Dsimulator.runs=1 -Dsimulator.trace=true")
              .formatted(e, seed),
          e);
    }
  }

  @Test
  void aSeedRepeatsItsRun() {
    World one = new World(FIRST, false);
    World other = new World(FIRST, false);

    assertEquals(new SiteRun(one, mode).run(), new SiteRun(other, mode).run());
    assertEquals(one.happened(), other.happened());
  }

  @Test
  @Tag("extended")
  void thePlantedBugsOfBothCoresAreFound() throws IOException {
    EditedClasses edited =
        new EditedClasses(
            directory,
            Pattern.compile("io\\.discovery\\..*"),
            Stream.of(AnswerBug.values()).map(AnswerBug::edit).toList());
    for (AnswerBug bug : AnswerBug.values()) {
      String found =
          bug + " " + edited.call(AnswerSimulationTest.class, "search", bug.name(), directory);
      System.out.println(found);
      assertTrue(found.contains(bug.violation), found);
    }
  }

  /** Runs among the edited classes. */
  static String search(String name, Path directory) throws IOException {
    AnswerBug bug = AnswerBug.valueOf(name);
    AccessMode mode = new AccessMode(true, directory);
    AnswerBug.PLANTED.set(bug);
    for (int i = 0; i < MAX_SEARCH; i++) {
      try {
        var _ = new SiteRun(new World(FIRST + i, false), mode).runWithOnly(bug.provokedBy);
      } catch (Violation e) {
        return "in run " + (i + 1) + ": " + e.getMessage();
      }
    }
    return "is not found";
  }
}
