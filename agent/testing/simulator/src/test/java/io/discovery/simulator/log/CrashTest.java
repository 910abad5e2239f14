package io.discovery.simulator.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.fixtures.Seeds;
import io.discovery.raft.Outcome;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A log on a disk with random faults. A failure names its seed. */
class CrashTest {
  private static final int RUNS = 2_000;
  private static final int RESTARTS = 6;

  private int crashes;
  private int acknowledged;
  private int tornTails;
  private int failedSyncs;
  private int refused;
  private int snapshots;

  @Test
  void acknowledgedEntriesSurviveCrashesAtAnyEffect() {
    new Seeds(0, RUNS).each(this::run);
    // Without these events the test would prove nothing.
    assertTrue(crashes > RUNS, "crashes: " + crashes);
    assertTrue(acknowledged > 10 * RUNS, "acknowledged: " + acknowledged);
    assertTrue(tornTails > RUNS / 10, "torn tails: " + tornTails);
    assertTrue(failedSyncs > RUNS / 10, "failed syncs: " + failedSyncs);
    assertTrue(refused > RUNS / 10, "refused by a full disk: " + refused);
    assertTrue(snapshots > RUNS, "snapshots: " + snapshots);
  }

  private void run(long seed) throws IOException {
    Random random = new Random(seed);
    SimulatedDisk disk = Logs.disk(seed);
    TreeMap<Long, String> known = new TreeMap<>();
    UUID server = null;
    long id = 0;
    for (int start = 0; start < RESTARTS; start++) {
      disk.endFaults();
      if (random.nextInt(4) > 0) {
        Logs.crashAfter(disk, random.nextInt(150));
      }
      SingleServerLog log = null;
      boolean failed = false;
      try {
        log = new SingleServerLog(disk);
        tornTails += log.notices.size();
        checkWhole(known, log);
        for (int step = 0; step < 60; step++) {
          act(random, disk, log, id++);
          learn(log);
        }
      } catch (Crash e) {
        crashes++;
      } catch (IOException e) {
        assertEquals(SimulatedDisk.SYNC_FAILED, e.getMessage());
        failed = true;
        failedSyncs++;
      }
      if (log != null) {
        learn(log);
        // Clients may have seen everything that was applied.
        known.putAll(log.state);
        server = sameServer(server, log.server());
      }
      // After a failed sync the data is only in memory. The next process must not rely on it.
      if (failed || random.nextBoolean()) {
        disk.killed();
      } else {
        disk.losePower();
      }
    }
    disk.endFaults();
    disk.losePower();
    checkWhole(known, new SingleServerLog(disk));
  }

  private static UUID sameServer(@Nullable UUID before, UUID now) {
    assertEquals(before == null ? now : before, now);
    return now;
  }

  private static void act(Random random, SimulatedDisk disk, SingleServerLog log, long id)
      throws IOException {
    switch (random.nextInt(24)) {
      case 0 -> {
        if (random.nextInt(8) == 0) {
          disk.failNextSync();
        }
      }
      case 1 -> disk.limitFreeSpace(random.nextInt(3000));
      case 2, 3, 4 -> {
        disk.removeSpaceLimit();
        log.passTime();
        log.work();
      }
      case 5, 6, 7, 8, 9, 10, 11, 12 -> log.work();
      default ->
          log.propose(
              id, "entry " + id + "x".repeat(random.nextInt(random.nextInt(8) == 0 ? 1500 : 100)));
    }
  }

  private void learn(SingleServerLog log) {
    snapshots += log.snapshots;
    log.snapshots = 0;
    for (Outcome outcome : log.outcomes.values()) {
      switch (outcome) {
        case Outcome.Committed c -> {
          acknowledged++;
          assertTrue(log.state.containsKey(c.index()), "acknowledged but not applied");
        }
        case Outcome.Rejected r -> {
          refused++;
          assertEquals(Outcome.Reason.STORAGE_FULL, r.reason());
        }
        case Outcome.NotLeader _, Outcome.Indeterminate _ -> fail("not from a sole voter");
      }
    }
    log.outcomes.clear();
  }

  private static void checkWhole(Map<Long, String> known, SingleServerLog log) {
    for (Map.Entry<Long, String> each : known.entrySet()) {
      assertEquals(each.getValue(), log.state.get(each.getKey()), "entry " + each.getKey());
    }
  }
}
