package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.config.address.InterfaceAddress;
import io.discovery.gossip.Member;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.os.AddressRange;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Whose queries are forwarded by a machine in 192.0.2.0/25. */
class RecursionClientsTest {
  private long now;
  private List<InterfaceAddress> interfaces = List.of(own("192.0.2.1", 25));
  private List<Member> members = List.of();
  private final RecursionClients clients =
      new RecursionClients(
          new AtOnce(),
          () -> interfaces,
          () -> members,
          List.of(AddressRange.parse("203.0.113.0/24")));

  private final class AtOnce implements Scheduler {
    @Override
    public long nanos() {
      return now;
    }

    @Override
    public long millis() {
      return 0;
    }

    @Override
    public RandomGenerator random() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      task.run();
      return () -> {};
    }

    @Override
    public Loop loop(String name, Loop.Step step) {
      throw new UnsupportedOperationException();
    }
  }

  private static InterfaceAddress own(String address, int bits) {
    return new InterfaceAddress(
        "eth0", InetAddress.ofLiteral(address), bits, true, true, false, false);
  }

  private static Member member(String address, Member.Status status) {
    Endpoint endpoint = new Endpoint(InetAddress.ofLiteral(address), 8301);
    return new Member(
        "a", endpoint, Map.of(), status, false, new ProtocolVersions(1, 5, 2, 2, 5, 5));
  }

  private boolean serves(String address) {
    return clients.test(InetAddress.ofLiteral(address));
  }

  @Test
  void onlyLoopbackTheOwnAndTheConfiguredNetworksAreServed() {
    assertTrue(serves("127.0.0.53") && serves("::1"));
    assertTrue(serves("192.0.2.127") && serves("203.0.113.9"));
    assertFalse(serves("192.0.2.128") || serves("10.0.0.1") || serves("2001:db8::1"));
  }

  @Test
  void aMemberIsServedUntilItLeaves_butNotItsNeighbours() {
    members = List.of(member("198.51.100.7", Member.Status.FAILED));
    assertTrue(serves("198.51.100.7"));
    assertFalse(serves("198.51.100.8"));
    members = List.of(member("198.51.100.7", Member.Status.LEFT));
    assertFalse(serves("198.51.100.7"));
  }

  @Test
  void aChangeOfTheInterfacesCountsAfterAFewSeconds() {
    interfaces = List.of(own("172.17.0.1", 16));
    now += Duration.ofSeconds(5).toNanos();
    assertTrue(serves("172.17.0.2"));
    assertFalse(serves("192.0.2.2"));
  }
}
