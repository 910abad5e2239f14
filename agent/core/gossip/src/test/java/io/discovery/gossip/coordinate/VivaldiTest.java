package io.discovery.gossip.coordinate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.message.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class VivaldiTest {
  private static final int SIDE = 5;
  private static final long MILLISECOND = 1_000_000L;

  @Test
  void membersOfAGridEstimateTheirDistances() {
    List<Vivaldi> members = new ArrayList<>();
    for (int i = 0; i < SIDE * SIDE; i++) {
      members.add(new Vivaldi(i));
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 2_000; round++) {
      for (int i = 0; i < members.size(); i++) {
        int other = random.nextInt(members.size());
        if (other != i) {
          members.get(i).update(members.get(other).coordinate(), nanos(i, other));
        }
      }
    }
    double errors = 0;
    int pairs = 0;
    for (int i = 0; i < members.size(); i++) {
      for (int j = 0; j < i; j++) {
        long estimate =
            CoordinateSpace.nanosBetween(members.get(i).coordinate(), members.get(j).coordinate());
        errors += Math.abs(estimate - nanos(i, j)) / (double) nanos(i, j);
        pairs++;
      }
    }
    assertTrue(errors / pairs < 0.05, "off by " + 100 * errors / pairs + " %");
  }

  @Test
  void invalidCoordinatesChangeNothing() {
    Vivaldi member = new Vivaldi(1);
    double[] before = member.coordinate().vector();
    double[] invalid = new double[CoordinateSpace.DIMENSIONS];
    invalid[3] = Double.NaN;
    member.update(new Coordinate(invalid, 1, 0, 0), MILLISECOND);
    member.update(new Coordinate(new double[2], 1, 0, 0), MILLISECOND);
    member.update(new Coordinate(new double[CoordinateSpace.DIMENSIONS], 1, 0, 0), -1);
    assertArrayEquals(before, member.coordinate().vector());
  }

  /** Adjacent members are 10 ms apart. */
  private static long nanos(int one, int other) {
    int columns = one % SIDE - other % SIDE;
    int rows = one / SIDE - other / SIDE;
    return (long) (10 * MILLISECOND * Math.hypot(columns, rows));
  }
}
