package io.discovery.simulator.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.simulator.EditedClasses;
import io.discovery.simulator.Simulation;
import io.discovery.world.Violation;
import io.discovery.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sites, one after the other. {@code -Dsimulator.runs=N} sets the number of runs, which last
 * about an hour each, and {@code -Dsimulator.first=N} the first seed.
 */
@ExtendWith(OnSimulatedHosts.class)
@SuppressWarnings("NullAway.Init") // the extension creates another instance
class SiteSimulationTest {
  private static final long RUNS = Simulation.runs(20);
  private static final long FIRST = Long.getLong("simulator.first", 1);

  /** A planted bug must be found within so many runs. */
  private static final int MAX_SEARCH = 30;

  /** Fewer runs need not reach every pair of event and state, nor every source of an answer. */
  private static final int MIN_TO_COUNT = 400;

  private Path directory;

  @BeforeEach
  void useDirectory(@TempDir Path temporary) {
    directory = temporary;
  }

  /** Notices on each change if the agent needs something that the models lack. */
  @Test
  void aNewSiteServes() {
    Map<String, Long> counts = run(new World(FIRST, false), directory, it -> it.site.run(200));
    assertTrue(counts.keySet().containsAll(List.of("REPLICA", "COPY")), counts::toString);
  }

  @Test
  @Tag("extended")
  void everyEventInEveryStateKeepsThePromises() {
    Map<String, Long> all = new TreeMap<>();
    List<String> violations = new ArrayList<>();
    for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
      World world = new World(seed, Boolean.getBoolean("simulator.trace"));
      try {
        run(world, directory, SiteRun::run).forEach((what, n) -> all.merge(what, n, Long::sum));
      } catch (Violation e) {
        violations.add(
            "seed %d, %d s: %s".formatted(seed, world.now() / Site.SECOND, e.getMessage()));
        System.out.println(violations.getLast());
        if (world.isTraced()) {
          e.printStackTrace(System.out);
          world.trace().forEach(System.out::println);
        }
      }

      System.out.printf(
          "run %d: %d s, %d events%n", seed, world.now() / Site.SECOND, world.happened());
      all.merge("seconds", world.now() / Site.SECOND, Long::sum);
    }
    List<String> missing =
        new ArrayList<>(
            List.of("LEADER", "RELAY", "DISK", "SERVFAIL", "reported data", "reported health"));
    for (Operator.Event event : Operator.Event.values()) {
      Stream.of(Operator.State.values()).forEach(state -> missing.add(Operator.pair(event, state)));
    }
    missing.removeAll(all.keySet());
    // No machine is installed without a Puppet server.
    missing.removeIf(it -> it.matches("(REINSTALLATION|NEW_MACHINE) in NO_PUPPET_SERVER"));
    System.out.println(all + "\nnever: " + missing);
    assertEquals(
        List.of(),
        violations,
        "for a trace: ./test SiteSimulationTest -Dsimulator.first=SEED"
            + " -Dsimulator.runs=1 -Dsimulator.trace=true");
    assertTrue(RUNS < MIN_TO_COUNT || missing.isEmpty(), missing::toString);
  }

  private static Map<String, Long> run(World world, Path directory, Consumer<SiteRun> how) {
    try (SiteRun run = new SiteRun(world, directory.resolve("site"))) {
      how.accept(run);
      return run.site.counts;
    } finally {
      Host.delete(directory.resolve("site"));
    }
  }

  @Test
  @Tag("extended")
  void aSeedRepeatsItsRun() {
    World one = new World(FIRST, true);
    World other = new World(FIRST, true);
    assertEquals(run(one, directory, SiteRun::run), run(other, directory, SiteRun::run));
    assertIterableEquals(one.trace(), other.trace());
  }

  @Test
  @Tag("extended")
  void thePlantedBugsAreFound() throws IOException {
    EditedClasses edited =
        OnSimulatedHosts.with(
            directory, Stream.of(SiteBug.values()).flatMap(it -> it.edits.stream()).toList());
    List<String> missed = new ArrayList<>();
    for (SiteBug bug : SiteBug.values()) {
      if (bug.name().matches(System.getProperty("simulator.bug", ".*"))) {
        String found =
            bug + " " + edited.call(SiteSimulationTest.class, "search", bug.name(), directory);
        System.out.println(found);
        if (!found.contains(bug.violation)) {
          missed.add(found);
        }
      }
    }
    assertEquals(List.of(), missed);
  }

  /** Runs among the edited classes. */
  static String search(String name, Path directory) {
    SiteBug bug = SiteBug.valueOf(name);
    SiteBug.planted = bug;
    for (int i = 0; i < MAX_SEARCH; i++) {
      try {
        var _ = run(new World(FIRST + i, false), directory, it -> it.runWithOnly(bug.provokedBy));
      } catch (Violation e) {
        if (String.valueOf(e.getMessage()).contains(bug.violation)) {
          return "in run " + (i + 1) + ": " + e.getMessage();
        }
        System.out.println("seed " + (FIRST + i) + " has another violation: " + e.getMessage());
      }
    }
    return "is not found";
  }
}
