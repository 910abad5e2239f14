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
}
