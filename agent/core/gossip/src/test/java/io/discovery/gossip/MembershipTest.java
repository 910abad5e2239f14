package io.discovery.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.Member.Status;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.Output.Event.JoinEnded;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.simulation.ScriptedPool;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Joins, failures, leaves and removals as all members see them. */
class MembershipTest {
  @Test
  void aMemberThatJoinsOneMemberIsKnownToAll() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.start("D");
    pool.join("D", "A");
    pool.run(1);
    assertEquals(List.of(new JoinEnded(7, 1, List.of())), pool.events("D", JoinEnded.class));
    for (String other : List.of("A", "B", "C")) {
      assertEquals(Status.ALIVE, pool.status(other, "D"));
      assertEquals(Status.ALIVE, pool.status("D", other));
    }
  }

  @Test
  void aFailedJoinReportsTheReason() {
    ScriptedPool pool = ScriptedPool.of("A", "B");
    pool.kill("B");
    pool.start("C");
    pool.join("C", "B");
    pool.run(1);
    JoinEnded ended = pool.events("C", JoinEnded.class).getFirst();
    assertEquals(0, ended.contacted());
    assertTrue(ended.errors().getFirst().endsWith(pool.port("B") + ": connection refused"));
  }

  @Test
  void aDeadMemberIsSuspectedAndCountsAsAliveBeforeItFails() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.kill("C");
    pool.run(3.5);
    Member suspected = pool.seen("A", "C");
    assertNotNull(suspected);
    assertTrue(suspected.suspected());
    assertEquals(Status.ALIVE, suspected.status());
    pool.run(5);
    assertEquals(Status.FAILED, pool.status("A", "C"));
    assertEquals(List.of(Change.SUSPECTED, Change.FAILED), pool.changes("A", "C"));
  }

  @Test
  void aSuspectedMemberRefutesTheSuspicion() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.pause("C", 4);
    pool.run(12);
    assertEquals(List.of(Change.SUSPECTED, Change.CLEARED), pool.changes("A", "C"));
  }

  @Test
  void aMemberSuspectsNoOtherAfterAPause() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D", "E");
    pool.pause("A", 60);
    pool.run(90);
    for (String other : List.of("B", "C", "D", "E")) {
      assertEquals(List.of(), pool.changes("A", other));
      assertEquals(Status.ALIVE, pool.status(other, "A"));
    }
  }

  @Test
  void aSuspicionDoesNotExpireDuringAPauseOfTheAccuser() {
    ScriptedPool pool = ScriptedPool.of("A", "B");
    pool.kill("B");
    pool.run(3);
    assertEquals(List.of(Change.SUSPECTED), pool.changes("A", "B"));
    pool.pause("A", 20);
    pool.run(20.5);
    assertEquals(List.of(), pool.changes("A", "B"));
    pool.run(4);
    assertEquals(List.of(Change.FAILED), pool.changes("A", "B"));
  }

  @Test
  void aClosedConnectionToADeadMemberIsDetectedIn1500Milliseconds() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.kill("D");
    pool.deliver("A", new Input.ConnectionLost("D"));
    pool.run(1.6);
    assertEquals(Status.FAILED, pool.status("A", "D"));
  }

  @Test
  void aClosedConnectionToALiveMemberChangesNothing() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.deliver("A", new Input.ConnectionLost("D"));
    pool.run(5);
    assertEquals(List.of(), pool.changes("A", "D"));
  }

  @Test
  void aDisconnectedMemberDoesNotShortenSuspicions() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.unplug("A", true);
    pool.deliver("A", new Input.ConnectionLost("D"));
    pool.run(3);
    assertEquals(Status.ALIVE, pool.status("A", "D"));
  }

  @Test
  void aReconnectedMemberIsAliveForAllWithinASecond() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.unplug("A", true);
    pool.run(50);
    assertEquals(Status.FAILED, pool.status("A", "B"));
    assertEquals(Status.FAILED, pool.status("B", "A"));
    pool.unplug("A", false);
    pool.deliver("A", new Input.ConnectionRestored("B"));
    pool.run(1);
    assertEquals(Status.ALIVE, pool.status("A", "B"));
    assertEquals(Status.ALIVE, pool.status("B", "A"));
    assertEquals(Status.ALIVE, pool.status("C", "A"));
  }

  @Test
  void aMemberThatLeavesHasNotFailed() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.deliver("C", new Input.Leave());
    pool.run(4);
    assertEquals(1, pool.events("C", Output.Event.Left.class).size());
    assertEquals(List.of(Change.LEAVING, Change.LEFT), pool.changes("A", "C"));
  }

  @Test
  void aRestartedMemberRejoinsFromItsSnapshot() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.kill("C");
    pool.run(10);
    pool.restart("C");
    pool.run(1);
    assertEquals(Status.ALIVE, pool.status("A", "C"));
    assertEquals(Status.ALIVE, pool.status("C", "B"));
  }

  @Test
  void aRestartingMemberFailsWithItsRestartTags() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.deliver("C", new Input.Restart(Map.of("restarts", "1")));
    pool.run(1);
    assertEquals(1, pool.events("C", Output.Event.Left.class).size());
    pool.run(10);
    for (String other : List.of("A", "B")) {
      Member missing = pool.seen(other, "C");
      assertNotNull(missing);
      assertEquals(Status.FAILED, missing.status());
      assertEquals(Map.of("restarts", "1"), missing.tags());
    }
    pool.restart("C");
    pool.join("C", "A");
    pool.run(1);
    Member back = pool.seen("A", "C");
    assertNotNull(back);
    assertEquals(Status.ALIVE, back.status());
    assertEquals(Map.of(Member.ID, "id-of-C"), back.tags());
  }

  @Test
  void forceLeaveMarksAMemberAsLeftAndPruneRemovesIt() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.kill("C");
    pool.run(10);
    pool.deliver("A", new Input.ForceLeave("C", false));
    pool.run(1);
    assertEquals(Status.LEFT, pool.status("B", "C"));
    pool.deliver("A", new Input.ForceLeave("C", true));
    pool.run(1);
    assertEquals(Status.NONE, pool.status("A", "C"));
    assertEquals(Status.NONE, pool.status("B", "C"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberThatFailsAgainAfterAForceLeaveHasFailed(boolean prune) {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.kill("D");
    pool.run(10);
    pool.deliver("A", new Input.ForceLeave("D", prune));
    pool.run(1);
    pool.restart("D");
    pool.join("D", "B");
    pool.run(5);
    assertEquals(Status.ALIVE, pool.status("A", "D"));
    pool.kill("D");
    pool.run(12);
    for (String each : List.of("A", "B", "C")) {
      assertEquals(Status.FAILED, pool.status(each, "D"), each);
      assertEquals(Change.FAILED, pool.changes(each, "D").getLast(), each);
    }
  }

  @Test
  void oldMessagesNeitherReviveARemovedMemberNorHideItsNextFailure() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    Member first = pool.seen("A", "D");
    assertNotNull(first);
    pool.kill("D");
    pool.run(10);
    pool.deliver("A", new Input.ForceLeave("D", true));
    pool.run(5);
    Message old = new Message.Alive(1, "D", first.endpoint(), new byte[0], first.versions());
    Message joined = new Message.User(new SerfMessage.JoinIntent(2, "D"));
    pool.deliver("C", new Input.Received(first.endpoint(), List.of(joined, old)));
    pool.run(5);
    assertEquals(Status.NONE, pool.status("C", "D"));

    pool.restart("D");
    pool.run(1);
    Message forget = new Message.User(new SerfMessage.LeaveIntent(5, "D", true));
    pool.deliver("C", new Input.Received(first.endpoint(), List.of(forget)));
    pool.run(1);
    pool.kill("D");
    pool.run(12);
    assertEquals(Status.FAILED, pool.status("C", "D"));
  }

  /**
   * The second failure is not detected yet, and the member's latest join intent would refute a
   * leave.
   */
  @Test
  void forceLeaveAppliesToAMemberThatWasAliveForAMoment() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.kill("D");
    pool.run(10);
    pool.deliver("A", new Input.ForceLeave("D", false));
    pool.run(1);
    pool.restart("D");
    pool.join("D", "B");
    pool.run(0.1);
    pool.kill("D");
    pool.deliver("B", new Input.ForceLeave("D", false));
    pool.run(12);
    for (String each : List.of("A", "B", "C")) {
      assertEquals(Status.LEFT, pool.status(each, "D"), each);
    }
  }

  @Test
  void aFailedMemberIsRemovedAfterItsTimeout() {
    ScriptedPool pool = new ScriptedPool();
    MembershipPolicy shortTimeout =
        new MembershipPolicy() {
          @Override
          public long reconnectNanos(Member gone) {
            return 60_000_000_000L;
          }
        };
    pool.start("A", "A", Map.of(), Keyring.NONE, shortTimeout);
    pool.start("B");
    pool.join("B", "A");
    pool.run(2);
    pool.kill("B");
    pool.run(60);
    assertEquals(Status.FAILED, pool.status("A", "B"));
    pool.run(30);
    assertEquals(Status.NONE, pool.status("A", "B"));
    assertEquals(Change.REAPED, pool.changes("A", "B").getLast());
  }

  @Test
  void allMembersReceiveChangedTags() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.deliver("C", new Input.Retag(Map.of("role", "printer")));
    pool.run(1);
    Member changed = pool.seen("A", "C");
    assertNotNull(changed);
    assertEquals(Map.of("role", "printer"), changed.tags());
    assertEquals(List.of(Change.UPDATED), pool.changes("A", "C"));
  }

  @Test
  void aPolicyRefusesMembers() {
    ScriptedPool pool = new ScriptedPool();
    MembershipPolicy refusing =
        new MembershipPolicy() {
          @Override
          public String refusal(String node, Endpoint endpoint, Map<String, String> tags) {
            return "member '" + node + "' is of another datacenter";
          }
        };
    pool.start("A", "A", Map.of(), Keyring.NONE, refusing);
    pool.start("B");
    pool.join("B", "A");
    pool.run(1);
    JoinEnded ended = pool.events("B", JoinEnded.class).getFirst();
    assertTrue(ended.errors().getFirst().endsWith("member 'B' is of another datacenter"));
    assertEquals(Status.NONE, pool.status("A", "B"));
  }

  @Test
  void aPoolMergesAfterAPartition() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.unplug("D", true);
    pool.run(60);
    assertEquals(Status.FAILED, pool.status("A", "D"));
    pool.unplug("D", false);
    pool.run(45);
    assertEquals(Status.ALIVE, pool.status("A", "D"));
    assertEquals(Status.ALIVE, pool.status("D", "A"));
  }
}
