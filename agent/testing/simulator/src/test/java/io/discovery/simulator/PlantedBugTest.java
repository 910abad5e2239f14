package io.discovery.simulator;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.fixtures.Seeds.Found;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plants bugs and verifies that the simulation detects each of them, the rare ones with their
 * {@link ProvokingFaults}. {@code -Dsimulator.first=N} sets the first seed.
 */
@Tag("extended")
class PlantedBugTest {
  /**
   * The number of runs in which each bug must be detected. Most need a few; about two runs in a
   * hundred detect the rarest ones.
   */
  private static final long RUNS = Long.getLong("simulator.runs", 500);

  private static final long FIRST = Long.getLong("simulator.first", 1_000_000);

  /** Most bugs are detected within the first few runs. */
  private static final int RUNS_WITHOUT_BUG = 30;

  /** Searches with or without the bug. */
  private interface Runs<T> {
    Found search(T bug, boolean planted, Seeds seeds);
  }

  private static List<BugSeams> bugsInSeams() {
    List<BugSeams> planted = new ArrayList<>(List.of(BrokenSafetyRule.values()));
    planted.addAll(List.of(ServerBug.values()));
    planted.addAll(List.of(LockBug.values()));
    planted.addAll(List.of(AgentBug.values()));

    return planted;
  }

  @Test
  void everyPlantedBugIsDetected() throws InterruptedException {
    assertDetected(
        bugsInSeams(),
        (bug, planted, seeds) ->
            seeds.search(
                Simulation.ofClusters(planted ? bug : BugSeams.SOUND, ProvokingFaults.of(bug))
                    ::run));
  }

  @Test
  void everyBugInTheShellIsDetected(@TempDir Path directory)
      throws IOException, InterruptedException {
    assertDetected(List.of(ShellBug.values()), new PatchedShell(directory)::search);
  }

  @Test
  void provokingFaultsNameOnlyBugsThatExist() {
    Set<String> unknown = new TreeSet<>(ProvokingFaults.BY_NAME.keySet());
    bugsInSeams().forEach(bug -> unknown.remove(ProvokingFaults.name(bug)));
    List.of(ShellBug.values()).forEach(bug -> unknown.remove(ProvokingFaults.name(bug)));
    assertEquals(Set.of(), unknown);
  }

  private static <T> void assertDetected(List<T> planted, Runs<T> runs)
      throws InterruptedException {
    Set<T> missed = ConcurrentHashMap.newKeySet();
    Simulation.inParallel(
        new Seeds(0, planted.size()),
        i -> {
          T bug = planted.get((int) i);
          Found found = search(bug, runs);
          System.out.println(found.line(bug));
          if (found.runs() == 0) {
            missed.add(bug);
          }
        });
    assertEquals(Set.of(), missed, "not detected within " + RUNS + " runs");
  }

  private static <T> Found search(T bug, Runs<T> runs) {
    long first = kind(bug).firstSeed + FIRST;
    Found found = runs.search(bug, true, new Seeds(first, RUNS));
    // No other test shows that a narrow mix causes no violation by itself.
    if (found.runs() > 0 && !ProvokingFaults.of(bug).equals(FaultMix.ALL)) {
      Found without = runs.search(bug, false, new Seeds(first + found.runs() - 1, 1));
      assertEquals(0, without.runs(), () -> "also without the bug " + bug + ": " + without.how());
    }
    return found;
  }

  private static Kind kind(Object planted) {
    return switch (planted) {
      case ShellBug bug -> bug.kind;
      case LockBug _ -> Kind.LOCKS;
      case AgentBug _ -> Kind.AGENTS;

      default -> Kind.REGISTERS;
    };
  }

  @Test
  void withoutABugTheSameSeedsHaveNoViolation() throws InterruptedException {
    Simulation.ofClusters(BugSeams.SOUND, FaultMix.ALL)
        .check(new Seeds(FIRST, RUNS_WITHOUT_BUG), 0, Map.of());
  }

  @Test
  void aViolationNamesItsSeedAndTheCommandToRepeatIt() {
    Simulation simulation = Simulation.ofClusters(ServerBug.LOG_NOT_SYNCED, FaultMix.ALL);
    // In some runs the bug shows before a leader has applied anything.
    long seed = FIRST;
    String message = "";
    while (!message.contains(" LEADER leader=") || !message.contains(" apply=")) {
      assertTrue(++seed <= FIRST + RUNS_WITHOUT_BUG, message);
      message = new Seeds(seed, 1).search(simulation::explained).how();
    }
    for (String part :
        List.of("seed " + seed + ": ", simulation.replay(seed), "the end of the trace:")) {
      assertContains(message, part);
    }
    assertTrue(message.endsWith(message.lines().findFirst().orElse("").split(": ", 2)[1]), message);
  }
}
