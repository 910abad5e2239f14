package io.discovery.gossip;

import static io.discovery.fixtures.Texts.bytes;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.Output.Event.Fired;
import io.discovery.gossip.Output.Event.KeysAnswered;
import io.discovery.gossip.Output.Event.Queried;
import io.discovery.gossip.Output.Event.QueryEnded;
import io.discovery.gossip.Output.Event.Rekeyed;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.simulation.ScriptedPool;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** User events, queries and key requests. */
class EventsAndQueriesTest {
  private static final Key OLD = new Key("b2xkIG9sZCBvbGQgb2xkIQ==");
  private static final Key NEW = new Key("bmV3IG5ldyBuZXcgbmV3IQ==");

  @Test
  void everyMemberReportsAnEventOnce() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.deliver("A", new Input.Fire("deploy", bytes("v2"), false));
    pool.run(60);
    for (String member : List.of("A", "B", "C", "D")) {
      List<Fired> fired = pool.events(member, Fired.class);
      assertEquals(1, fired.size());
      assertArrayEquals(bytes("v2"), fired.getFirst().payload());
    }
  }

  @Test
  void aJoiningMemberReceivesEarlierEvents() {
    ScriptedPool pool = ScriptedPool.of("A", "B");
    pool.deliver("A", new Input.Fire("deploy", bytes("v2"), false));
    pool.run(1);
    pool.start("C");
    pool.join("C", "A");
    pool.run(1);
    assertEquals(1, pool.events("C", Fired.class).size());
  }

  @Test
  void onlyMatchingMembersReportAQuery() {
    ScriptedPool pool = ScriptedPool.of("A", "B", "C", "D");
    pool.deliver("B", new Input.Retag(Map.of("role", "web-1")));
    pool.run(1);
    pool.deliver("D", queryForWebServers(pool.endpoint("A")));
    pool.run(1);
    assertEquals(List.of(), pool.events("C", Queried.class));
    assertEquals(List.of(new Queried("load", "A")), pool.events("B", Queried.class));
  }

  @Test
  void onlyMatchingMembersAcknowledgeAQuery() {
    assertEquals(
        List.of(true), responses("web-1").stream().map(SerfMessage.Response::ack).toList());
    assertEquals(List.of(), responses("printer"));
  }

  /** What a member with this role sends to the source of {@link #queryForWebServers}. */
  private static List<SerfMessage.Response> responses(String role) {
    Endpoint here = new Endpoint(InetAddress.getLoopbackAddress(), 8301);
    Endpoint source = new Endpoint(here.address(), 8302);
    Settings settings =
        Settings.lan("B", here, Map.of("role", role), 1, Keyring.NONE, MembershipPolicy.OPEN);
    Output output =
        new GossipCore(settings, GossipSnapshot.NOTHING).step(0, queryForWebServers(source));
    return output.packets().stream()
        .filter(packet -> packet.to().equals(source))
        .map(packet -> (Message.User) packet.messages().getFirst())
        .map(message -> (SerfMessage.Response) message.content())
        .toList();
  }

  private static Input queryForWebServers(Endpoint source) {
    List<Filter> webs = List.of(new Filter.Tag("role", "^web-[0-9]+$"));
    SerfMessage query =
        new SerfMessage.Query(
            1, 1, source, "A", webs, true, true, 2, 5_000_000_000L, "load", bytes("?"));
    return new Input.Received(source, List.of(new Message.User(query)));
  }

  @Test
  void aKeyIsInstalledOnAllMembersBeforeItIsUsed() {
    ScriptedPool pool = new ScriptedPool();
    Keyring old = new Keyring(List.of(OLD));
    for (String member : List.of("A", "B", "C")) {
      pool.start(member, member, Map.of(), old, MembershipPolicy.OPEN);
      pool.join(member, "A");
    }
    pool.run(2);
    pool.deliver("A", new Input.AskKeys(1, new KeyRequest.Use(NEW), 0));
    pool.run(5);
    assertTrue(pool.events("A", KeysAnswered.class).stream().noneMatch(a -> a.answer().done()));
    assertEquals(List.of(new QueryEnded(1)), pool.events("A", QueryEnded.class));
    pool.deliver("A", new Input.AskKeys(2, new KeyRequest.Install(NEW), 0));
    pool.run(5);
    pool.deliver("A", new Input.AskKeys(3, new KeyRequest.List(), 0));
    pool.run(5);
    List<KeysAnswered> answers =
        pool.events("A", KeysAnswered.class).stream().filter(a -> a.id() == 3).toList();
    assertEquals(3, answers.size());
    for (KeysAnswered answer : answers) {
      assertEquals(List.of(OLD.base64(), NEW.base64()), answer.answer().keys());
      assertEquals(OLD.base64(), answer.answer().primary());
    }
    pool.deliver("A", new Input.AskKeys(4, new KeyRequest.Use(NEW), 0));
    pool.run(5);
    Keyring now = pool.events("C", Rekeyed.class).getLast().keyring();
    assertEquals(List.of(NEW, OLD), now.keys());
  }
}
