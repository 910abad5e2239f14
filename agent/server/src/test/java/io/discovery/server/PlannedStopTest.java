package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.fixtures.Await;
import io.discovery.raft.Timing;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No write fails because a server stops or leaves in order. */
@Timeout(120)
class PlannedStopTest {
  private final AtomicBoolean over = new AtomicBoolean();
  @TempDir Path root;

  /** Writes without a pause until the test is over, or a write fails. */
  private void write(CatalogAccess catalog, CompletableFuture<Boolean> done) {
    var _ =
        catalog
            .submit(new Command.KvPut("key", new byte[1], 0, OptionalLong.empty()))
            .whenCompleteAsync((_, failure) -> {
              if (failure != null) {
                done.completeExceptionally(failure);
              } else if (over.get()) {
                done.complete(true);
              } else {
                write(catalog, done);
              }
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writesOfClientAgentsAndOtherServersWaitForTheNextLeader(boolean leaves) throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one");
        Client two = new Client(fleet, "two")) {
      // A busy machine must not cause an unplanned election.
      fleet.timing = new Timing(1_500_000_000L, 100_000_000L);
      for (Fleet.Server each : List.of(fleet.start(0), fleet.start(1), fleet.start(2))) {
        each.put("key", "first");
      }
      List.of(one, two).forEach(each -> each.register(80));
      int stopped = fleet.leaderSlot();
      Fleet.Server other = fleet.server((stopped + 1) % 3);
      List<CompletableFuture<Boolean>> writers =
          Stream.<CatalogAccess>of(one.catalog, two.catalog, other.catalog)
              .map(each -> {
                CompletableFuture<Boolean> done = new CompletableFuture<>();
                write(each, done);
                return done;
              })
              .toList();
      other.put("key", "second");
      if (leaves) {
        Object _ = Await.result(fleet.server(stopped).cluster.leave(false));
      }
      fleet.server(stopped).cluster.handOver();
      fleet.stop(stopped);
      other.put("key", "third");
      over.set(true);
      writers.forEach(each -> assertEquals(true, Await.result(each)));
    }
  }
}
