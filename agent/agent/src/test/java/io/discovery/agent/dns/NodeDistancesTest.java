package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.dns.Distances;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeDistancesTest {
  @Test
  void nodesAreFoundInAnyLetterCase() {
    Coordinate at = new Coordinate(new double[CoordinateSpace.DIMENSIONS], 1, 0, 0.001);
    Distances distances =
        new NodeDistances("a", () -> CompletableFuture.completedStage(Map.of("a", at, "B", at)))
            .get();

    assertNotEquals(Distances.UNKNOWN, distances.nanos("A", "b"));
    assertEquals(Distances.UNKNOWN, distances.nanos("a", "c"));
  }
}
