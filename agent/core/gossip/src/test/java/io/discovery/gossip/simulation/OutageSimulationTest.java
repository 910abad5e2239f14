package io.discovery.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link OutageRun}; {@code -Dgossip.runs} and {@code -Dgossip.first} select the seeds. */
@Tag("slow")
class OutageSimulationTest {

  @Test
  @Tag("seeds")
  void theThreeRulesHold() {
    Seeds seeds = Seeds.of("gossip", 60);
    AtomicLong nanos = new AtomicLong();
    seeds.each(seed -> nanos.addAndGet(new OutageRun(seed, LeaderCatalog.Bug.NONE).execute()));
    System.out.printf(
        "%d runs, %d simulated hours%n", seeds.count(), Duration.ofNanos(nanos.get()).toHours());
  }

  @ParameterizedTest
  @CsvSource({
    "BELIEVES_GOSSIP, a running machine has left",
    "NEVER_FORGETS_A_CALLER, a dead machine stays",
    "HIDES_THE_OUTAGE, the blocked port is not reported"
  })
  void aPlantedBugBreaksItsRule(LeaderCatalog.Bug bug, String rule) {
    String found = new Seeds(0, 30).detect(bug, seed -> new OutageRun(seed, bug).execute());
    assertTrue(found.startsWith(rule), found);
  }
}
