package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class BindFailureTest {
  @Test
  void onlyAPortInUseIsBlamedOnAProcess() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var holder = new ServerSocket(Ports.free(), 1, loopback)) {
      int port = holder.getLocalPort();
      assertTrue(
          message("Address already in use", port)
              .contains("is used by process " + ProcessHandle.current().pid()));
      assertFalse(message("Permission denied", port).contains("is used by"));
    }
  }

  private static String message(String cause, int port) {
    return String.valueOf(
        ClientListeners.withPortHolder(new BindException(cause), port).getMessage());
  }
}
