package io.discovery.simulator.log;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.log.LogCorruption;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.log.SnapshotPart;
import io.discovery.simulator.disk.Crash;
import io.discovery.simulator.disk.SimulatedDisk;
import io.discovery.world.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Files that were changed from outside: acknowledged entries are either served completely or not at
 * all.
 */
class DamageTest {
  private static final int PLACES = 1_500;

  /** A disk with two snapshots, closed segments after each, and an open segment. */
  private static SimulatedDisk writtenDisk(Map<Long, String> state) throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    SingleServerLog log = new SingleServerLog(disk);
    for (int i = 0; i < 150; i++) {
      log.propose(i, "entry " + i + " " + "y".repeat(i % 60));
      if (i % 3 == 0) {
        log.work();
      }
    }
    log.work();
    state.putAll(log.state);
    return disk;
  }

  private static String newest(SimulatedDisk disk, String prefix) {
    List<String> names = disk.names().stream().filter(n -> n.startsWith(prefix)).sorted().toList();
    return names.getLast();
  }

  /** A kind of damage, from a random position on. */
  private enum Damage {
    FLIPPED,
    ZEROED,
    TRUNCATED;

    byte[] applyTo(byte[] bytes, Random random) {
      int at = random.nextInt(bytes.length);
      switch (this) {
        case FLIPPED -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        case ZEROED -> {
          int end = Math.min(bytes.length, at + 1 + random.nextInt(600));
          Arrays.fill(bytes, at, end, (byte) 0);
        }
        case TRUNCATED -> {
          return Arrays.copyOf(bytes, at);
        }
      }
      return bytes;
    }
  }

  @Test
  void flippedBitsAreReportedOrHarmless() throws IOException {
    reportedOrHarmless(Damage.FLIPPED);
  }

  @Test
  void zeroedBytesAreReportedOrHarmless() throws IOException {
    reportedOrHarmless(Damage.ZEROED);
  }

  @Test
  void truncatedFilesAreReportedOrHarmless() throws IOException {
    reportedOrHarmless(Damage.TRUNCATED);
  }

  private static void reportedOrHarmless(Damage kind) throws IOException {
    TreeMap<Long, String> state = new TreeMap<>();
    SimulatedDisk intact = writtenDisk(state);
    List<String> names = intact.names();
    int reported = 0;
    int harmless = 0;
    for (int seed = 0; seed < PLACES; seed++) {
      Random random = new Random(seed);
      SimulatedDisk disk = intact.copy(new RandomSource(seed));
      String name = names.get(random.nextInt(names.size()));
      disk.put(name, kind.applyTo(disk.bytes(name), random));
      try {
        assertEquals(state, readTwice(disk), "seed " + seed + " changed " + name);
        harmless++;
      } catch (LogCorruption e) {
        assertMessage(e, "raft/" + name, "backup");
        reported++;
      }
    }
    assertTrue(reported > PLACES / 5, "reported: " + reported);
    assertTrue(harmless > PLACES / 10, "harmless: " + harmless);
  }

  /** The entries that a reader could see, at the first start and after a restart. */
  private static Map<Long, String> readTwice(SimulatedDisk disk) throws IOException {
    SingleServerLog log = new SingleServerLog(disk);
    Map<Long, String> state = new TreeMap<>(log.state);
    log.work();
    log.close();
    TreeMap<Long, String> again = new SingleServerLog(disk).state;
    // The restart has added an entry.
    assertEquals(state.size() + 1, again.size());
    again.pollLastEntry();
    assertEquals(state, again);
    return state;
  }

  @Test
  void aFollowerNeverReceivesADamagedPartOfASnapshot() throws IOException {
    String state = "the state that a follower needs ".repeat(6000);
    SimulatedDisk intact = Logs.disk(1);
    LogStore made = Logs.open(intact);
    Logs.write(made, 1, 10, 1);
    Logs.snapshot(made, 10, 1, state);
    made.close();
    String name = Logs.snapshots(intact).getFirst();
    byte[] bytes = intact.bytes(name);
    int unreadable = 0;
    for (int seed = 0; seed < PLACES / 5; seed++) {
      Random random = new Random(seed);
      SimulatedDisk disk = intact.copy(new RandomSource(seed));
      LogStore store = Logs.open(disk);
      disk.put(name, Damage.values()[seed % 3].applyTo(bytes.clone(), random));
      for (int from = 0; from < state.length(); from += 50_000) {
        try {
          SnapshotPart part = store.read(10, from, 50_000);
          int end = Math.min(from + 50_000, state.length());
          assertEquals(state.substring(from, end), new String(part.bytes(), UTF_8), "seed " + seed);
          assertEquals(end == state.length(), part.last());
        } catch (LogCorruption e) {
          unreadable++;
        }
      }
    }
    assertTrue(unreadable > PLACES / 5, "unreadable: " + unreadable);
  }

  private static LogCorruption refused(SimulatedDisk disk) {
    return assertThrows(LogCorruption.class, () -> new SingleServerLog(disk));
  }

  private static void assertMessage(LogCorruption damage, String... parts) {
    String message = String.valueOf(damage.getMessage());
    for (String part : parts) {
      assertContains(message, part);
    }
  }

  @Test
  void aMissingFileIsReported() throws IOException {
    for (String name : List.of(Logs.HARD_STATE_FILE, Logs.MARK_FILE, Logs.IDENTITY_FILE)) {
      SimulatedDisk disk = writtenDisk(new TreeMap<>());
      disk.remove(name);
      assertMessage(refused(disk), "raft/" + name, "missing", "backup");
    }
  }

  @Test
  void aLogWithoutSegmentsIsRefused() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    Logs.segments(disk).forEach(disk::remove);
    assertMessage(refused(disk), "log has been removed");
  }

  @Test
  void aMissingSegmentIsReported() throws IOException {
    SimulatedDisk disk = Logs.disk(1);
    LogStore store = Logs.open(disk);
    for (int i = 1; i <= 60; i++) {
      Logs.write(store, i, i, 1);
    }
    store.close();
    List<String> segments = Logs.segments(disk);
    disk.remove(segments.get(1));
    assertMessage(refused(disk), segments.get(0), "the next segment is " + segments.get(2));
  }

  @Test
  void theOlderSnapshotAndItsLogReplaceADamagedSnapshot() throws IOException {
    TreeMap<Long, String> state = new TreeMap<>();
    SimulatedDisk disk = writtenDisk(state);
    String name = newest(disk, "snapshot-");
    byte[] bytes = disk.bytes(name);
    bytes[200] ^= 1;
    disk.put(name, bytes);
    SingleServerLog log = new SingleServerLog(disk);
    assertEquals(state, log.state);
    assertTrue(log.notices.getFirst().contains(name), log.notices.toString());
    assertFalse(disk.names().contains(name));
  }

  @Test
  void twoDamagedSnapshotsAreRefusedAndTheNewestIsNamed() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    String newest = newest(disk, "snapshot-");
    for (String name : Logs.snapshots(disk)) {
      disk.put(name, Arrays.copyOf(disk.bytes(name), 100));
    }
    assertMessage(refused(disk), newest, "truncated", "backup");
  }

  @Test
  void theDurableMarkRevealsALogTruncatedAtARecordBoundary() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    String last = newest(disk, "log-");
    disk.put(last, Arrays.copyOf(disk.bytes(last), Logs.FILE_HEADER_BYTES));
    assertMessage(refused(disk), last, "had been synced to disk");
  }

  @Test
  void aFileOfAnotherClusterIsRefused() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    SimulatedDisk other = Logs.disk(2);
    ServerIdentity foreign = new ServerIdentity(new UUID(5, 6), new UUID(7, 8));
    LogStore.open(other, foreign, Logs.SMALL).close();
    disk.put(Logs.HARD_STATE_FILE, other.bytes(Logs.HARD_STATE_FILE));
    assertMessage(refused(disk), Logs.HARD_STATE_FILE, "belongs to cluster " + foreign.cluster());
  }

  @Test
  void anOlderHardStateIsRefused() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    SimulatedDisk fresh = Logs.disk(2);
    Logs.open(fresh).close();
    disk.put(Logs.HARD_STATE_FILE, fresh.bytes(Logs.HARD_STATE_FILE));
    assertMessage(refused(disk), Logs.HARD_STATE_FILE, "term 0", "older than the log");
  }

  @Test
  void filesOfAnotherVersionAreRefusedWithARemedy() throws IOException {
    SimulatedDisk disk = writtenDisk(new TreeMap<>());
    byte[] identity = disk.bytes(Logs.IDENTITY_FILE);
    disk.put(Logs.IDENTITY_FILE, ofVersion(9, identity));
    assertMessage(refused(disk), "format version 9", "or a newer one");
    disk.put(Logs.IDENTITY_FILE, ofVersion(1, identity));
    assertMessage(refused(disk), "format version 1", "move this data directory away");
  }

  private static byte[] ofVersion(int version, byte[] file) {
    int crcAt = Logs.FILE_HEADER_BYTES - Integer.BYTES;
    ByteBuffer header = ByteBuffer.wrap(file.clone()).putInt(Integer.BYTES, version);
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, crcAt);
    return header.putInt(crcAt, (int) crc.getValue()).array();
  }

  @Test
  void anInterruptedCreationIsRepeated() throws IOException {
    for (int effects = 0; effects < 40; effects++) {
      SimulatedDisk disk = Logs.disk(effects);
      Logs.crashAfter(disk, effects);
      try {
        Logs.open(disk);
      } catch (Crash e) {
        disk.losePower();
      }
      disk.endFaults();
      ServerIdentity second = new ServerIdentity(new UUID(9, 9), new UUID(9, 9));
      ServerIdentity owner = LogStore.open(disk, second, Logs.SMALL).identity();
      assertTrue(List.of(second, Logs.IDENTITY).contains(owner));
      assertTrue(Collections.frequency(disk.names(), Logs.IDENTITY_FILE) == 1);
    }
  }
}
