package io.discovery.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.discovery.gossip.Member.Status;
import io.discovery.gossip.Output.Event.Change;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.simulation.ScriptedPool;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Leave intents that only some members have received. */
class LeaveIntentTest {
  /** A Lamport time after all joins. */
  private static final long LATER = 50;

  private final ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");

  @Test
  void aMemberRefutesALeaveIntentWithTheTimeOfItsLostJoinIntent() {
    // D refutes the first intent at LATER + 1, but no member receives that.
    pool.unplug("D", true);
    receive("D", leaveIntent(LATER, "D"));
    pool.run(1);
    pool.unplug("D", false);
    receive("A", leaveIntent(LATER + 1, "D"));
    pool.run(2);
    assertEquals(List.of(Change.LEAVING, Change.UPDATED), pool.changes("A", "D"));
    assertEquals(Status.ALIVE, pool.status("A", "D"));
  }

  @Test
  void aLeaveIntentOfAnUnknownMemberIsSentToItWhenItAppears() {
    receive("A", leaveIntent(LATER, "E"));
    pool.run(5);
    pool.start("E");
    receive("E", alive("A"));
    receive("A", alive("E"));
    pool.run(0.001);
    assertEquals(Status.LEAVING, pool.status("A", "E"));
    pool.run(2);
    assertEquals(Status.ALIVE, pool.status("A", "E"));
  }

  @Test
  void aMemberThatLearnsOfALeaveByPushPullTellsTheOthers() {
    pool.kill("D");
    pool.run(10);
    List<SerfState.MemberState> left = List.of(new SerfState.MemberState("D", LATER, true));
    SerfState state = new SerfState(LATER, left, 0, List.of(), 0);
    StreamMessage pushPull = new StreamMessage.PushPull(false, List.of(), state);
    pool.deliver("A", new Input.StreamRequest(0, pool.endpoint("B"), pushPull));
    pool.run(1);
    assertEquals(Status.LEFT, pool.status("C", "D"));
  }

  private void receive(String member, Message message) {
    pool.deliver(member, new Input.Received(pool.endpoint("B"), List.of(message)));
  }

  private static Message leaveIntent(long time, String member) {
    return new Message.User(new SerfMessage.LeaveIntent(time, member, false));
  }

  private Message alive(String name) {
    Member self = pool.seen(name, name);
    assertNotNull(self);
    return new Message.Alive(1, name, self.endpoint(), new byte[0], self.versions());
  }
}
