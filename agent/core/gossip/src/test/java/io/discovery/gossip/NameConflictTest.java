package io.discovery.gossip;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.Member.Status;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.Noticed;
import io.discovery.gossip.Output.Event.Outvoted;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.simulation.ScriptedPool;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two machines with the same name. */
class NameConflictTest {
  private static final Map<String, String> WITHOUT_ID = Map.of(Member.ID, "");

  @Test
  void aRebuiltHostTakesTheNameOfItsDeadPredecessorAtOnce() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.unplug("C", true);
    pool.run(12);
    assertEquals(Status.FAILED, pool.status("A", "C"));
    pool.start("C2", "C", Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
    pool.run(0.5);
    Member successor = pool.seen("B", "C");
    assertNotNull(successor);
    assertEquals(Status.ALIVE, successor.status());
    assertEquals("id-of-C2", successor.tags().get(Member.ID));
  }

  @Test
  void aRebuiltHostTakesTheNameBeforeTheFailureIsDetected() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.unplug("C", true);
    pool.start("C2", "C", Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
    pool.run(3);
    Member successor = pool.seen("B", "C");
    assertNotNull(successor);
    assertEquals(pool.port("C2"), successor.endpoint().port());
  }

  @Test
  void oldMessagesOfThePredecessorDoNotShortenTheSuspicionOfTheSuccessor() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    Member first = pool.seen("A", "C");
    assertNotNull(first);
    pool.unplug("C", true);
    pool.start("C2", "C", Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
    pool.run(30);
    pool.changes("A", "C");
    pool.pause("C2", 3);
    Message old = new Alive(1, "C", first.endpoint(), new byte[0], first.versions());
    pool.deliver("A", new Input.Received(first.endpoint(), List.of(old)));
    pool.run(10);
    assertFalse(pool.changes("A", "C").contains(Change.FAILED));
  }

  @Test
  void theFirstOfTwoLiveMachinesKeepsTheNameAndBothReportTheConflict() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.start("C2", "C", Map.of(), Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
    pool.run(10);
    Member first = pool.seen("A", "C");
    assertNotNull(first);
    assertEquals(pool.port("C"), first.endpoint().port());
    for (String one : List.of("C", "C2")) {
      Noticed notice = pool.events(one, Noticed.class).getFirst();
      assertTrue(notice.warning());
      assertContains(notice.text(), "id-of-C ", "id-of-C2");
    }
  }

  @Test
  void withoutIdsTheMachineThatFewerMembersKnowHasToStop() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.start("C2", "C", WITHOUT_ID, Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
    pool.run(10);
    assertEquals(1, pool.events("C2", Outvoted.class).size());
    assertEquals(0, pool.events("C", Outvoted.class).size());
  }

  /** Starts "C2" with the name and id of "C". */
  private static void startFromTheDiskOfC(ScriptedPool pool) {
    pool.start("C2", "C", Map.of(Member.ID, "id-of-C"), Keyring.NONE, MembershipPolicy.OPEN);
    pool.join("C2", "A");
  }

  private static void assertCIsAt(ScriptedPool pool, String machine) {
    for (String each : List.of("A", "B", "D")) {
      Member seen = pool.seen(each, "C");
      assertNotNull(seen);
      assertEquals(pool.endpoint(machine), seen.endpoint());
      assertEquals(Status.ALIVE, seen.status());
    }
  }

  @Test
  void aCopyOfTheDiskNeverGetsTheNameWhileTheOriginalRuns_andItsLeaveChangesNothing() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    startFromTheDiskOfC(pool);
    for (int i = 0; i < 7_000; i++) {
      pool.run(0.1);
      assertCIsAt(pool, "C");
    }
    assertContains(
        pool.events("C2", Noticed.class).getFirst().text(), "a data directory was copied");
    pool.changes("A", "C");
    pool.deliver("C2", new Input.Leave());
    pool.run(10);
    assertEquals(1, pool.events("C2", Output.Event.Left.class).size());
    assertEquals(List.of(), pool.changes("A", "C"));
  }

  @Test
  void theOriginalKeepsItsNameOverAReboot_andTheCopyGetsItIfTheOriginalStaysAway() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    startFromTheDiskOfC(pool);
    pool.run(60);
    pool.kill("C");
    pool.run(300);
    assertEquals(Status.FAILED, pool.status("A", "C"));
    pool.restart("C");
    pool.join("C", "A");
    pool.run(120);
    assertCIsAt(pool, "C");
    pool.kill("C");
    pool.run(700);
    assertCIsAt(pool, "C2");
  }

  @Test
  void aMemberThatChangesItsAddressMovesWithoutAFailure() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.changes("A", "C");
    pool.unplug("C", true);
    startFromTheDiskOfC(pool);
    pool.run(3);
    assertCIsAt(pool, "C2");
    pool.run(30);
    assertFalse(pool.changes("A", "C").contains(Change.FAILED));
  }
}
