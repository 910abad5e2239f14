package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.Secret;
import io.discovery.localstate.definition.CheckKind;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class UdpChecksTest {
  @AutoClose private final CheckRunFixture run = new CheckRunFixture();

  private static DatagramSocket listen(int port) throws IOException {
    return new DatagramSocket(port, InetAddress.getLoopbackAddress());
  }

  /** Sends every datagram back until the socket is closed. */
  private static Thread echo(DatagramSocket socket) {
    return Thread.ofVirtual()
        .start(() -> {
          DatagramPacket packet = new DatagramPacket(new byte[100], 100);
          try {
            while (true) {
              socket.receive(packet);
              socket.send(packet);
            }
          } catch (IOException e) {
            // The socket was closed at the end of the test.
          }
        });
  }

  @Test
  void aServerPassesWhileItRespondsAndFailsWhileItIsClosed() throws Exception {
    int port;
    CheckKind.Udp ping;
    Thread echo;
    try (DatagramSocket socket = listen(0)) {
      port = socket.getLocalPort();
      ping = new CheckKind.Udp("localhost", port, Secret.of("ping"));
      echo = echo(socket);
      CheckResult passing =
          new CheckResult(CheckStatus.PASSING, "UDP connect localhost:" + port + ": Success");
      assertEquals(passing, run.of(ping));
    }
    // The port is in use until the thread no longer waits for a datagram.
    echo.join();
    CheckResult gone = CheckResult.critical("UDP localhost:" + port + ": connection refused");
    assertEquals(gone, run.of(ping));
    assertEquals(gone, run.of(new CheckKind.Udp("localhost", port, Secret.EMPTY)));
    try (DatagramSocket socket = listen(port)) {
      var _ = echo(socket);
      assertEquals(CheckStatus.PASSING, run.of(ping).status());
    }
  }

  @Test
  void aMissingResponseIsAFailureOnlyIfTheCheckExpectsOne() throws Exception {
    try (DatagramSocket socket = listen(0)) {
      int port = socket.getLocalPort();
      assertEquals(
          new CheckResult(CheckStatus.PASSING, "UDP 127.0.0.1:" + port + ": not refused"),
          run.of(new CheckKind.Udp("127.0.0.1", port, Secret.EMPTY)));
      assertEquals(
          CheckResult.critical("UDP 127.0.0.1:" + port + ": no answer in time"),
          run.of(new CheckKind.Udp("127.0.0.1", port, Secret.of("héllo")), Duration.ofMillis(200)));
      DatagramPacket packet = new DatagramPacket(new byte[100], 100);
      socket.receive(packet);
      assertEquals(1, packet.getLength());
      socket.receive(packet);
      assertEquals(
          "héllo", new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
    }
  }
}
