package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyServerPortTest {
  @Test
  void theConsensusGoesOnWhileTheEventLoopOfTheServerPortsIsBusy(@TempDir Path root)
      throws IOException {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      for (int place = 0; place < 3; place++) {
        fleet.start(place);
      }
      replicate(fleet, "before");
      CompletableFuture<Boolean> busy = new CompletableFuture<>();
      CompletableFuture<Boolean> over = new CompletableFuture<>();
      fleet.vertx.runOnContext(_ -> {
        busy.complete(true);
        over.join();
      });
      try {
        assertTrue(Await.result(busy));
        replicate(fleet, "meanwhile");
      } finally {
        over.complete(true);
      }
    }
  }

  private static void replicate(Fleet fleet, String value) {
    fleet.leader().put("key", value);
    for (int place = 0; place < 3; place++) {
      Fleet.Server server = fleet.server(place);
      fleet.await("all servers have the value", () -> value.equals(server.published("key")));
    }
  }
}
