package io.discovery.simulator.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants bugs and verifies that the simulation detects each of them. */
@Tag("extended")
class BootstrapBugTest {
  /** The number of runs in which each bug must be detected; the seeds are always the same. */
  private static final int RUNS = 300;

  private static final long FIRST = 1_000_000;
  private static final int MAX_SHOWN = 100;

  @Test
  void everyPlantedBugIsDetected() {
    List<BootstrapBug> missed = new ArrayList<>();
    StringBuilder table = new StringBuilder();
    for (BootstrapBug each : BootstrapBug.values()) {
      BootstrapRunner.Found found = BootstrapRunner.search(each, FIRST, RUNS);
      table.append(line(each, found));
      if (found.seeds() == 0) {
        missed.add(each);
      }
    }
    System.out.printf("%-40s  runs  violation%n%s", "planted bug", table);
    assertEquals(List.of(), missed, "not detected within " + RUNS + " runs");
  }

  private static String line(BootstrapBug bug, BootstrapRunner.Found found) {
    String how = found.how().lines().findFirst().orElse("");
    return "%-40s %5d  %s%n"
        .formatted(
            bug.toString().toLowerCase(Locale.ROOT).replace('_', ' '),
            found.seeds(),
            how.substring(0, Math.min(how.length(), MAX_SHOWN)));
  }

  @Test
  void aViolationNamesItsSeedAndTheCommandToRepeatIt() {
    BootstrapBug bug = BootstrapBug.ACCEPTANCE_SENT_BEFORE_DURABLE;
    int seeds = BootstrapRunner.search(bug, FIRST, RUNS).seeds();
    long seed = FIRST + seeds - 1;
    Violation violation = assertThrows(Violation.class, () -> BootstrapRunner.seed(seed, bug));
    String message = String.valueOf(violation.getMessage());
    for (String part :
        List.of(
            "seed " + seed + ": server ", BootstrapRunner.replay(seed), "the end of the trace:")) {
      assertTrue(message.contains(part), message);
    }
  }
}
