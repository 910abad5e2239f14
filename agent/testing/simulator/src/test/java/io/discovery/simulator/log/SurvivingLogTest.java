package io.discovery.simulator.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.log.BootstrapFile;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.RecoveredLogWriter;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.log.SurvivingLog;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import io.discovery.simulator.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Reads the logs of surviving servers and starts a recovered cluster from them. */
class SurvivingLogTest {
  private static SurvivingServer survivor(SimulatedDisk disk) throws IOException {
    return SurvivingLog.read(disk).survivor("here");
  }

  private static SimulatedDisk written() throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    try (LogStore store = Logs.open(disk)) {
      Logs.write(store, 1, 40, 1);
      Logs.snapshot(store, 20, 1, "after 20");
      Logs.write(store, 41, 60, 2);
    }
    return disk;
  }

  @Test
  void anIntactLogIsReadCompletelyAndNotChanged() throws IOException {
    SimulatedDisk disk = written();
    SurvivingLog remains = SurvivingLog.read(disk);
    SurvivingServer survivor = remains.survivor("here");
    assertEquals(List.of(), remains.findings());
    assertTrue(survivor.whole());
    assertEquals(60, survivor.lastIndex());
    assertEquals(2, survivor.lastTerm());
    assertEquals(Logs.IDENTITY.cluster(), survivor.cluster());
    assertEquals(Logs.THREE, survivor.members());
    Logs.expect(disk, 20, "after 20", remains.entries()).close();
  }

  @Test
  void aDamagedLogIsReadUpToTheDamage() throws IOException {
    SimulatedDisk disk = written();
    String last = Logs.segments(disk).getLast();
    try (var file = disk.open(last)) {
      file.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), Logs.FILE_HEADER_BYTES + 50);
      file.sync();
    }
    assertThrows(IOException.class, () -> Logs.open(disk).close());
    SurvivingLog remains = SurvivingLog.read(disk);
    assertFalse(remains.survivor("here").whole());
    assertEquals(Logs.index(last) - 1, remains.survivor("here").lastIndex());
    assertTrue(remains.findings().getFirst().contains(last), remains.findings()::toString);
  }

  @Test
  void aDirectoryWithoutALogIsRefused() {
    assertThrows(IOException.class, () -> SurvivingLog.read(Logs.disk(1)));
  }

  @Test
  void aRecoveryFromAnEmptyNewMemberIsNotLossless() throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    Logs.open(disk).close();
    SurvivingServer survivor = survivor(disk);
    assertTrue(survivor.whole());
    assertEquals(Configuration.NONE, survivor.members());
    assertFalse(ClusterRecovery.of(List.of(survivor)).lossless());
  }

  @Test
  void aRecoveredClusterStartsWithTheSurvivingState() throws IOException {
    SurvivingLog remains = SurvivingLog.read(written());
    ClusterRecovery recovery = ClusterRecovery.of(List.of(remains.survivor("here")));
    ServerIdentity identity = new ServerIdentity(new UUID(21, 22), new UUID(23, 24));
    Configuration alone = recovery.configuration(identity.server(), "a:8300");
    SimulatedDisk disk = Logs.disk(2);
    RecoveredLogWriter.write(
        disk,
        identity,
        remains.memory(),
        recovery.term(),
        recovery.index(),
        alone,
        out -> {
          out.write("after 60".getBytes(StandardCharsets.UTF_8));
          return false;
        });
    try (LogStore store = Logs.expect(disk, 60 + ClusterRecovery.SKIPPED, "after 60", List.of())) {
      assertEquals(identity, store.identity());
      assertEquals(
          Set.of(Logs.IDENTITY.cluster()), BootstrapFile.open(disk, UUID.randomUUID()).replaces());
    }
    SurvivingServer again = survivor(disk);
    assertTrue(again.whole(), "the recovered cluster can be recovered again");
    assertEquals(alone, again.members());
  }
}
