package io.discovery.gossip.coordinate;

import io.discovery.gossip.message.Coordinate;

/** The space of {@link Coordinate}s. */
public final class CoordinateSpace {
  /**
   * Number of dimensions. More do not improve the estimates (Ledlie et al., §5.1). The height is
   * not one of them.
   */
  public static final int DIMENSIONS = 8;

  private static final double NANOS = 1e9;

  private CoordinateSpace() {}

  /** Whether a coordinate is valid in this space. */
  public static boolean has(Coordinate coordinate) {
    boolean finite =
        Double.isFinite(coordinate.error())
            && Double.isFinite(coordinate.adjustment())
            && Double.isFinite(coordinate.height());
    for (double dimension : coordinate.vector()) {
      finite &= Double.isFinite(dimension);
    }
    return finite && coordinate.vector().length == DIMENSIONS;
  }

  /** Returns the estimated round trip time between two coordinates, ns. */
  public static long nanosBetween(Coordinate one, Coordinate other) {
    return (long) (seconds(one, other) * NANOS);
  }

  static double seconds(Coordinate one, Coordinate other) {
    double plain = plainSeconds(one, other);
    double adjusted = plain + one.adjustment() + other.adjustment();
    return adjusted > 0 ? adjusted : plain;
  }

  /** Returns the distance without the adjustments. */
  static double plainSeconds(Coordinate one, Coordinate other) {
    return length(minus(one.vector(), other.vector())) + one.height() + other.height();
  }

  static double[] minus(double[] one, double[] other) {
    double[] difference = new double[DIMENSIONS];
    for (int i = 0; i < DIMENSIONS; i++) {
      difference[i] = one[i] - other[i];
    }
    return difference;
  }

  static double length(double[] vector) {
    double squares = 0;
    for (double dimension : vector) {
      squares += dimension * dimension;
    }
    return Math.sqrt(squares);
  }
}
