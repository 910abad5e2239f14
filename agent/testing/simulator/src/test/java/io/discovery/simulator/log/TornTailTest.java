package io.discovery.simulator.log;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.log.LogCorruption;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The end of the log after a power loss, and the distinction between a torn tail and damage. */
class TornTailTest {
  private static final int SECTOR = 512;
  private static final long TERM = 3;
  private static final List<Entry> ACKNOWLEDGED = Logs.entries(1, 3, TERM, 100);

  /** A disk with three durable entries. */
  private static SimulatedDisk disk() throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    LogStore store = Logs.open(disk);
    Logs.write(store, ACKNOWLEDGED);
    store.close();
    return disk;
  }

  private static String segment(SimulatedDisk disk) {
    return Logs.segments(disk).getLast();
  }

  /** The position after the last record. */
  private static int end(byte[] segment) {
    int end = segment.length;
    while (segment[end - 1] == 0) {
      end--;
    }
    return end;
  }

  /** A disk with a torn record, of which only 20 bytes were written. */
  private static SimulatedDisk torn() throws IOException {
    SimulatedDisk disk = disk();
    byte[] bytes = disk.bytes(segment(disk));
    int end = end(bytes);
    byte[] torn = Arrays.copyOf(bytes, Math.max(bytes.length, end + 20));
    Arrays.fill(torn, end, end + 20, (byte) 7);
    disk.put(segment(disk), torn);
    return disk;
  }

  private static SimulatedDisk afterAPowerLoss(SimulatedDisk disk) {
    disk.losePower();
    return disk;
  }

  @Test
  void aTornWriteOfAKilledProcessHasNoConsequences() throws IOException {
    LogStore store = Logs.open(torn());
    RestoredState restored = store.takeRestored();
    Logs.assertSame(ACKNOWLEDGED, restored.entries());
    assertEquals(new HardState(TERM, Logs.VOTE, false), restored.hardState());
    assertContains(store.notices().getFirst(), "when the process stopped");
  }

  @Test
  void aTornTailIsCutReportedAndRecordedWithANewTerm() throws IOException {
    SimulatedDisk disk = afterAPowerLoss(torn());
    LogStore store = Logs.open(disk);
    RestoredState restored = store.takeRestored();
    Logs.assertSame(ACKNOWLEDGED, restored.entries());
    assertEquals(new HardState(TERM + 1, null, true), restored.hardState());
    String notice = store.notices().getFirst();
    assertContains(
        notice,
        "torn tail cut file=raft/" + segment(disk),
        "votes again once it has caught up with a leader",
        "nothing to do");
    store.close();
  }

  @Test
  void aTornTailIsRepairedOnlyOnceThereIsFreeSpace() throws IOException {
    SimulatedDisk disk = afterAPowerLoss(torn());
    disk.limitFreeSpace(0);
    StorageFull refused = assertThrows(StorageFull.class, () -> Logs.open(disk));
    String refusal = String.valueOf(refused.getMessage());
    assertTrue(refusal.startsWith("the log cannot be opened"), refusal);
    assertTrue(refusal.endsWith("the simulated disk is full, then start again"), refusal);
    disk.removeSpaceLimit();
    Logs.assertSame(ACKNOWLEDGED, Logs.open(disk).takeRestored().entries());
  }

  @Test
  void onlyTheCoreClearsTheCutTailFlag() throws IOException {
    SimulatedDisk disk = afterAPowerLoss(torn());
    Logs.open(disk).close();
    LogStore second = Logs.open(disk);
    assertTrue(second.notices().isEmpty());
    assertEquals(new HardState(TERM + 1, null, true), second.takeRestored().hardState());
    HardState intact = new HardState(TERM + 2, null, false);
    second.persist(List.of(new Persist(TERM + 2, 3, intact, List.of())));
    second.close();
    assertEquals(intact, Logs.open(disk).takeRestored().hardState());
  }

  @Test
  void aCrashDuringTheRepairKeepsTheCutTailFlag() throws IOException {
    SimulatedDisk torn = afterAPowerLoss(torn());
    boolean crashed = true;
    int crashes = 0;
    for (int effects = 0; crashed; effects++) {
      for (int seed = 0; seed < 8; seed++) {
        SimulatedDisk disk = torn.copy(new RandomSource(seed));
        crashed = crashes(disk, effects);
        crashes += crashed ? 1 : 0;
        disk.endFaults();
        if (seed % 2 == 0) {
          disk.losePower();
        }
        RestoredState restored = Logs.open(disk).takeRestored();
        assertTrue(restored.hardState().tailCut(), "effects " + effects + " seed " + seed);
        assertTrue(restored.hardState().term() > TERM);
        Logs.assertSame(ACKNOWLEDGED, restored.entries());
      }
    }
    assertTrue(crashes > 40, "crashes: " + crashes);
  }

  private static boolean crashes(SimulatedDisk disk, int effects) throws IOException {
    Logs.crashAfter(disk, effects);
    try {
      Logs.open(disk);
      return false;
    } catch (Crash e) {
      return true;
    }
  }

  @Test
  void aSingleServerContinuesAfterATornTail() throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    SingleServerLog log = new SingleServerLog(disk);
    log.propose(1, "before");
    log.work();
    log.close();
    byte[] bytes = disk.bytes(segment(disk));
    bytes[end(bytes) + 30] = 1;
    disk.put(segment(disk), bytes);
    disk.losePower();
    SingleServerLog second = new SingleServerLog(disk);
    assertEquals(1, second.notices.size());
    second.work();
    second.propose(2, "after");
    second.work();
    second.close();
    assertTrue(new SingleServerLog(disk).state.values().containsAll(List.of("before", "after")));
    assertFalse(Logs.open(disk).takeRestored().hardState().tailCut());
  }

  /** A write of several sectors, of which only the second did not reach the disk. */
  private static SimulatedDisk withMissingSector(boolean another) throws IOException {
    SimulatedDisk disk = disk();
    LogStore store = Logs.open(disk);
    byte[] mark = disk.bytes(Logs.MARK_FILE);
    int from = end(disk.bytes(segment(disk)));
    Logs.write(store, 4, 12, TERM);
    if (another) {
      Logs.write(store, 13, 13, TERM);
    }
    // The durable mark is not synced, so its last update may be lost.
    disk.put(Logs.MARK_FILE, mark);
    byte[] bytes = disk.bytes(segment(disk));
    int hole = (from / SECTOR + 1) * SECTOR;
    Arrays.fill(bytes, hole, hole + SECTOR, (byte) 0);
    disk.put(segment(disk), bytes);
    return afterAPowerLoss(disk);
  }

  @Test
  void validRecordsAfterAnInvalidOneOfTheSameWriteAreATornTail() throws IOException {
    SimulatedDisk disk = withMissingSector(false);
    LogStore store = Logs.open(disk);
    RestoredState restored = store.takeRestored();
    assertTrue(restored.hardState().tailCut());
    assertTrue(restored.entries().size() >= 3 && restored.entries().size() < 12);
    Logs.assertSame(ACKNOWLEDGED, restored.entries().subList(0, 3));
    store.close();
    Logs.assertSame(restored.entries(), Logs.open(disk).takeRestored().entries());
  }

  @Test
  void aValidRecordOfALaterWriteProvesDamage() throws IOException {
    SimulatedDisk disk = withMissingSector(true);
    byte[] before = disk.bytes(segment(disk));
    LogCorruption damage = assertThrows(LogCorruption.class, () -> Logs.open(disk));
    assertContains(String.valueOf(damage.getMessage()), segment(disk), "had been synced");
    assertTrue(Arrays.equals(before, disk.bytes(segment(disk))), "the file was not changed");
  }

  @Test
  void anInvalidRecordBeforeTheDurableMarkIsDamage() throws IOException {
    SimulatedDisk disk = disk();
    byte[] bytes = disk.bytes(segment(disk));
    bytes[end(bytes) - 1] ^= 1;
    disk.put(segment(disk), bytes);
    assertThrows(LogCorruption.class, () -> Logs.open(disk));
  }

  @Test
  void aCopyOfRecordsInsideAValueIsIgnored() throws IOException {
    SimulatedDisk disk = disk();
    byte[] log = disk.bytes(segment(disk));
    byte[] record = Arrays.copyOfRange(log, Logs.FILE_HEADER_BYTES, end(log));
    // A torn write of a value that contains a copy of the log.
    int end = end(log);
    byte[] torn = Arrays.copyOf(log, end + 1000);
    torn[end] = 1;
    System.arraycopy(record, 0, torn, end + 77, record.length);
    disk.put(segment(disk), torn);
    assertEquals(1, Logs.open(disk).notices().size());
  }
}
