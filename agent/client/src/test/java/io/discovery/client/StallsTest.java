package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Late servers, in virtual time. */
class StallsTest {
  private final Stalls stalls = new Stalls();
  private long now;

  private void stall(int times, int secondsApart) {
    for (int i = 0; i < times; i++) {
      stalls.answered();
      now += TimeUnit.SECONDS.toNanos(secondsApart);
      stalls.late(now);
    }
  }

  @Test
  void repeatedStallsCountFromTheFirst_untilHalfAMinuteHasNone() {
    stall(5, 10);
    assertEquals(0, stalls.millis(now));
    stall(1, 10);
    assertEquals(50_000, stalls.millis(now));
    assertEquals(0, stalls.millis(now + TimeUnit.SECONDS.toNanos(31)));
  }

  @Test
  void rareStallsDoNotAddUp() {
    stall(20, 31);
    assertEquals(0, stalls.millis(now));
  }

  @Test
  void anOutageOfAllServersCountsOnce() {
    stalls.answered();
    for (int i = 0; i < 20; i++) {
      now += TimeUnit.SECONDS.toNanos(1);
      stalls.late(now);
    }
    assertEquals(0, stalls.millis(now));
  }
}
