package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.GossipCore;
import io.discovery.gossip.GossipSnapshot;
import io.discovery.gossip.Input;
import io.discovery.gossip.MembershipPolicy;
import io.discovery.gossip.Output;
import io.discovery.gossip.Settings;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.message.StreamMessage;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Well-formed messages with invalid content. */
class InvalidMessagesTest {
  private static final int STEPS = Integer.getInteger("gossip.steps", 20_000);
  private static final Endpoint HERE = new Endpoint(InetAddress.getLoopbackAddress(), 8301);

  private long queries;

  private final GossipCore member =
      new GossipCore(
          Settings.lan("self", HERE, Map.of(), 1, Keyring.NONE, MembershipPolicy.OPEN),
          GossipSnapshot.NOTHING);

  @Test
  void aMemberContinuesAfterAnyMessages() {
    SplittableRandom random = new SplittableRandom(1);
    ArbitraryMessages generator = new ArbitraryMessages(1);
    long now = 0;
    for (int i = 0; i < STEPS; i++) {
      now += random.nextLong(50_000_000);
      Input input =
          switch (random.nextInt(4)) {
            case 0 -> new Input.TimePassed();
            case 1 -> new Input.StreamRequest(i, generator.endpoint(), generator.streamMessage());
            default -> new Input.Received(generator.endpoint(), generator.messages());
          };
      Output output = member.step(now, input);
      for (Output.Call call : output.calls()) {
        StreamMessage answer = generator.streamMessage();
        member.step(
            now,
            random.nextBoolean()
                ? new Input.Answered(call.id(), answer)
                : new Input.Unanswered(call.id(), "closed"));
      }
      assertTrue(output.wakeAt() > now - 1, "the next timer is in the past");
    }
    assertNotNull(member.member("self"));
  }

  @Test
  void tooComplexExpressionsMatchNoMember() {
    member.step(0, new Input.TimePassed());
    assertEquals(1, eventsOfQueryFor("^(a{10}){10}|$").size());
    for (String expression :
        List.of(
            "((a{100}){100}){100}|$",
            "(a{1000}){1000}|$",
            "(",
            "(".repeat(7_500),
            "(" + "a?".repeat(20) + "){1000}|$",
            "a".repeat(2_000) + "|$")) {
      assertEquals(List.of(), eventsOfQueryFor(expression));
    }
    String[] many = new String[500];
    Arrays.fill(many, "(a{99}){9}|$");
    assertEquals(List.of(), eventsOfQueryFor(many));
  }

  private List<Output.Event> eventsOfQueryFor(String... roles) {
    List<Filter> filters = new ArrayList<>();
    for (String role : roles) {
      filters.add(new Filter.Tag("role", role));
    }
    SerfMessage query =
        new SerfMessage.Query(
            1, ++queries, HERE, "x", filters, false, false, 0, 1, "load", new byte[0]);
    return member.step(1, new Input.Received(HERE, List.of(new Message.User(query)))).events();
  }
}
