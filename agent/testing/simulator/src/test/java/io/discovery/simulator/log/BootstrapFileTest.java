package io.discovery.simulator.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.bootstrap.BootstrapPlan;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.log.BootstrapFile;
import io.discovery.raft.log.LogCorruption;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.persistent.Member;
import io.discovery.runtime.StorageFull;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * The bootstrap state of a server survives every crash, with and without a log in the same
 * directory.
 */
class BootstrapFileTest {
  private static final String FILE = "forming";
  private static final UUID SELF = Logs.IDENTITY.server();
  private static final UUID OTHER = new UUID(9, 9);
  private static final BootstrapPlan PLAN =
      new BootstrapPlan(
          SELF,
          1,
          Logs.IDENTITY.cluster(),
          List.of(new Member(SELF, "a:8300", Member.Suffrage.VOTER)));
  private static final BootstrapState PROMISED = new BootstrapState(SELF, null, PLAN, Map.of());
  private static final BootstrapState BEGUN =
      new BootstrapState(SELF, PLAN.cluster(), PLAN, Map.of());

  private final SimulatedDisk disk = Logs.disk(1);

  @Test
  void aServerIdIsCreatedOnce() throws IOException {
    assertEquals(BootstrapState.fresh(SELF), BootstrapFile.open(disk, SELF));
    var _ = disk.losePower();
    assertEquals(BootstrapState.fresh(SELF), BootstrapFile.open(disk, OTHER));
  }

  @Test
  void aCrashLeavesTheOldOrTheNewState() throws IOException {
    boolean finished = false;
    for (int effects = 0; !finished; effects++) {
      for (boolean power : new boolean[] {false, true}) {
        SimulatedDisk disk = Logs.disk(effects);
        BootstrapFile.write(disk, BootstrapState.fresh(SELF));
        Logs.crashAfter(disk, effects);
        try {
          BootstrapFile.write(disk, PROMISED);
          finished = true;
        } catch (Crash crash) {
          finished = false;
        }
        if (power) {
          var _ = disk.losePower();
        } else {
          disk.killed();
        }
        BootstrapState found = BootstrapFile.open(disk, OTHER);
        assertTrue(
            found.equals(PROMISED) || (!finished && found.equals(BootstrapState.fresh(SELF))));
        var _ = disk.losePower();
        assertEquals(found, BootstrapFile.open(disk, OTHER), "the state that was read is durable");
      }
    }
  }

  @Test
  void theFileAndTheLogSurviveRestartsInOneDirectory() throws IOException {
    BootstrapFile.write(disk, BEGUN);
    for (int start = 0; start < 3; start++) {
      assertEquals(BEGUN, BootstrapFile.open(disk, OTHER));
      Logs.open(disk).close();
      var _ = disk.losePower();
    }
  }

  @Test
  void withoutTheFileTheLogIdentifiesTheCluster() throws IOException {
    Logs.open(disk).close();
    assertEquals(
        BootstrapState.member(SELF, Logs.IDENTITY.cluster()), BootstrapFile.open(disk, OTHER));
    assertEquals(List.of(), disk.names().stream().filter(FILE::equals).toList());
  }

  @Test
  void aFileThatContradictsTheLogIsRefused() throws IOException {
    for (BootstrapState other :
        List.of(
            PROMISED, BootstrapState.fresh(SELF), BootstrapState.member(OTHER, PLAN.cluster()))) {
      SimulatedDisk disk = Logs.disk(1);
      Logs.open(disk).close();
      BootstrapFile.write(disk, other);
      LogCorruption damage =
          assertThrows(LogCorruption.class, () -> BootstrapFile.open(disk, OTHER));
      assertTrue(String.valueOf(damage.getMessage()).contains("the log in the same directory"));
    }
  }

  @Test
  void aLogWithoutItsIdentityIsRefused() throws IOException {
    LogStore store = Logs.open(disk);
    Logs.write(store, 1, 3, 1);
    store.close();
    disk.remove(Logs.IDENTITY_FILE);
    assertThrows(LogCorruption.class, () -> BootstrapFile.open(disk, OTHER));
  }

  @Test
  void everyFlippedBitIsDetected() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      SimulatedDisk disk = Logs.disk(seed);
      BootstrapFile.write(disk, BEGUN);
      disk.flip(FILE);
      LogCorruption damage =
          assertThrows(LogCorruption.class, () -> BootstrapFile.open(disk, OTHER));
      assertTrue(String.valueOf(damage.getMessage()).startsWith("cannot use raft/forming"));
    }
  }

  @Test
  void aFullDiskKeepsTheOldState() throws IOException {
    BootstrapFile.write(disk, BootstrapState.fresh(SELF));
    for (long freeBytes : new long[] {0, 1, 60}) {
      disk.limitFreeSpace(freeBytes);
      assertThrows(StorageFull.class, () -> BootstrapFile.write(disk, PROMISED));
      assertEquals(BootstrapState.fresh(SELF), BootstrapFile.open(disk, OTHER));
    }
    disk.removeSpaceLimit();
    BootstrapFile.write(disk, PROMISED);
    assertEquals(PROMISED, BootstrapFile.open(disk, OTHER));
  }
}
