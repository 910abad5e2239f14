package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which keys an agent uses after {@code encrypt} has changed. */
class KeyringHistoryTest {
  private static final String GOOD = GossipEncryption.newKey();
  private static final String WRONG = GossipEncryption.newKey();
  private static final String ROTATED = GossipEncryption.newKey();

  @TempDir private Path directory;

  private GossipStore store() {
    return new GossipStore(directory.resolve("m1"));
  }

  private static Keyring ring(String key) {
    return new Keyring(List.of(new Key(key)));
  }

  /** Returns the key that a run with this value of {@code encrypt} leaves in use. */
  private String run(String encrypt) throws IOException {
    try (Pool pool = new Pool(directory)) {
      Gossip member = pool.start(1, new Pool.Options().key(encrypt).managedKeys());
      member.close();
      Keyring stored = store().keyring();
      assertEquals(stored == null, member.encryption().isManaged());
      return stored == null ? "" : stored.keys().getFirst().base64();
    }
  }

  @Test
  void aRevertReturnsToTheKeysOfTheServers() throws IOException {
    assertEquals(List.of("", WRONG, ""), List.of(run(""), run(WRONG), run("")));
  }

  @Test
  void aRevertReturnsToRotatedKeys() throws IOException {
    assertEquals(GOOD, run(GOOD));
    store().store(ring(ROTATED));
    assertEquals(List.of(ROTATED, WRONG, ROTATED), List.of(run(GOOD), run(WRONG), run(GOOD)));
    assertEquals(List.of(ROTATED, ROTATED), List.of(run(ROTATED), run(GOOD)));
    assertFalse(Files.readString(directory.resolve("m1/serf/keyring-history")).contains(GOOD));
  }

  @Test
  void aWrongFirstKeyIsCorrected() throws IOException {
    assertEquals(List.of(WRONG, GOOD), List.of(run(WRONG), run(GOOD)));
  }

  @Test
  void aKeyOfTheFirstStartStaysUntilItsFileIsRemoved() throws IOException {
    assertEquals(List.of(GOOD, GOOD), List.of(run(GOOD), run("")));
    Files.delete(directory.resolve("m1/serf/local.keyring"));
    assertEquals("", run(""));
  }

  @Test
  void rotatedKeysOfAnOlderVersionStay() throws IOException {
    store().store(ring(ROTATED));
    assertEquals(List.of(ROTATED, WRONG, ROTATED), List.of(run(GOOD), run(WRONG), run(GOOD)));
  }

  @Test
  void aCrashDuringTheChangeLosesNoKeys() {
    String written =
        KeyringHistory.assumed(ring(ROTATED), GOOD, true).startedWith(WRONG).encode(false);
    for (String inFile : List.of(ROTATED, WRONG)) {
      assertEquals(
          ring(ROTATED), KeyringHistory.decode(written, ring(inFile)).startedWith(GOOD).current());
    }
  }

  @Test
  void onlyTheLatestKeyringsAreKept() {
    KeyringHistory history = KeyringHistory.assumed(ring(ROTATED), GOOD, true);
    for (int i = 0; i < 2 * KeyringHistory.MAX_KEPT; i++) {
      history = history.startedWith(GossipEncryption.newKey()).startedWith(GOOD);
    }
    assertEquals(KeyringHistory.MAX_KEPT, history.entries().size());
    assertEquals(ring(ROTATED), history.current());
  }
}
