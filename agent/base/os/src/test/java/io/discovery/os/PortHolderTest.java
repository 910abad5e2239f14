package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortHolderTest {
  @Test
  void theListeningProcessIsNamedWithItsPid() throws IOException {
    try (ServerSocket held = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
      String holder = PortHolder.of(held.getLocalPort());
      assertTrue(holder.startsWith("process " + ProcessHandle.current().pid() + " ("), holder);
    }
  }

  @Test
  void theProcessWithADatagramPortIsNamedWithItsPid() throws IOException {
    try (DatagramSocket held = new DatagramSocket(Ports.free(), InetAddress.getLoopbackAddress())) {
      String holder = PortHolder.of(held.getLocalPort());
      assertTrue(holder.startsWith("process " + ProcessHandle.current().pid() + " ("), holder);
    }
  }
}
