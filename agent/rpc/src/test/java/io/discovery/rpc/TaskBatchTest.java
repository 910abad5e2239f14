package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TaskBatchTest {
  private final List<String> events = new ArrayList<>();
  private final TaskBatch batch =
      new TaskBatch(all -> {
        events.add("wake-up");
        all.run();
      });

  @Test
  void anEventLoopWakesTheTargetOnceForAllTasksOfATurn() {
    Vertx vertx = Vertx.vertx();
    try {
      Context loop = vertx.getOrCreateContext();
      CompletableFuture<List<String>> seen = new CompletableFuture<>();
      loop.runOnContext(_ -> {
        batch.add(() -> events.add("first"));
        batch.add(() -> events.add("second"));
        events.add("end of the turn");
        loop.runOnContext(_ -> seen.complete(events));
      });
      assertEquals(List.of("end of the turn", "wake-up", "first", "second"), seen.join());
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void anotherThreadPassesEachTaskAtOnce() {
    batch.add(() -> events.add("first"));
    batch.add(() -> events.add("second"));
    assertEquals(List.of("wake-up", "first", "wake-up", "second"), events);
  }
}
