package io.discovery.catalog.sessions;

import static io.discovery.catalog.History.acquire;
import static io.discovery.catalog.History.register;
import static io.discovery.catalog.History.release;
import static io.discovery.catalog.History.session;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sessions and locks after a restore. */
class RestoredSessionsTest {
  private static final Service WEB = Service.of("web-1", "web", 80);
  private static final long DELAY_MILLIS = 15_000;

  private final History history = new History();

  @BeforeEach
  void aLeaderWithANodeAndTwoSessions() {
    history.led();
    begin(history);
  }

  private static void begin(History each) {
    each.apply(register("n1", WEB, History.check("alive", "", CheckStatus.PASSING)));
    each.apply(new Command.SessionCreate(session("a", "n1", "alive")));
    each.apply(new Command.SessionCreate(session("b", "n1")));
  }

  /** Restores the state without advancing cluster time. */
  private void restore(Snapshot state) {
    ApplyResult last = null;
    for (Command command : RestoreSource.commands(state, 100)) {
      last = history.applyAfter(0, command);
    }
    assertInstanceOf(Command.Result.Done.class, Invariant.present(last, "an end").result());
  }

  private KvEntry key(String key) {
    return history.now().kv().get(key).orElseThrow().value();
  }

  private long created(String session) {
    return history.now().sessions().get(session).orElseThrow().createIndex();
  }

  private boolean exists(String session) {
    return history.now().sessions().get(session).isPresent();
  }

  private void done(Command command) {
    assertInstanceOf(Command.Result.Done.class, history.applyAfter(0, command).result());
  }

  private void conflict(long afterMillis, Command command) {
    ApplyResult applied = history.applyAfter(afterMillis, command);
    assertInstanceOf(Command.Result.Conflict.class, applied.result());
  }

  @Test
  void aRestoredSessionExistsAndHoldsItsKeys() {
    done(acquire("k", "a"));
    Snapshot saved = history.now();
    done(new Command.SessionDestroy("a"));
    done(new Command.SessionCreate(session("later", "n1")));
    restore(saved);
    assertTrue(exists("a"));
    assertFalse(exists("later"));
    assertEquals("a", key("k").session());
    conflict(0, acquire("k", "b"));
    done(release("k", "a"));
    history.applyAfter(DELAY_MILLIS, acquire("k", "b"));
    assertEquals("b", key("k").session());
    done(new Command.DeregisterNode("n1"));
    assertFalse(exists("a"));
    assertEquals("", key("k").session());
  }

  @Test
  void aRestoreCanEndAllSessionsSoThatTheLockDelaysOfTheirKeysBegin() {
    History lost = new History();
    begin(lost);
    lost.apply(acquire("k", "a"));
    List<Command> commands = new ArrayList<>(RestoreSource.commands(lost.now(), 100));
    Command.RestoreEnd end = (Command.RestoreEnd) commands.removeLast();
    commands.forEach(each -> history.applyAfter(0, each));
    done(new Command.RestoreEnd(end.id(), end.parts(), end.digest(), /* endSessions= */ true));
    assertTrue(history.now().sessions().all().isEmpty());
    assertEquals("", key("k").session());
    done(new Command.SessionCreate(session("new", "n1")));
    conflict(DELAY_MILLIS - 1, acquire("k", "new"));
    done(new Command.KvPut("time", new byte[0], 0, OptionalLong.empty()));
    history.applyAfter(1, acquire("k", "new"));
    assertEquals("new", key("k").session());
  }

  @Test
  void aRestoreChangesTheTopicsOfSessionsButNotThatOfTheLeader() {
    Snapshot saved = history.now();
    done(new Command.SessionDestroy("a"));
    long leader = history.now().termStart();
    restore(saved);
    long at = history.now().index();
    for (Topic topic :
        List.of(
            new Topic.AllSessions(),
            new Topic.SessionsOf("n1"),
            new Topic.SessionsOf("unknown"),
            new Topic.OfSession("a"),
            new Topic.OfSession("none"))) {
      assertEquals(at, history.now().indexOf(topic), topic.toString());
    }
    assertEquals(at, created("a"));
    assertEquals(leader, history.now().indexOf(new Topic.Leader()));
  }

  @Test
  void aRestoreKeepsTheTermStart() {
    History other = new History();
    begin(other);
    for (int i = 0; i < 50; i++) {
      other.led();
    }
    long own = history.now().termStart();
    restore(other.now());
    assertEquals(own, history.now().termStart());
  }

  @Test
  void anExpiryFromBeforeTheRestoreEndsNoRestoredSession() {
    Command before = new Command.SessionExpire("a", created("a"), history.now().termStart());
    restore(history.now());
    conflict(0, before);
    assertTrue(exists("a"));
    done(new Command.SessionExpire("a", created("a"), history.now().termStart()));
    assertFalse(exists("a"));
  }

  @Test
  void lockIndexesNeverDecrease() {
    for (String key : List.of("same", "free", "other", "gone")) {
      done(acquire(key, "a"));
    }
    done(release("free", "a"));
    Snapshot saved = history.now();
    done(release("same", "a"));
    done(acquire("same", "a"));
    done(acquire("free", "b"));
    done(release("free", "b"));
    done(release("other", "a"));
    done(acquire("other", "b"));
    done(new Command.KvDelete("gone", OptionalLong.empty()));
    restore(saved);
    assertEquals(2, key("same").lockIndex(), "held by the same session all the time");
    assertEquals(2, key("free").lockIndex(), "held by no session");
    assertEquals(3, key("other").lockIndex(), "held by another session than before the restore");
    assertEquals("a", key("other").session());
    assertEquals(1, key("gone").lockIndex(), "absent before the restore");
    done(acquire("free", "a"));
    assertEquals(3, key("free").lockIndex());
    restore(history.now());
    assertEquals(3, key("other").lockIndex(), "nothing has changed");
  }

  @Test
  void aRestoredLockDelayContinuesWithItsRemainingTime() {
    done(acquire("k", "a"));
    done(new Command.SessionDestroy("a"));
    history.applyAfter(5_000, new Command.KvDelete("x", OptionalLong.empty()));
    Snapshot saved = history.now();
    history.applyAfter(3_600_000, new Command.KvDelete("x", OptionalLong.empty()));
    assertFalse(history.now().lockDelays().holds("k"));
    restore(saved);
    conflict(DELAY_MILLIS - 5_001, acquire("k", "b"));
    history.applyAfter(1, acquire("k", "b"));
    assertEquals("b", key("k").session());
  }

  @Test
  void aLaterTimeOfTheRestoredStateDoesNotShortenALockDelay() {
    Snapshot late = history.now().at(history.now().index(), 9_000_000_000L);
    done(acquire("k", "a"));
    done(new Command.SessionDestroy("a"));
    restore(late);
    assertEquals(9_000_000_000L, history.now().clusterTime());
    conflict(DELAY_MILLIS - 1, acquire("k", "b"));
    history.applyAfter(1, acquire("k", "b"));
    assertEquals("b", key("k").session());
  }

  @Test
  void aRestoredLockDelayIsAtMostAMinute() {
    Snapshot saved = history.now();
    LockDelays forEver = LockDelays.EMPTY.plus("k", Long.MAX_VALUE);
    restore(saved.with(saved.kv(), saved.sessions(), forEver));
    assertEquals(history.now().clusterTime() + 60_000, history.now().lockDelays().until().get("k"));
  }

  @Test
  void aLockDelayBeginsForAKeyWhoseHolderIsLostByTheRestore() {
    Snapshot saved = history.now();
    done(acquire("k", "a"));
    done(new Command.SessionCreate(session("later", "n1")));
    done(acquire("l", "later"));
    restore(saved);
    for (String key : List.of("k", "l")) {
      conflict(0, acquire(key, "b"));
    }
    history.applyAfter(DELAY_MILLIS, acquire("k", "b"));
    assertEquals("b", key("k").session());
  }

  @Test
  void theRestoredHolderAcquiresItsKeyOnlyAfterTheFormerHoldersLockDelay() {
    done(acquire("k", "a"));
    Snapshot saved = history.now();
    done(release("k", "a"));
    done(acquire("k", "b"));
    restore(saved);
    assertTrue(history.now().lockDelays().holds("k"));
    assertEquals("a", key("k").session());
    conflict(DELAY_MILLIS - 1, acquire("k", "a"));
    history.applyAfter(1, new Command.KvAcquire("k", new byte[] {7}, 0, "a"));
    assertEquals(7, key("k").value()[0]);
  }

  @Test
  void aLockDelayBeginsIfTheRestoredStateLacksTheHoldersSession() {
    done(acquire("k", "a"));
    Snapshot saved = history.now();
    Sessions withoutA = saved.sessions().minus(session("a", "n1"), saved.index());
    restore(saved.with(saved.kv(), withoutA, LockDelays.EMPTY));
    assertEquals("", key("k").session());
    conflict(DELAY_MILLIS - 1, acquire("k", "b"));
    history.applyAfter(1, acquire("k", "b"));
    assertEquals("b", key("k").session());
  }

  @Test
  void noLockDelayBeginsIfTheSameSessionHoldsTheKey() {
    done(acquire("k", "a"));
    restore(history.now());
    assertEquals(LockDelays.EMPTY, history.now().lockDelays());
  }

  @Test
  void sessionsWithoutANodeEndAndKeysWithoutASessionAreReleased() {
    done(acquire("k", "a"));
    done(acquire("l", "b"));
    Snapshot saved = history.now();
    Sessions withoutB = saved.sessions().minus(session("b", "n1"), saved.index());
    restore(saved.with(Registry.EMPTY).with(saved.kv(), withoutB, LockDelays.EMPTY));
    assertFalse(exists("a"));
    assertEquals("", key("k").session());
    assertTrue(history.now().lockDelays().holds("k"));
    assertEquals("", key("l").session());
    assertEquals(0, history.now().kv().held().size());
  }
}
