package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link OutageRun}; {@code -Dgossip.runs} and {@code -Dgossip.first} select the seeds. */
@Tag("slow")
class OutageSimulationTest {
  private static final long RUNS = Long.getLong("gossip.runs", 60);
  private static final long FIRST = Long.getLong("gossip.first", 0);

  @Test
  @Tag("seeds")
  void theThreeRulesHold() {
    List<String> violations = new ArrayList<>();
    long nanos = 0;
    for (long seed = FIRST; seed < FIRST + RUNS; seed++) {
      try {
        nanos += new OutageRun(seed, LeaderCatalog.Bug.NONE).execute();
      } catch (Violation e) {
        violations.add("seed " + seed + ": " + e.getMessage());
      }
    }
    System.out.printf("%d runs, %d simulated hours%n", RUNS, Duration.ofNanos(nanos).toHours());
    assertEquals(List.of(), violations);
  }

  @ParameterizedTest
  @CsvSource({
    "BELIEVES_GOSSIP, a running machine has left",
    "NEVER_FORGETS_A_CALLER, a dead machine stays",
    "HIDES_THE_OUTAGE, the blocked port is not reported"
  })
  void aPlantedBugBreaksItsRule(LeaderCatalog.Bug bug, String rule) {
    Violation found =
        assertThrows(
            Violation.class,
            () -> LongStream.range(0, 30).forEach(seed -> new OutageRun(seed, bug).execute()));
    assertTrue(String.valueOf(found.getMessage()).startsWith(rule), found::getMessage);
  }
}
