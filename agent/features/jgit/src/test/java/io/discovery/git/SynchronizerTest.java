package io.discovery.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Snapshot;
import io.discovery.git.part.GitState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits of a real repository reach the store whole, or wait with a reason. */
@Tag("slow")
class SynchronizerTest extends SyncFixture {
  @Test
  void anUnchangedPollAndARepeatedProblemWriteNothing() throws IOException {
    assertFalse(sync(""));
    assertContains(problem().text(), "is empty; push the branch main");
    Snapshot before = store.state;
    assertFalse(sync(""));
    assertSame(before, store.state);
    origin.files.put("a", "1");
    assertTrue(commitAndSync());
    assertNull(GitState.in(store.state).source("s").problem());
    before = store.state;
    assertTrue(sync(""));
    assertSame(before, store.state);
  }

  @Test
  void aFifthOfTheKeysMayBeDeletedAndMoreWaitForConsentToThatCommit() throws IOException {
    List.of("a", "b", "c", "d", "e").forEach(name -> origin.files.put(name, name));
    assertTrue(commitAndSync());
    origin.files.remove("e");
    assertTrue(commitAndSync());
    origin.files.remove("d");
    String first = origin.commit();
    assertFalse(sync(""));
    assertStartsWith(problem().text(), "the commit deletes 1 of 4 keys (p/d)");
    origin.files.remove("c");
    String second = origin.commit();
    assertFalse(sync(first));
    assertEquals(4, store.values().size());
    assertTrue(sync(second.substring(0, 7)));
    assertEquals(Set.of("p/a", "p/b"), store.values().keySet());
  }

  @Test
  void aCommitWithoutFilesWaitsWhateverTheThresholdIs() throws IOException {
    maxDeletePercent = 100;
    origin.files.put("a", "1");
    assertTrue(commitAndSync());
    origin.files.clear();
    assertFalse(commitAndSync());
    assertEquals(Map.of("p/a", "1"), store.values());
  }

  @Test
  void aForcePushWaitsAlsoForALeaderThatNeverHadTheOldCommit() throws IOException, SyncFailure {
    origin.files.put("a", "1");
    assertTrue(commitAndSync());
    origin.startAnew();
    origin.files.put("a", "2");
    String forced = origin.commit();
    assertFalse(sync(""));
    clone.close();
    clone = OPENER.open(home.resolve("another"), settings().remote());
    assertFalse(sync(""));
    assertContains(problem().text(), "force push");
    assertEquals(Map.of("p/a", "1"), store.values());
    assertTrue(sync(forced));
    assertEquals(Map.of("p/a", "2"), store.values());
  }

  @Test
  void anEditStaysUntilGitChangesThatKeyAndKeysOfOthersNeedConsent() throws IOException {
    origin.files.putAll(Map.of("a", "1", "b", "1"));
    assertTrue(commitAndSync());
    store.put("p/a", "edited");
    store.put("p/b", "edited");
    store.put("p/c", "mine");
    origin.files.put("b", "2");
    assertTrue(commitAndSync());
    assertEquals(Map.of("p/a", "edited", "p/b", "2", "p/c", "mine"), store.values());
    origin.files.put("c", "git");
    assertFalse(commitAndSync());
    assertContains(problem().text(), "keys that this Git source did not write (p/c)");
  }

  @Test
  void aLeaderThatFailsAtAnyCommandLeavesTheWholeCommitOrNothing() throws IOException {
    List<Map<String, String>> seen = new ArrayList<>();
    store.afterEachCommand = () -> seen.add(store.values());
    // Three parts and the command that publishes them.
    for (int round = 0; round < 8; round++) {
      String value = String.valueOf(round).repeat(Synchronizer.PART_BYTES / 2);
      List.of("a", "b", "c", "d", "e", "f").forEach(name -> origin.files.put(name, value));
      String _ = origin.commit();
      store.failsAt = 1 + round / 2;
      store.failsAfterApplying = round % 2 == 1;
      assertThrows(CommandFailure.class, () -> sync(""));
      assertTrue(sync(""));
      assertEquals(Set.of(value), Set.copyOf(store.values().values()));
    }
    for (Map<String, String> each : seen) {
      assertTrue(each.isEmpty() || (each.size() == 6 && Set.copyOf(each.values()).size() == 1));
    }
  }

  @Test
  void followingEachCommitGivesTheSameKeysAsReadingTheLastOne() throws IOException {
    mapping = EXPANDED;
    Random random = new Random(4);
    List<String> paths = List.of("a.yaml", "a.json", "a/x", "a/y.yml", "b", "b/x.yaml", "c.txt");
    List<String> contents =
        List.of("{\"x\": 1}", "{\"x\": 2}", "{\"y\": {\"z\": 1}}", "{\"z\": 1}", "{}", "{");
    int applied = 0;
    for (int step = 0; step < 120; step++) {
      String path = paths.get(random.nextInt(paths.size()));
      origin
          .files
          .keySet()
          .removeIf(other ->
              other.startsWith(path + "/")
                  || path.startsWith(other + "/")
                  || random.nextInt(5) == 0);
      origin.files.put(path, contents.get(random.nextInt(contents.size())));
      String commit = origin.commit();
      Store following = store;
      boolean followed = sync(commit);
      store = new Store();
      assertEquals(sync(commit), followed, origin.files::toString);
      if (followed) {
        assertEquals(store.values(), following.values(), origin.files::toString);
        applied++;
      }
      store = following;
    }
    assertTrue(applied > 30 && applied < 110, "applied: " + applied);
  }

  /** Each fetch adds a pack, and JGit's limit is 50. */
  @Test
  void aFetchMergesManyPacksBeforeItReturns() throws IOException {
    for (int i = 0; i < 60; i++) {
      origin.files.put("a", Integer.toString(i));
      assertTrue(commitAndSync());
    }
    try (Stream<Path> files = Files.list(home.resolve("clone/objects/pack"))) {
      long packs = files.filter(file -> file.toString().endsWith(".pack")).count();
      assertTrue(packs < 20, "packs: " + packs);
    }
    assertEquals(Map.of("p/a", "59"), store.values());
  }

  @Test
  void theHistoryOfAKeyFollowsItAcrossFilesAndPassesOverBrokenCommits()
      throws IOException, SyncFailure {
    for (String content : List.of("x: 1", "x: 1\ny: 2", "x: [", "x: 2", "y: 2")) {
      origin.files.put("a.yaml", content);
      String _ = origin.commit();
    }
    origin.files.put("a/x", "3");
    String head = origin.commit();
    assertEquals(head, clone.fetch());
    KeyHistory history = KeyHistory.of(clone, EXPANDED, head, "p/a/x", 10);
    assertEquals(
        List.of(
            "commit 6 a/x 3", "commit 5 a.yaml deleted", "commit 4 a.yaml 2", "commit 1 a.yaml 1"),
        history.versions().stream().map(SynchronizerTest::describe).toList());
    assertTrue(history.complete());
    assertFalse(KeyHistory.of(clone, EXPANDED, head, "p/a/x", 2).complete());
  }

  private static String describe(KeyHistory.Version version) {
    byte[] value = version.value();
    return String.join(
        " ",
        version.commit().subject(),
        version.file(),
        value == null ? "deleted" : new String(value, StandardCharsets.UTF_8));
  }

  @Test
  void aDamagedCloneAndTheLockOfAKilledFetchAreRepaired() throws Exception {
    origin.files.put("a", "1");
    assertTrue(commitAndSync());
    clone.close();
    var clones = Files.createDirectory(home.resolve("clones"));
    var damaged = Files.move(home.resolve("clone"), clones.resolve("s"));
    Files.writeString(damaged.resolve("refs/heads/source.lock"), "");
    try (var packs = Files.list(damaged.resolve("objects/pack"))) {
      for (var pack : packs.toList()) {
        Files.delete(pack);
        Files.write(pack, new byte[10]);
      }
    }
    clone = OPENER.open(home.resolve("clone"), settings().remote());
    origin.files.put("a", "2");
    String _ = origin.commit();
    try (GitSync git = new GitSync(store, _ -> true, OPENER, clones)) {
      git.use(List.of(settings()));
      assertTrue(
          git.sync("s").toCompletableFuture().get(2, TimeUnit.MINUTES), () -> problem().text());
    }
    assertEquals(Map.of("p/a", "2"), store.values());
  }
}
