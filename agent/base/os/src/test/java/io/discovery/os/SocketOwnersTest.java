package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The kernel names the owner of real sockets, and its tables name no other. */
class SocketOwnersTest {
  private static long own() throws IOException {
    return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  @Test
  void aClosedSocketHasNoOwnerAlthoughTheKernelReportsRoot() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      InetSocketAddress server = (InetSocketAddress) listener.getLocalSocketAddress();
      InetSocketAddress client;
      try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
        client = (InetSocketAddress) socket.getLocalSocketAddress();
        assertEquals(own(), SocketOwners.ofTcp(client, server));
        assertEquals(own(), SockDiag.ofTcp(client, server));
      }
      assertEquals(SocketOwners.UNKNOWN, ListedSockets.ofTcp(client, server));
      assertEquals(SocketOwners.UNKNOWN, SocketOwners.ofTcp(client, server));
      InetSocketAddress nobody = new InetSocketAddress(server.getAddress(), 1);
      assertEquals(
          SocketOwners.UNKNOWN, ListedSockets.ofTcp(server, nobody), "a listener is no client");
      assertEquals(
          SocketOwners.UNKNOWN, SocketOwners.ofTcp(server, nobody), "a listener is no client");
    }
  }

  @Test
  void onlyASocketAtTheSendersAddressCounts() throws IOException {
    InetSocketAddress receiver = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    InetSocketAddress sender;
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.2"))) {
      sender = (InetSocketAddress) socket.getLocalSocketAddress();
      assertEquals(own(), SockDiag.ofUdp(sender, receiver));
      assertEquals(own(), SocketOwners.ofUdp(sender, receiver));
      InetSocketAddress beside =
          new InetSocketAddress(InetAddress.ofLiteral("127.0.0.3"), sender.getPort());
      assertEquals(SocketOwners.UNKNOWN, ListedSockets.ofUdp(beside));
      assertEquals(SocketOwners.UNKNOWN, SocketOwners.ofUdp(beside, receiver));
    }
    assertEquals(SocketOwners.UNKNOWN, ListedSockets.ofUdp(sender));
  }
}
