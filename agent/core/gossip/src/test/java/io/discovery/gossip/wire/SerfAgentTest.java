package io.discovery.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.SerfMessage;
import io.discovery.gossip.message.SerfMessage.Filter;
import io.discovery.gossip.message.SerfState;
import io.discovery.gossip.message.StreamMessage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exchanges messages with a real Serf agent of Debian's package {@code serf}. */
@Tag("tools")
class SerfAgentTest {
  /** This many round trips take some tenths of a second. */
  private static final int MAX_REQUESTS = 1_000;

  /** Each attempt is a connection of its own, so this takes at least a second. */
  private static final int MAX_ATTEMPTS = 1_000;

  private static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);

  @TempDir Path directory;

  static List<Keyring> keyrings() {
    return List.of(Keyring.NONE, RecordedMessage.KEYRING);
  }

  @ParameterizedTest
  @MethodSource("keyrings")
  void itAnswersPingsInPacketsAndOnStreams(Keyring keyring) throws Exception {
    try (SerfAgent agent = start(keyring)) {
      agent.send(true, List.of(new Message.Ping(4_000_000_000L, "real", agent.here(), "ours")));
      Message.Ack ack = agent.receive(Message.Ack.class);
      StreamMessage pong =
          agent.request(new StreamMessage.StreamPing(new Message.Ping(5, "real", null, "")));

      assertEquals(4_000_000_000L, ack.sequence());
      assertEquals(8, Payloads.coordinate(ack.payload()).vector().length);
      assertEquals(5, assertInstanceOf(StreamMessage.Pong.class, pong).ack().sequence());
    }
  }

  @ParameterizedTest
  @MethodSource("keyrings")
  void itAcceptsAJoinAndSendsItsState(Keyring keyring) throws Exception {
    try (SerfAgent agent = start(keyring)) {
      StreamMessage.PushPull all = pushPull(agent);
      // The agent applies the received state after it has answered.
      for (int attempts = 1; !knows(all, "ours") && attempts < MAX_ATTEMPTS; attempts++) {
        all = pushPull(agent);
      }

      StreamMessage.Known joined = known(all, "ours");
      assertEquals(agent.here(), joined.claim().endpoint());
      assertEquals(Map.of("role", "db", "town", "Łódź"), Payloads.tags(joined.claim().meta()));
      assertEquals(Map.of("role", "web"), Payloads.tags(known(all, "real").claim().meta()));
      assertEquals(StreamMessage.Condition.ALIVE, known(all, "real").condition());
    }
  }

  @ParameterizedTest
  @MethodSource("keyrings")
  void itStoresEventsAndAnswersQueries(Keyring keyring) throws Exception {
    byte[] payload = "all at once, all at once, all at once".getBytes(StandardCharsets.UTF_8);
    try (SerfAgent agent = start(keyring)) {
      agent.send(
          true,
          List.of(
              new Message.User(new SerfMessage.Event(7, "deploy", payload, true)),
              new Message.User(query(agent.here()))));

      Message.User user = agent.receive(Message.User.class);
      SerfMessage.Response response = assertInstanceOf(SerfMessage.Response.class, user.content());
      assertEquals(99, response.id());
      assertEquals("real", response.from());
      SerfState state = knownWithEvents(agent);
      assertEquals(
          MessageText.of(
              List.of(
                  new SerfState.Events(7, List.of(new SerfState.EventData("deploy", payload))))),
          MessageText.of(state.events()));
    }
  }

  @ParameterizedTest
  @MethodSource("keyrings")
  void itReadsAMessageOnAStream(Keyring keyring) throws Exception {
    try (SerfAgent agent = start(keyring)) {
      byte[] payload = new byte[10_000];
      agent.send(new StreamMessage.OneWay(new SerfMessage.Event(3, "long", payload, false)));

      SerfState state = known(agent);

      assertEquals(3, state.events().getFirst().time());
      assertArrayEquals(payload, state.events().getFirst().events().getFirst().payload());
    }
  }

  @Test
  void itReportsWhyItRefusesAStream() throws Exception {
    try (SerfAgent agent = start(RecordedMessage.KEYRING)) {
      byte[] plain =
          StreamMessageWriter.encode(
              joining(agent.here()), Keyring.NONE, new byte[Packets.NONCE_BYTES]);

      StreamMessage.Refused refused =
          assertInstanceOf(StreamMessage.Refused.class, agent.request(plain));

      assertTrue(refused.why().endsWith("remote state is not encrypted"), refused.why());
    }
  }

  private SerfAgent start(Keyring keyring) throws Exception {
    return SerfAgent.start(keyring, directory.resolve("serf.log"));
  }

  private static StreamMessage joining(Endpoint here) {
    byte[] meta = Payloads.tags(Map.of("role", "db", "town", "Łódź"));
    return new StreamMessage.PushPull(
        true,
        List.of(
            new StreamMessage.Known(
                new Message.Alive(1, "ours", here, meta, VERSIONS), StreamMessage.Condition.ALIVE)),
        new SerfState(1, List.of(new SerfState.MemberState("ours", 1, false)), 1, List.of(), 1));
  }

  private static SerfMessage query(Endpoint here) {
    return new SerfMessage.Query(
        3,
        99,
        here,
        "ours",
        List.of(new Filter.Nodes(List.of("real")), new Filter.Tag("role", "w.b")),
        true,
        true,
        0,
        5_000_000_000L,
        "load",
        new byte[0]);
  }

  /** Serf answers queries and stores events on different threads. */
  private static SerfState knownWithEvents(SerfAgent agent) throws Exception {
    SerfState state = known(agent);
    for (int i = 0; i < MAX_REQUESTS && state.events().isEmpty(); i++) {
      state = known(agent);
    }
    return state;
  }

  private static SerfState known(SerfAgent agent) throws Exception {
    StreamMessage message = agent.request(joining(agent.here()));
    return assertInstanceOf(
        SerfState.class, assertInstanceOf(StreamMessage.PushPull.class, message).serf());
  }

  private static StreamMessage.PushPull pushPull(SerfAgent agent) throws Exception {
    return assertInstanceOf(StreamMessage.PushPull.class, agent.request(joining(agent.here())));
  }

  private static boolean knows(StreamMessage.PushPull all, String name) {
    return all.members().stream().anyMatch(each -> each.claim().node().equals(name));
  }

  private static StreamMessage.Known known(StreamMessage.PushPull all, String name) {
    return all.members().stream()
        .filter(each -> each.claim().node().equals(name))
        .findAny()
        .orElseThrow();
  }
}
