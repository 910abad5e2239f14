package io.discovery.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ClusterClockTest {
  private static final long MILLI = 1_000_000;

  @Test
  void afterARestartTheClockContinuesFromTheLastStamp() {
    ClusterClock clock = new ClusterClock(1_000, 0);
    assertEquals(1_250, clock.stamp(250 * MILLI));
  }

  @Test
  void aFollowerAdoptsTheFirstStampOfARestartedLeader() {
    long minute = 60_000 * MILLI;
    long first = new ClusterClock(1_000, 0).stamp(0);
    ClusterClock follower = new ClusterClock(1_000, 0).applied(first, minute, false);
    assertEquals(first + 10, follower.stamp(minute + 10 * MILLI));
  }

  @Test
  void aLeaderAdoptsALaterStampOfAnotherLeader() {
    ClusterClock clock = new ClusterClock(1_000, 0).applied(9_000, 10 * MILLI, true);
    assertEquals(9_005, clock.stamp(15 * MILLI));
  }

  @Test
  void aLeaderLosesNoTimeWhileItsStampsAreBeingApplied() {
    ClusterClock clock = new ClusterClock(1_000, 0);
    for (long now = 0; now < 10_000 * MILLI; now += 5 * MILLI) {
      long stamp = clock.stamp(now);
      clock = clock.applied(stamp, now + 5 * MILLI, true);
    }
    assertEquals(11_000, clock.stamp(10_000 * MILLI));
  }

  @Test
  void aFollowerWithAFastClockIsNotAheadWhenItBecomesLeader() {
    ClusterClock clock = new ClusterClock(1_000, 0);
    for (long second = 1; second <= 100; second++) {
      clock = clock.applied(1_000 + 1_000 * second, 1_100 * second * MILLI, false);
    }
    assertEquals(101_010, clock.stamp(110_010 * MILLI));
  }

  @Test
  void aFollowersClockAdvancesWhileThereAreNoWrites() {
    ClusterClock clock = new ClusterClock(1_000, 0).applied(1_000, 60_000 * MILLI, false);
    assertEquals(61_000, clock.stamp(60_000 * MILLI));
  }

  @Test
  void aTimeOfDayIsRightBeforeAndAfterAnOutageOfAllServersAndAWrongClock() {
    WallTimes times =
        WallTimes.NONE
            .after(1_000, 1_000)
            .after(2_000, 62_000)
            .after(3_000, 86_463_000)
            .after(4_000, 64_000);
    assertEquals(500, times.of(500));
    assertEquals(1_999, times.of(1_999));
    assertEquals(62_500, times.of(2_500));
    assertEquals(69_000, times.of(9_000));
    assertEquals(9_000, times.clusterTime(69_000));
  }

  @Test
  void stampsNeverDecrease() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      ClusterClock clock = new ClusterClock(random.nextInt(100), 0);
      long now = 0;
      long last = 0;
      for (int i = 0; i < 100; i++) {
        now += random.nextInt(20) * MILLI;
        clock = clock.applied(clock.stamp(now) + random.nextInt(40) - 20, now, true);
        long stamp = clock.stamp(now);
        assertTrue(stamp >= last, "seed " + seed);
        last = stamp;
      }
    }
  }
}
