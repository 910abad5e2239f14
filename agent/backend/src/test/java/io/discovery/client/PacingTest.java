package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PacingTest {
  @Test
  void allAgentsTogetherAskForTheStateAThousandTimesASecondAtMost() {
    for (int nodes = 0; nodes <= 10_000; nodes += 250) {
      Pacing pacing = new Pacing(nodes);
      assertTrue(nodes * 1_000L / pacing.stateMillis() <= 1_000, pacing.toString());
      assertTrue(pacing.answerMillis() < pacing.stateMillis(), pacing.toString());
    }
  }

  @Test
  void onlyALargeDatacenterSpreadsItsReconnects() {
    assertEquals(6, new Pacing(10).reconnectMillis(0.5));
    assertEquals(2_501, new Pacing(5_000).reconnectMillis(0.5));
  }

  @Test
  void noNumberOfNodesMakesAnAgentWaitWithoutALimit() {
    assertEquals(new Pacing(10_000), new Pacing(Integer.MAX_VALUE));
    assertEquals(new Pacing(0), new Pacing(-1));
  }
}
