package io.discovery.agent.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The kernel names the owner of real sockets. */
class SocketOwnersTest {
  @Test
  void aClosedSocketHasNoOwnerAlthoughTheKernelReportsRoot() throws IOException {
    int own = (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      InetSocketAddress server = (InetSocketAddress) listener.getLocalSocketAddress();
      InetSocketAddress client;
      try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
        client = (InetSocketAddress) socket.getLocalSocketAddress();
        assertEquals(own, SocketOwners.ofTcp(client, server));
      }
      assertEquals(SocketOwners.UNKNOWN, SocketOwners.ofTcp(client, server));
      assertEquals(
          SocketOwners.UNKNOWN,
          SocketOwners.ofTcp(server, new InetSocketAddress(server.getAddress(), 1)),
          "a listener is no client");
    }
  }
}
