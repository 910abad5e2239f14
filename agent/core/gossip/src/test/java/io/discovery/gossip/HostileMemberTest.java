package io.discovery.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.simulation.ScriptedPool;
import io.discovery.gossip.swim.MemberTable;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages of an attacker who knows the protocol. */
class HostileMemberTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Endpoint HERE = new Endpoint(LOOPBACK, 8301);
  private static final Endpoint ATTACKER = new Endpoint(LOOPBACK, 9999);
  private static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);
  private static final byte[] NOTHING = {};
  private static final long MILLI = 1_000_000;

  /** Number of invented members per packet. */
  private static final int BATCH = 256;

  private final GossipCore member =
      new GossipCore(
          Settings.lan("self", HERE, Map.of(), 1, Keyring.NONE, MembershipPolicy.OPEN),
          GossipSnapshot.NOTHING);

  private static Input sent(Message... messages) {
    return new Input.Received(ATTACKER, List.of(messages));
  }

  private static Message alive(String name) {
    return new Alive(1, name, ATTACKER, NOTHING, VERSIONS);
  }

  private static Message event(long time, int bytes) {
    return new Message.User(new SerfMessage.Event(time, "e", new byte[bytes], false));
  }

  private static Message query(long time, int relayFactor, int bytes) {
    return new Message.User(
        new SerfMessage.Query(
            time,
            time,
            ATTACKER,
            "x",
            List.of(),
            true,
            false,
            relayFactor,
            1000 * MILLI,
            "load",
            new byte[bytes]));
  }

  private static SerfMessage query(long time, Endpoint source) {
    return new SerfMessage.Query(
        time, 1, source, "A", List.of(), false, true, 0, 1000 * MILLI, "load", NOTHING);
  }

  @Test
  void aMemberThatIsRemovedDuringItsProbeMayStillAnswer() {
    long now = 0;
    member.step(now, sent(alive("attacker")));
    Message.@Nullable Ping ping = null;
    while (ping == null) {
      now += 10 * MILLI;
      for (Output.Packet packet : member.step(now, new Input.TimePassed()).packets()) {
        for (Message message : packet.messages()) {
          ping = message instanceof Message.Ping received ? received : ping;
        }
      }
    }
    member.step(
        now,
        sent(
            new Message.User(new SerfMessage.LeaveIntent(50, "attacker", true)),
            new Message.Dead(1, "attacker", "attacker"),
            new Message.Ack(ping.sequence(), new byte[] {1})));
    assertEquals(1, member.members().size());
  }

  @Test
  void everyForgedDeathCanBeRefuted() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    for (long incarnation : new long[] {0x7fff_ffffL, 0xffff_ffffL}) {
      pool.deliver("A", sent(new Message.Dead(incarnation, "C", "A")));
      pool.run(5);
      assertEquals(Member.Status.ALIVE, pool.status("B", "C"));
    }
    pool.kill("C");
    pool.run(30);
    assertEquals(Member.Status.FAILED, pool.status("B", "C"));
    pool.restart("C");
    pool.join("C", "A");
    pool.run(5);
    assertEquals(Member.Status.ALIVE, pool.status("B", "C"));
  }

  @Test
  void messagesThatFitIntoNoPacketDoNotDelayOthers() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    for (int i = 1; i <= 16; i++) {
      pool.deliver("A", sent(event(i, 1400), query(i, 0, 1400)));
    }
    pool.run(60);
    pool.events("B", Output.Event.Fired.class);
    pool.deliver("A", new Input.Fire("deploy", NOTHING, false));
    pool.run(5);
    assertEquals(1, pool.events("B", Output.Event.Fired.class).size());
  }

  @Test
  void aLeavingMemberDoesNotRemoveItself() {
    member.step(0, sent(alive("other")));
    member.step(0, new Input.Leave());
    boolean left = false;
    for (long now = 1; !left; now++) {
      Message prune = new Message.User(new SerfMessage.LeaveIntent(50 + now, "self", true));
      left =
          member.step(now * 10 * MILLI, sent(prune)).events().stream()
              .anyMatch(Output.Event.Left.class::isInstance);
    }
    assertNotNull(member.member("self"));
  }

  @Test
  void theOtherSideOfAJoinCannotSuppressLaterEvents() {
    Output joining = member.step(0, new Input.Join(7, List.of(ATTACKER), true));
    SerfState state = new SerfState(1, List.of(), Long.MAX_VALUE, List.of(), 1);
    long call = joining.calls().getFirst().id();
    member.step(1, new Input.Answered(call, new StreamMessage.PushPull(true, List.of(), state)));
    Output fired = member.step(2, new Input.Fire("deploy", NOTHING, false));
    assertTrue(fired.events().stream().anyMatch(Output.Event.Fired.class::isInstance));
  }

  /**
   * The first value is the largest time that earlier versions accepted: they refused every later
   * one.
   */
  @ParameterizedTest
  @ValueSource(longs = {(1L << 62) - 1, Long.MAX_VALUE})
  void noMessageAdvancesTheClocksToTheirMaximum(long last) {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.deliver(
        "A",
        sent(
            event(last, 0),
            new Message.User(query(last, pool.endpoint("A"))),
            new Message.User(new SerfMessage.JoinIntent(last, "B")),
            new Message.User(new SerfMessage.LeaveIntent(last, "C", false))));
    pool.run(5);
    pool.events("D", Output.Event.Fired.class);
    pool.deliver("B", new Input.Fire("deploy", NOTHING, false));
    pool.deliver("B", new Input.AskKeys(1, new KeyRequest.List(), 0));
    pool.deliver("B", new Input.Leave());
    pool.run(10);
    assertEquals(1, pool.events("D", Output.Event.Fired.class).size());
    assertEquals(
        1,
        pool.events("B", Output.Event.KeysAnswered.class).stream()
            .filter(answer -> answer.from().equals("D"))
            .count());
    assertEquals(Member.Status.LEFT, pool.status("D", "B"));
    assertEquals(Member.Status.ALIVE, pool.status("D", "C"));
  }

  @Test
  void anEventIsReportedAlthoughTheClockJumpedBeforeItArrived() {
    member.step(0, sent(event(1L << 40, 0)));
    assertEquals(1, member.step(1, sent(event(5, 0))).events().size());
    assertEquals(0, member.step(2, sent(event(5, 0))).events().size());
  }

  @Test
  void aJoiningMemberFollowsTheClocksOfAnOldPool() {
    ScriptedPool pool = ScriptedPool.of("A", "B");
    pool.deliver("A", sent(event(50_000_000_000L, 0)));
    pool.run(5);
    pool.start("C");
    pool.join("C", "B");
    pool.run(5);
    pool.events("A", Output.Event.Fired.class);
    pool.deliver("C", new Input.Fire("deploy", NOTHING, false));
    pool.run(5);
    assertEquals(1, pool.events("A", Output.Event.Fired.class).size());
  }

  @Test
  void anInvalidTimeInTheSnapshotIsIgnored() {
    GossipSnapshot before = new GossipSnapshot(1, 1L << 62, 1L << 62, 1L << 62, List.of());
    GossipCore again =
        new GossipCore(
            Settings.lan("self", HERE, Map.of(), 1, Keyring.NONE, MembershipPolicy.OPEN), before);
    again.step(0, new Input.TimePassed());
    assertEquals(1, again.step(1, sent(event(5, 0))).events().size());
  }

  @Test
  void inventedMembersPreventNeitherJoinsNorFailureDetection() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C");
    pool.start("nowhere");
    pool.kill("nowhere");
    Endpoint nowhere = pool.endpoint("nowhere");
    for (int i = 0; i < MemberTable.MAX_MEMBERS; i += BATCH) {
      List<Message> batch = new ArrayList<>();
      for (int j = i; j < i + BATCH; j++) {
        batch.add(new Alive(1, "invented-" + j, nowhere, NOTHING, VERSIONS));
      }
      pool.deliver("A", new Input.Received(nowhere, batch));
    }
    pool.run(1);
    pool.start("D");
    pool.join("D", "A");
    pool.run(5);
    assertEquals(Member.Status.ALIVE, pool.status("A", "D"));
    assertEquals(Member.Status.ALIVE, pool.status("D", "A"));
    pool.kill("C");
    // The suspicion timeout grows with the number of members.
    pool.run(60);
    assertEquals(Member.Status.FAILED, pool.status("A", "C"));
  }

  @Test
  void onlyOneProbeOfAPacketIsAnswered() throws Exception {
    Endpoint victim = new Endpoint(InetAddress.getByName("192.0.2.7"), 53);
    List<Message> pings = Collections.nCopies(200, new Message.Ping(1, "", victim, ""));
    assertEquals(1, member.step(0, new Input.Received(ATTACKER, pings)).packets().size());
  }

  @Test
  void anAnswerIsRelayedByFewMembersWhateverTheQueryRequests() {
    List<Message> batch = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      batch.add(alive("member-" + i));
    }
    member.step(0, new Input.Received(ATTACKER, batch));
    assertEquals(6, member.step(0, sent(query(5, 90, 0))).packets().size());
  }
}
