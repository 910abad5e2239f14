package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.api.http.NearSort;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Registry;
import io.discovery.gossip.coordinate.CoordinateSpace;
import io.discovery.gossip.message.Coordinate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of lists with the parameter {@code near}. */
class NearSortTest {
  /** Coordinates of the members, on a line; the router has no agent and no coordinate. */
  private static final Map<String, Coordinate> COORDINATES =
      Map.of("a", at(0.010), "b", at(0.000), "c", at(0.030));

  private static Coordinate at(double seconds) {
    double[] vector = new double[CoordinateSpace.DIMENSIONS];
    vector[0] = seconds;
    return new Coordinate(vector, 0.1, 0, 0.0001);
  }

  private static Registry registry() {
    Snapshot snapshot = Snapshot.EMPTY;
    for (String name : List.of("a", "b", "c", "arouter")) {
      snapshot = Samples.after(snapshot, Samples.register(name, "10.0.0.1"));
    }
    return snapshot.registry();
  }

  @ParameterizedTest
  @CsvSource({
    "a, a b c arouter",
    "b, b a c arouter",
    "c, c a b arouter",
    "C, c a b arouter",
    // Its coordinate is unknown.
    "arouter, a arouter b c",
    "nobody, a arouter b c",
  })
  void theNearestNodesComeFirstAndThoseWithoutCoordinatesLast(String from, String order) {
    List<String> names =
        new NearSort(from, COORDINATES)
            .nodes(registry()).stream().map(each -> each.node().value().name()).toList();
    assertEquals(order, String.join(" ", names));
  }
}
