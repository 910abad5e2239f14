package io.discovery.git.part;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.apply.StateSizeLimit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The replicated state of Git sources. */
class GitSourceTest {
  private static final GitRevision REVISION = new GitRevision("c1", "a", 1, "s", "k", "m");

  private final History history = new History(new GitPart());

  private static GitKey key(String name, @Nullable String value) {
    return new GitKey(name, value == null ? null : value.getBytes(UTF_8));
  }

  private Command stage(String source, int part, GitKey... changes) {
    return new GitCommands.Stage(source, history.now().termStart(), part, List.of(changes));
  }

  private Command publish(String source, int parts, boolean overwrite) {
    Snapshot now = history.now();
    return new GitCommands.Publish(
        source,
        now.termStart(),
        parts,
        GitState.in(now).source(source).index(),
        REVISION,
        overwrite);
  }

  private ApplyResult commit(GitKey... changes) {
    history.apply(stage("s", 0, changes));
    return history.apply(publish("s", 1, false));
  }

  private void put(String key, String value) {
    history.apply(new Command.KvPut(key, value.getBytes(UTF_8), 7, OptionalLong.empty()));
  }

  private Map<String, String> store() {
    Map<String, String> values = new TreeMap<>();
    history
        .now()
        .kv()
        .entries()
        .forEach((key, entry) -> values.put(key, new String(entry.value().value(), UTF_8)));
    return values;
  }

  private GitSource source() {
    return GitState.in(history.now()).source("s");
  }

  @Test
  void allPartsBecomeVisibleAtOneIndex() {
    history.apply(stage("s", 0, key("a", "1")));
    history.apply(stage("s", 1, key("b", "2")));
    assertEquals(Map.of(), store());
    ApplyResult published = history.apply(publish("s", 2, false));
    assertEquals(Map.of("a", "1", "b", "2"), store());
    assertEquals(Set.of(new Topic.Key("a"), new Topic.Key("b")), published.changed());
    history
        .now()
        .kv()
        .entries()
        .values()
        .forEach(each -> assertEquals(history.now().index(), each.modifyIndex()));
  }

  @Test
  void aNewLeaderDropsWhatItsPredecessorStaged() {
    history.apply(stage("s", 0, key("a", "1")));
    Command late = publish("s", 1, false);
    history.led();
    assertEquals(0, source().staged().parts());
    history.apply(stage("s", 0, key("a", "2")));
    assertInstanceOf(Command.Result.Conflict.class, history.apply(late).result());
    history.apply(publish("s", 1, false));
    assertEquals(Map.of("a", "2"), store());
  }

  @Test
  void aMissingPartOrAnOldBasePublishesNothing() {
    history.apply(stage("s", 0, key("a", "1")));
    assertInstanceOf(Command.Result.Conflict.class, history.apply(stage("s", 2)).result());
    assertInstanceOf(Command.Result.Conflict.class, history.apply(publish("s", 2, false)).result());
    Command old = publish("s", 1, false);
    commit(key("b", "1"));
    history.apply(stage("s", 0, key("a", "1")));
    assertInstanceOf(Command.Result.Conflict.class, history.apply(old).result());
    assertEquals(Map.of("b", "1"), store());
  }

  @Test
  void keysOfOthersAreNeverDeletedAndOverwrittenOnlyWithConsent() {
    put("same", "1");
    put("other", "mine");
    commit(key("same", "1"), key("other", null));
    assertEquals(Set.of("same"), source().owned().byName().keySet());
    assertInstanceOf(
        Command.Result.Conflict.class, commit(key("other", "git"), key("new", "")).result());
    assertEquals(Map.of("same", "1", "other", "mine"), store());
    history.apply(stage("s", 0, key("other", "git")));
    history.apply(publish("s", 1, true));
    assertEquals("git", store().get("other"));
    assertEquals(7, history.now().kv().get("other").orElseThrow().value().flags());
  }

  @Test
  void editsAreKnownAtOnceAndAResetUndoesThem() {
    commit(key("a", "1"), key("b", "2"), key("c", "3"));
    put("a", "edited");
    put("c", "3");
    put("d", "mine");
    history.apply(new Command.KvDelete("b", OptionalLong.empty()));
    assertEquals(Set.of("a", "b"), source().edited());
    history.apply(new GitCommands.Reset("s"));
    assertEquals(Map.of("a", "1", "b", "2", "c", "3", "d", "mine"), store());
    assertEquals(Set.of(), source().edited());
  }

  @Test
  void aForgottenSourceLeavesItsKeys() {
    commit(key("a", "1"));
    history.apply(new GitCommands.Forget("s"));
    assertEquals(Map.of("a", "1"), store());
    assertEquals(GitState.EMPTY, GitState.in(history.now()));
  }

  @Test
  void aLargeCommitWakesAllWatchesAndKeepsEachValueInMemoryOnce() {
    ApplyResult published =
        commit(IntStream.range(0, 5000).mapToObj(i -> key("k" + i, "v")).toArray(GitKey[]::new));
    assertEquals(Set.of(new Topic.Everything()), published.changed());
    Snapshot read = History.readBack(history.now());
    GitKey owned = GitState.in(read).source("s").owned().byName().get("k7");
    assertNotNull(owned);
    assertSame(read.kv().get("k7").orElseThrow().value().value(), owned.value());
  }

  @Test
  void aRestoreBringsOwnershipAndEditsBackAndEndsAStagedCommit() {
    commit(key("a", "1"), key("b", "2"));
    put("a", "edited");
    Snapshot saved = history.now();
    commit(key("b", null));
    history.apply(stage("s", 0, key("c", "3")));
    Command late = publish("s", 1, false);
    RestoreSource.commands(saved, 7).forEach(history::apply);
    assertInstanceOf(Command.Result.Conflict.class, history.apply(late).result());
    assertEquals(GitState.in(saved).source("s").owned(), source().owned());
    history.apply(new GitCommands.Reset("s"));
    assertEquals(Map.of("a", "1", "b", "2"), store());
  }

  @Test
  void aFullStateRefusesGrowthButNoDeletion() {
    commit(key("a", "1"));
    StateSizeLimit limit = new StateSizeLimit(1);
    StateSize size = StateSize.of(history.now());
    assertNotNull(limit.refusal(stage("s", 0, key("b", "")), history.now(), size));
    assertNull(limit.refusal(stage("s", 0, key("a", null)), history.now(), size));
  }

  @Test
  void derivedDataAndEncodingsHoldForRandomCommands() {
    Random random = new Random(22);
    StateSize size = StateSize.NONE;
    int edits = 0;
    for (int step = 0; step < 5000; step++) {
      Command command = randomCommand(random);
      assertEquals(command, History.readBack(command, new GitPart()));
      Snapshot before = history.now();
      ApplyResult applied = history.apply(command);
      Snapshot now = applied.next();
      size = size.after(before, now, applied.changed());
      assertEquals(StateSize.of(now), size);
      assertEquals(GitState.in(now), GitState.in(History.readBack(now)));
      Set<String> owned = new HashSet<>();
      for (GitSource source : GitState.in(now).sources().values()) {
        Set<String> edited = new TreeSet<>();
        for (GitKey key : source.owned().byName().values()) {
          assertTrue(owned.add(key.key()), "two owners");
          if (!key.isIn(now.kv())) {
            edited.add(key.key());
          }
        }
        assertEquals(edited, source.edited(), command::toString);
        edits += edited.size();
      }
    }
    assertTrue(edits > 500, "edits: " + edits);
  }

  private Command randomCommand(Random random) {
    String source = random.nextBoolean() ? "s" : "t";
    int parts = GitState.in(history.now()).source(source).staged().parts();
    List<GitKey> changes = new ArrayList<>();
    for (String key : List.of("k", "k/1", "k/2", "l")) {
      if (random.nextBoolean()) {
        changes.add(
            new GitKey(key, random.nextInt(4) == 0 ? null : new byte[] {(byte) random.nextInt(3)}));
      }
    }
    return switch (random.nextInt(40) / 2) {
      case 0, 1, 2, 3 ->
          stage(source, random.nextBoolean() ? 0 : parts, changes.toArray(GitKey[]::new));
      case 4, 5, 6 -> publish(source, parts, random.nextBoolean());
      case 7 ->
          new GitCommands.Report(
              source, random.nextBoolean() ? null : new GitProblem("file", "c", "f", 3, "t"));
      case 8 ->
          random.nextInt(4) == 0 ? new GitCommands.Forget(source) : new GitCommands.Reset(source);
      default -> History.random(random);
    };
  }

  @Test
  void aKeyThatACommitRemovesIsDeletedAndItsWatchersAreWoken() {
    commit(key("a", "1"), key("b", "2"));
    assertEquals(Set.of(new Topic.Key("a")), commit(key("a", null)).changed());
    assertEquals(Map.of("b", "2"), store());
  }

  @Test
  void theLimitOfSourcesRefusesOnlyNewOnes() {
    for (int i = 0; i < GitState.MAX_SOURCES; i++) {
      assertInstanceOf(
          Command.Result.Done.class, history.apply(stage("s" + i, 0, key("a", "1"))).result());
    }
    assertInstanceOf(Command.Result.Refused.class, history.apply(stage("new", 0)).result());
    assertInstanceOf(Command.Result.Done.class, history.apply(publish("s0", 1, false)).result());
  }
}
