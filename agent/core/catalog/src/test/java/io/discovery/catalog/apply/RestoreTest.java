package io.discovery.catalog.apply;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.values.Versioned;
import io.discovery.catalog.wire.SnapshotRecord;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A restore replaces the whole state or changes nothing. */
class RestoreTest {
  private static final Service WEB = Service.of("web-1", "web", 80);
  private static final int SMALL = 40;

  private final History history = new History();
  private final Snapshot saved = saved();

  private static Snapshot saved() {
    History other = new History();
    other.apply(History.register("n1", WEB, History.check("c", "web-1", CheckStatus.PASSING)));
    other.apply(put("kept", 1));
    return other.now();
  }

  private static Command put(String key, int value) {
    return new Command.KvPut(key, new byte[] {(byte) value}, 0, OptionalLong.empty());
  }

  private ApplyResult restore(Snapshot state, int partBytes) {
    ApplyResult last = null;
    for (Command command : RestoreSource.commands(state, partBytes)) {
      last = history.apply(command);
    }
    return Invariant.present(last, "an end");
  }

  private String refusal(Command command) {
    return assertInstanceOf(Command.Result.Refused.class, history.apply(command).result()).why();
  }

  @Test
  void aRestoreReplacesTheWholeState() {
    history.apply(put("gone", 1));
    history.apply(History.register("n2", Service.of("db-1", "db", 5432)));
    assertInstanceOf(Command.Result.Done.class, restore(saved, SMALL).result());
    assertTrue(history.now().kv().get("gone").isEmpty());
    assertTrue(history.now().registry().service("db").isEmpty());
    assertEquals(1, history.now().registry().instances("web").size());
    assertEquals(RestoreSource.content(saved), RestoreSource.content(history.now()));
    assertNull(history.now().restoring());
  }

  @Test
  void theRestoredStateIsNotVisibleBeforeTheEnd() {
    history.apply(put("a", 1));
    List<Command> commands = RestoreSource.commands(saved, SMALL);
    for (Command command : commands.subList(0, commands.size() - 1)) {
      Registry registry = history.now().registry();
      KvStore kv = history.now().kv();
      ApplyResult applied = history.apply(command);
      assertEquals(Set.of(), applied.changed());
      assertEquals(registry, history.now().registry());
      assertEquals(kv, history.now().kv());
    }
    assertEquals(Set.of(new Topic.Everything()), history.apply(commands.getLast()).changed());
  }

  @Test
  void writesDuringARestoreAreReplacedAndLaterWritesAreKept() {
    List<Command> commands = new ArrayList<>(RestoreSource.commands(saved, SMALL));
    commands.add(2, put("meanwhile", 1));
    commands.forEach(history::apply);
    history.apply(put("later", 1));
    assertTrue(history.now().kv().get("meanwhile").isEmpty());
    assertTrue(history.now().kv().get("later").isPresent());
  }

  @Test
  void everyRestoredEntryHasTheIndexOfTheRestore() throws Exception {
    for (int i = 0; i < 10; i++) {
      history.apply(put("a", i));
    }
    restore(saved, SMALL);
    long at = history.now().index();
    for (Iterator<byte[]> i = SnapshotCodec.records(history.now()); i.hasNext(); ) {
      SnapshotRecord record = SnapshotRecord.parseFrom(i.next());
      if (record.getModifyIndex() > 0) {
        assertEquals(at, record.getCreateIndex(), "" + record.getContentCase());
        assertEquals(at, record.getModifyIndex(), "" + record.getContentCase());
      }
    }
    for (Topic topic :
        List.of(
            new Topic.Nodes(),
            new Topic.Services(),
            new Topic.Checks(),
            new Topic.OfNode("n1"),
            new Topic.OfNode("unknown"),
            new Topic.OfService("web"),
            new Topic.OfService("unknown"),
            new Topic.Key("kept"),
            new Topic.Key("a"),
            new Topic.KeyPrefix(""))) {
      assertEquals(at, history.now().indexOf(topic), topic.toString());
    }
  }

  @Test
  void compareAndSetWithAnIndexFromBeforeTheRestoreFails() {
    history.apply(put("x", 1));
    history.apply(put("kept", 2));
    assertEquals(2, saved.indexOf(new Topic.Key("kept")));
    assertEquals(2, history.now().indexOf(new Topic.Key("kept")));
    restore(saved, SMALL);
    ApplyResult late =
        history.apply(new Command.KvPut("kept", new byte[] {3}, 0, OptionalLong.of(2)));
    assertInstanceOf(Command.Result.Conflict.class, late.result());
  }

  @Test
  void clusterTimeAndFeatureLevelNeverDecrease() {
    Snapshot late = saved.at(saved.index(), 9_000_000);
    restore(late, SMALL);
    assertEquals(9_000_000, history.now().clusterTime());
    restore(saved, SMALL);
    assertEquals(9_000_000, history.now().clusterTime());
    Snapshot raised =
        Apply.configured(history.now(), history.now().index() + 1, FeatureLevel.SUPPORTED + 1);
    Snapshot now = raised;
    for (Command command : RestoreSource.commands(saved, SMALL)) {
      now = Samples.after(now, command);
    }
    assertEquals(FeatureLevel.SUPPORTED + 1, now.featureLevel());
  }

  @Test
  void aStateOfAHigherFeatureLevelIsRefused() {
    Snapshot newer = saved.withFeatureLevel(99);
    List<Command> commands = RestoreSource.commands(newer, SMALL);
    history.apply(commands.getFirst());
    String why = refusal(commands.get(1));
    assertContains(why, "feature level 99, but this cluster is at level " + FeatureLevel.SUPPORTED);
    assertNull(history.now().restoring());
  }

  @Test
  void aWrongDigestAndAMissingPartChangeNothing() {
    history.apply(put("stays", 1));
    Registry registry = history.now().registry();
    KvStore kv = history.now().kv();
    List<Command> commands = RestoreSource.commands(saved, SMALL);
    int last = commands.size() - 1;
    List<List<Command>> broken = new ArrayList<>();
    List<Command> digest = new ArrayList<>(commands);
    digest.set(
        last,
        new Command.RestoreEnd(RestoreSource.ID, last - 1L, PendingRestore.initialDigest("x")));
    broken.add(digest);
    for (int i = 1; i < last; i++) {
      List<Command> gap = new ArrayList<>(commands);
      gap.remove(i);
      broken.add(gap);
    }
    for (List<Command> each : broken) {
      each.forEach(history::apply);
      assertNull(history.now().restoring());
      assertEquals(registry, history.now().registry());
      assertEquals(kv, history.now().kv());
    }
  }

  @Test
  void aRepeatedPartIsIgnoredOnceAllServersDoThat() {
    for (int level : List.of(FeatureLevel.LARGE_RESTORES - 1, FeatureLevel.LARGE_RESTORES)) {
      List<Command> commands = RestoreSource.commands(saved.withFeatureLevel(level), SMALL);
      for (int i = 1; i < commands.size() - 1; i++) {
        List<Command> twice = new ArrayList<>(commands);
        twice.add(i, commands.get(i));
        Snapshot state = Apply.configured(Snapshot.EMPTY, 1, level);
        for (Command each : twice) {
          state = Samples.after(state, each);
        }
        assertNull(state.restoring());
        assertEquals(
            RestoreSource.content(level < FeatureLevel.LARGE_RESTORES ? Snapshot.EMPTY : saved),
            RestoreSource.content(state));
      }
    }
  }

  @Test
  void anUnchangedValueTakesNoFurtherMemory() {
    history.apply(put("kept", 1));
    KvEntry before = history.now().kv().get("kept").orElseThrow().value();
    assertEquals(new Command.Result.Done(), restore(saved, SMALL).result());
    assertSame(before, history.now().kv().get("kept").orElseThrow().value());
  }

  @Test
  void anInvalidStateIsRefusedWithTheReason() {
    byte[] state = RestoreSource.bytes(saved);
    int header = 4 + state[3];
    refused(new byte[] {-1, 0, 0, 0}, "a record with an invalid length");
    refused(new byte[] {0, 0, 0, 2, 1, 1}, "damaged");
    refused(Arrays.copyOfRange(state, header, state.length), "one header");
    refused(Arrays.copyOf(state, header), "incomplete: 0 of");
    refused(Arrays.copyOf(state, state.length - 1), "within a record");
    refused(new byte[0], "incomplete: 0 of ?");
    byte[] twice = Arrays.copyOf(state, 2 * state.length);
    System.arraycopy(state, 0, twice, state.length, state.length);
    refused(twice, "one header");
    byte[] session = new byte[0];
    Snapshot one =
        saved.with(
            KvStore.EMPTY,
            Sessions.EMPTY.plus(new Versioned<>(History.session("s", "n1"), 1, 1)),
            LockDelays.EMPTY);
    Iterator<byte[]> pieces = StateStream.encode(one);
    while (pieces.hasNext()) {
      session = pieces.next();
    }
    byte[] whole = RestoreSource.bytes(one);
    byte[] sessionTwice = Arrays.copyOf(whole, whole.length + session.length);
    System.arraycopy(session, 0, sessionTwice, whole.length, session.length);
    refused(sessionTwice, "a session twice");
  }

  private void refused(byte[] state, String words) {
    history.apply(new Command.RestoreBegin(RestoreSource.ID));
    ApplyResult part = history.apply(new Command.RestorePart(RestoreSource.ID, 0, state));
    String digest = PendingRestore.digest(PendingRestore.initialDigest(RestoreSource.ID), state);
    ApplyResult end = history.apply(new Command.RestoreEnd(RestoreSource.ID, 1, digest));
    Command.Result result =
        part.result() instanceof Command.Result.Refused ? part.result() : end.result();
    assertContains(assertInstanceOf(Command.Result.Refused.class, result).why(), words);
    assertNull(history.now().restoring());
  }

  @Test
  void aTooLargeStateIsRefused() {
    int level = FeatureLevel.LARGE_RESTORES;
    assertTrue(refusesPartAt(PendingRestore.FORMER_MAX_BYTES, level - 1));
    assertFalse(refusesPartAt(PendingRestore.FORMER_MAX_BYTES, level));
    assertTrue(refusesPartAt(PendingRestore.MAX_BYTES, level));
  }

  private static boolean refusesPartAt(long bytes, int level) {
    String digest = PendingRestore.initialDigest(RestoreSource.ID);
    PendingRestore full =
        new PendingRestore(
            RestoreSource.ID, 5, bytes - 1, digest, new byte[0], 0, 0, Snapshot.EMPTY);
    Snapshot before = Snapshot.EMPTY.withFeatureLevel(level).with(full);
    ApplyResult applied =
        Apply.apply(before, 1, 0, new Command.RestorePart(RestoreSource.ID, 5, new byte[2]));
    boolean refused = applied.result() instanceof Command.Result.Refused;
    assertEquals(refused, applied.next().restoring() == null);
    return refused;
  }

  @Test
  void aLaterRestoreCancelsAnEarlierOne() {
    List<Command> commands = RestoreSource.commands(saved, SMALL);
    history.apply(commands.get(0));
    history.apply(commands.get(1));
    history.apply(new Command.RestoreBegin("another"));
    assertContains(refusal(commands.get(2)), "or a newer one has begun");
    assertTrue(refusal(commands.getLast()).contains("or a newer one has begun"));
    PendingRestore restoring = history.now().restoring();
    assertNotNull(restoring);
    assertEquals("another", restoring.id());
    assertInstanceOf(Command.Result.Done.class, restore(saved, SMALL).result());
  }

  @Test
  void aServerThatLoadsASnapshotDuringARestoreHasTheSameState() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      History other = new History();
      for (int i = 0; i < 60; i++) {
        other.apply(History.random(random));
      }
      Snapshot here = History.BEGINNING;
      Snapshot there = History.BEGINNING;
      for (Command command : RestoreSource.commands(other.now(), 1 + random.nextInt(300))) {
        here = Samples.after(here, command);
        there = Apply.apply(History.readBack(there), there.index() + 1, 0, command).next();
        assertEquals(here, there, "seed " + seed);
        assertEquals(here, History.readBack(here), "seed " + seed);
      }
      assertEquals(
          RestoreSource.content(other.now()), RestoreSource.content(there), "seed " + seed);
    }
  }

  @Test
  void aRestoreInProgressIsNotSaved() {
    List<Command> commands = RestoreSource.commands(saved, SMALL);
    history.apply(put("a", 1));
    byte[] before = RestoreSource.bytes(history.now().at(9, 9));
    history.apply(commands.get(0));
    history.apply(commands.get(1));
    assertEquals(before.length, RestoreSource.bytes(history.now().at(9, 9)).length);
  }

  @Test
  void theDigestCoversEarlierParts() {
    String start = PendingRestore.initialDigest("r");
    byte[] last = {3};
    assertNotEquals(
        PendingRestore.digest(PendingRestore.digest(start, new byte[] {1}), last),
        PendingRestore.digest(PendingRestore.digest(start, new byte[] {2}), last));
  }
}
