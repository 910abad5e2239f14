package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The order and the timeouts of a host's addresses. */
class ConnectAttemptsTest {
  private final SilentAddresses silent = new SilentAddresses();
  private long now;

  private ConnectAttempts<String> attempts(String... addresses) {
    return new ConnectAttempts<>(
        Stream.of(addresses).map(InetAddress::ofLiteral).toList(), 80, 9_000, silent, () -> now);
  }

  @Test
  void eachAddressGetsAShareOfTheRemainingTime() {
    var attempts = attempts("127.0.0.2", "127.0.0.3", "::1");
    assertEquals(3_000, attempts.timeoutMillis());
    assertNull(attempts.failed("first"));
    assertEquals(4_500, attempts.timeoutMillis());
    now += 4_500;
    assertNull(attempts.failed("second"));
    assertEquals(4_500, attempts.timeoutMillis());
    assertEquals("first", attempts.failed("third"));
  }

  @Test
  void aSilentAddressIsLastForAWhileAndItsFailureIsStillReported() {
    assertNull(attempts("127.0.0.2", "127.0.0.3").failed("refused"));
    var afterRefusal = attempts("127.0.0.2", "127.0.0.3");
    assertEquals("127.0.0.2", afterRefusal.address().getHostString());
    now += afterRefusal.timeoutMillis();
    assertNull(afterRefusal.failed("silent"));

    var afterSilence = attempts("127.0.0.2", "127.0.0.3");
    assertEquals("127.0.0.3", afterSilence.address().getHostString());
    assertNull(afterSilence.failed("of the second"));
    assertEquals("of the first", afterSilence.failed("of the first"));

    now += SilentAddresses.KEPT_MILLIS;
    assertEquals("127.0.0.2", attempts("127.0.0.2", "127.0.0.3").address().getHostString());
  }

  @Test
  void manyAddressesOfOneFamilyDoNotDisplaceTheOther() {
    InetAddress[] all = new InetAddress[20];
    Arrays.setAll(all, i -> InetAddress.ofLiteral(i < 19 ? "127.0.1." + i : "::1"));
    List<InetAddress> tried = HostConnections.limited(all);
    assertEquals(8, tried.size());
    assertEquals(all[19], tried.getLast());
  }
}
