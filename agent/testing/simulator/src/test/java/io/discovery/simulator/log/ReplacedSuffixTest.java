package io.discovery.simulator.log;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Seeds;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A follower's log whose suffix a new leader replaces (Raft paper §5.3), on a disk with random
 * faults. A failure names its seed.
 */
class ReplacedSuffixTest {
  private static final int RUNS = 1_000;
  private static final int RESTARTS = 5;

  private int crashes;
  private int replaced;
  private int refused;

  @Test
  void aReplacedSuffixIsRemovedAndTheEntriesBeforeItStay() {
    new Seeds(0, RUNS).each(this::run);
    assertTrue(crashes > RUNS, "crashes: " + crashes);
    assertTrue(replaced > RUNS, "replaced: " + replaced);
    assertTrue(refused > RUNS / 20, "refused by a full disk: " + refused);
  }

  private void run(long seed) throws IOException {
    Random random = new Random(seed);
    SimulatedDisk disk = Logs.disk(seed);
    List<Entry> log = new ArrayList<>();
    for (int start = 0; start < RESTARTS; start++) {
      if (random.nextInt(4) > 0) {
        Logs.crashAfter(disk, random.nextInt(200));
      }
      List<Entry> wanted = log;
      int kept = log.size();
      try {
        LogStore store = Logs.open(disk);
        Logs.assertSame(log, store.takeRestored().entries());
        for (int i = 0; i < 30; i++) {
          disk.removeSpaceLimit();
          if (random.nextInt(6) == 0) {
            disk.limitFreeSpace(random.nextInt(1000));
          }
          kept = random.nextInt(3) == 0 ? random.nextInt(log.size() + 1) : log.size();
          replaced += kept < log.size() ? 1 : 0;
          List<Entry> more = entries(random, kept + 1, term(log) + 1);
          wanted = new ArrayList<>(log.subList(0, kept));
          wanted.addAll(more);
          try {
            HardState state = new HardState(term(wanted), null, false);
            store.persist(List.of(new Persist(term(wanted), wanted.size(), state, more)));
            log = wanted;
          } catch (StorageFull e) {
            // The write was refused, but the old suffix may already be gone.
            refused++;
            disk.removeSpaceLimit();
            more = entries(random, kept + 1, term(wanted) + 1);
            wanted = new ArrayList<>(log.subList(0, kept));
            wanted.addAll(more);
            HardState state = new HardState(term(wanted), null, false);
            store.persist(List.of(new Persist(term(wanted), wanted.size(), state, more)));
            log = wanted;
          }
        }
        store.close();
      } catch (Crash e) {
        crashes++;
      }
      disk.endFaults();
      if (random.nextBoolean()) {
        disk.killed();
      } else {
        disk.losePower();
      }
      LogStore after = Logs.open(disk);
      List<Entry> found = after.takeRestored().entries();
      after.close();
      checkBetween(kept, log, wanted, found);
      log = new ArrayList<>(found);
    }
  }

  private static long term(List<Entry> log) {
    return log.isEmpty() ? 0 : log.getLast().term();
  }

  private static List<Entry> entries(Random random, long first, long term) {
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i <= random.nextInt(4); i++) {
      byte[] payload = new byte[1 + random.nextInt(400)];
      random.nextBytes(payload);
      entries.add(new Entry(Entry.Kind.COMMAND, term, first + i, payload));
    }
    return entries;
  }

  /**
   * Checks the log after a crash: it has the entries before the suffix, and then a prefix of the
   * old or the new suffix.
   */
  private static void checkBetween(
      int kept, List<Entry> before, List<Entry> wanted, List<Entry> found) {
    assertTrue(found.size() >= kept, "lost: " + found.size() + " of " + kept);
    boolean old = startsWith(before, found);
    assertTrue(old || startsWith(wanted, found), "neither the old nor the new suffix");
    assertTrue(!before.equals(wanted) || before.size() == found.size(), "another log");
  }

  private static boolean startsWith(List<Entry> whole, List<Entry> part) {
    if (part.size() > whole.size()) {
      return false;
    }
    for (int i = 0; i < part.size(); i++) {
      if (whole.get(i).term() != part.get(i).term()
          || !Arrays.equals(whole.get(i).payload(), part.get(i).payload())) {
        return false;
      }
    }
    return true;
  }
}
