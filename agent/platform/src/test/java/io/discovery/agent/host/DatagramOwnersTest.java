package io.discovery.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** The table of real sockets names the same owner as the kernel's look-up, or none. */
class DatagramOwnersTest {
  @Test
  void onlyASocketAtTheSendersAddressCounts() throws IOException {
    InetSocketAddress receiver = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    InetSocketAddress sender;
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.2"))) {
      sender = (InetSocketAddress) socket.getLocalSocketAddress();
      assertNotEquals(SocketOwners.UNKNOWN, DatagramOwners.listed(sender));
      assertEquals(SocketOwners.ofUdp(sender, receiver), DatagramOwners.listed(sender));
      InetSocketAddress beside =
          new InetSocketAddress(InetAddress.ofLiteral("127.0.0.3"), sender.getPort());
      assertEquals(SocketOwners.UNKNOWN, new DatagramOwners().of(beside, receiver));
    }
    assertEquals(SocketOwners.UNKNOWN, new DatagramOwners().of(sender, receiver));
  }
}
