package io.discovery.freeports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PortsTest {
  private static final int PROCESSES = 50;
  private static final int MAX_PORTS = 1_000;

  @Test
  void aFreePortCanBeOpenedAtOnce_whileAnotherThreadStartsProcesses() throws IOException {
    CompletableFuture<Void> starts =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i < PROCESSES; i++) {
                runProcess();
              }
            });
    List<Integer> inUse = new ArrayList<>();
    for (int i = 0; i < MAX_PORTS && !starts.isDone(); i++) {
      int port = Ports.free();
      try {
        new ServerSocket(port).close();
      } catch (BindException e) {
        inUse.add(port);
      }
    }
    starts.join();
    assertEquals(List.of(), inUse);
  }

  private static void runProcess() {
    try {
      Process _ = new ProcessBuilder("true").start().onExit().join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
