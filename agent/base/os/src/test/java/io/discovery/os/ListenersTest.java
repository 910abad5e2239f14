package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenersTest {
  private static final long OWN = ProcessHandle.current().pid();

  @ParameterizedTest
  @CsvSource({"127.0.0.1, 127.0.0.1", "127.1.2.3, 127.1.2.3", "0.0.0.0, 127.0.0.1"})
  void listeningPortsOfAProcessAreFound(String bound, String reached) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral(bound))) {
      List<HostPort> found = Listeners.of(OWN);
      assertTrue(found.contains(new HostPort(reached, socket.getLocalPort())), found::toString);
    }
  }

  @Test
  void aPortThatAlsoReceivesDatagramsIsLeftOut() throws IOException {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (ServerSocket socket = new ServerSocket(0, 1, here);
        DatagramSocket _ = new DatagramSocket(socket.getLocalPort(), here)) {
      List<HostPort> found = Listeners.of(OWN);
      assertFalse(
          found.contains(new HostPort("127.0.0.1", socket.getLocalPort())), found::toString);
    }
  }

  @Test
  void aMissingProcessHasNoListeners() {
    assertEquals(List.of(), Listeners.of(Long.MAX_VALUE));
  }
}
