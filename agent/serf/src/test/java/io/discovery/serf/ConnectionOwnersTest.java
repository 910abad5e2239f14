package io.discovery.serf;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.os.SocketOwners;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What a server learns about a connection from the machine of a member. */
class ConnectionOwnersTest {
  private static final InetAddress MACHINE = InetAddress.ofLiteral("192.0.2.2");
  private static final InetSocketAddress CLIENT = new InetSocketAddress(MACHINE, 40_000);
  private static final InetSocketAddress SERVER =
      new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 8300);

  private static OptionalLong reported(long owner) {
    StreamMessage answer =
        ConnectionOwners.answer(
            ConnectionOwners.question(CLIENT, SERVER),
            MACHINE,
            (client, server) -> {
              assertEquals(List.of(CLIENT, SERVER), List.of(client, server));
              return owner;
            });
    return ConnectionOwners.strangerIn(requireNonNull(answer));
  }

  private static Member member(int port) {
    ProtocolVersions versions = new ProtocolVersions(1, 5, 2, 2, 5, 5);
    return new Member(
        "m" + port, new Endpoint(MACHINE, port), Map.of(), Member.Status.ALIVE, false, versions);
  }

  @Test
  void onlyAUserOtherThanRootAndTheAgentsIsAStranger() {
    long other = SocketOwners.OWN_USER + 1;
    assertEquals(OptionalLong.of(other), reported(other));
    for (long owner : new long[] {0, SocketOwners.OWN_USER, SocketOwners.UNKNOWN}) {
      assertEquals(OptionalLong.empty(), reported(owner));
    }
  }

  @Test
  void anOrdinaryProbeIsLeftToTheCore() {
    Message.Ping ping = new Message.Ping(1, "m1", new Endpoint(MACHINE, 8301), "m2");
    assertNull(ConnectionOwners.answer(new StreamMessage.StreamPing(ping), MACHINE, (_, _) -> 1));
  }

  @Test
  void aSecondAgentIsNotAskedAboutItself() {
    List<Member> members = List.of(member(7301), member(8301), member(9301));
    assertEquals(new Endpoint(MACHINE, 8301), ConnectionOwners.memberAt(MACHINE, 8301, members));
    assertNull(ConnectionOwners.memberAt(SERVER.getAddress(), 8301, members));
  }
}
