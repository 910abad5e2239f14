package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.StreamMessage;
import io.discovery.gossip.swim.Timing;
import io.discovery.os.Enforcement;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SenderPolicyTest {
  private static final Endpoint SELF = new Endpoint(InetAddress.ofLiteral("192.0.2.1"), 8301);
  private static final Endpoint OTHER = new Endpoint(InetAddress.ofLiteral("192.0.2.2"), 8301);
  private static final InetSocketAddress LOCAL = new InetSocketAddress(SELF.address(), SELF.port());
  private static final StreamMessage JOIN = new StreamMessage.PushPull(true, List.of(), null);
  private static final Duration RECONNECT = Duration.ofDays(3);

  private long millis = 1;
  private final KnownAddresses known = new KnownAddresses(() -> millis);
  private final FixedEnforcement mode = new FixedEnforcement(true);
  private final SenderPolicy policy = policy(mode, known);

  static SenderPolicy policy(Enforcement mode, KnownAddresses known) {
    return new SenderPolicy(settings(), mode, known, () -> {});
  }

  private static List<Member> member(Endpoint at, Member.Status status) {
    return List.of(
        new Member("m", at, Map.of(), status, false, new ProtocolVersions(1, 5, 2, 2, 5, 4)));
  }

  static GossipSettings settings() {
    return new GossipSettings(
        "self",
        LOCAL,
        SELF,
        Map.of(),
        Path.of("unused"),
        RECONNECT,
        Timing.LAN,
        new GossipSettings.Joins(List.of(), List.of(), RECONNECT, 0, false),
        new GossipSettings.Encryption("", true, true, false));
  }

  @Test
  void anUnknownSenderIsRefusedAtOnceAndReportedIfItStaysUnknown() {
    assertFalse(policy.admitsPacket(0, OTHER));
    assertEquals(List.of(), mode.reported());
    assertFalse(policy.admitsPacket(SenderPolicy.GRACE_NANOS, OTHER));
    assertEquals(List.of("host 192.0.2.2"), mode.reported());
  }

  @Test
  void aPermissiveAgentAdmitsAndReportsAnUnknownJoin() {
    FixedEnforcement permissive = new FixedEnforcement(false);
    assertTrue(policy(permissive, known).admitsStream(0, OTHER, LOCAL, JOIN));
    assertEquals(List.of("host 192.0.2.2"), permissive.reported());
  }

  @Test
  void anInvitationExpiresAndAConfiguredAddressDoesNot() {
    known.invite(OTHER.address());
    assertTrue(policy.admitsStream(0, OTHER, LOCAL, JOIN));
    millis += KnownAddresses.INVITATION_MILLIS;
    assertFalse(policy.admitsStream(0, OTHER, LOCAL, JOIN));
    known.addConfigured(OTHER.address());
    millis += RECONNECT.toMillis();
    assertTrue(policy.admitsStream(0, OTHER, LOCAL, JOIN));
  }

  @Test
  void aPrunedMemberIsUnknown() {
    known.addNamed(OTHER.address());
    known.setMembers(member(OTHER, Member.Status.FAILED));
    assertTrue(policy.admitsPacket(0, OTHER));
    known.setMembers(List.of());
    assertFalse(policy.admitsPacket(0, OTHER));
    assertFalse(known.isNamed(OTHER.address()));
  }

  @Test
  void aMemberThatLeftIsKnownAfterRestartsUntilTheReconnectTimeout(@TempDir Path data)
      throws IOException {
    known.setMembers(member(OTHER, Member.Status.LEFT));
    GossipStore store = new GossipStore(data);
    KnownAddresses current = known;
    for (int day = 0; day < RECONNECT.toDays(); day++) {
      store.store(current.snapshot());
      current = new KnownAddresses(() -> millis);
      current.restore(store.addresses(), RECONNECT);
      assertTrue(current.contains(OTHER.address()));
      millis += Duration.ofDays(1).toMillis();
    }
    assertFalse(current.contains(OTHER.address()));
  }

  @Test
  void aLocalSenderIsIdentifiedByTheOwnerOfItsSocket() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    known.setMembers(member(new Endpoint(loopback, 1), Member.Status.ALIVE));
    Endpoint sender;
    try (DatagramSocket socket = new DatagramSocket(0, loopback)) {
      sender = new Endpoint(loopback, socket.getLocalPort());
      assertTrue(policy.admitsPacket(0, sender));
    }
    assertFalse(policy.admitsPacket(0, sender));
  }

  @Test
  void aRefusedProbeIsAnsweredOnlyToItsSender() {
    Output.Packet answer = policy.answer(OTHER, List.of(new Message.Ping(7, "self", SELF, "")));
    assertEquals(OTHER, Objects.requireNonNull(answer).to());
    assertNull(policy.answer(OTHER, List.of(new Message.Ping(7, "", null, ""))));
  }
}
