package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Await;
import io.discovery.gossip.Member.Status;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Floods of invalid packets and silent streams do not affect members. */
class FloodTest {
  private static final int PACKETS = 50_000;

  /** More than a member keeps open. */
  private static final int STREAMS = 200;

  @TempDir private Path directory;

  @Test
  void membersStayAliveDuringAFlood() throws Exception {
    try (Pool pool = new Pool(directory)) {
      Gossip one = pool.start(1);
      Gossip two = pool.start(2);
      assertEquals(1, Await.result(one.join(pool.address(2))));
      List<Socket> silent = new ArrayList<>();
      try {
        for (int i = 0; i < STREAMS; i++) {
          silent.add(incompleteMessage(pool.socketAddress(1)));
        }
        sendInvalidPackets(pool.socketAddress(1));
        // Streams with messages are accepted between silent ones.
        assertEquals(1, Await.result(two.join(pool.address(1))));
        assertTrue(silent.getFirst().getInputStream().read() < 0, "the oldest is closed");
      } finally {
        for (Socket each : silent) {
          each.close();
        }
      }
      Map<String, Status> both = Map.of("m1", Status.ALIVE, "m2", Status.ALIVE);
      Await.until("both are there", () -> Pool.seenBy(one).equals(both));
      Await.until("for both", () -> Pool.seenBy(two).equals(both));
    }
  }

  /** Sends the beginning of a message that announces the maximum length. */
  private static Socket incompleteMessage(InetSocketAddress to) throws IOException {
    Socket socket = new Socket(to.getAddress(), to.getPort());
    socket.getOutputStream().write(new byte[] {8, (byte) 0x81, (byte) 0xaa});
    return socket;
  }

  private static void sendInvalidPackets(InetSocketAddress to) throws IOException {
    Random random = new Random(42);
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < PACKETS; i++) {
        byte[] bytes = new byte[1 + random.nextInt(200)];
        random.nextBytes(bytes);
        bytes[0] = (byte) random.nextInt(14);
        socket.send(new DatagramPacket(bytes, bytes.length, to));
      }
    }
  }
}
