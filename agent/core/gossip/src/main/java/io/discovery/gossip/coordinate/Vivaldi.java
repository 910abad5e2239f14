package io.discovery.gossip.coordinate;

import io.discovery.gossip.message.Coordinate;
import java.util.SplittableRandom;

/** The coordinate of one member, which it learns from round trip times (Dabek et al., §3.5). */
public final class Vivaldi {
  /** Error of a new coordinate. */
  private static final double MAX_ERROR = 1.5;

  /** Maximum weight of one answer for the error and for the position (c_e and c_c of the paper). */
  private static final double ERROR_STEP = 0.25;

  private static final double POSITION_STEP = 0.25;

  /** Number of round trips over which the adjustment averages the error (Lee et al.). */
  private static final int ADJUSTED_OVER = 20;

  private static final double MIN_HEIGHT = 10e-6;

  /**
   * Strength of the pull to the origin, which keeps all members from drifting away together; a
   * higher value is weaker.
   */
  private static final double GRAVITY = 150;

  /** Distances below this count as zero, seconds. */
  private static final double MIN_DISTANCE = 1e-6;

  /** Longer round trips are ignored, because they do not measure the network, ns. */
  private static final long MAX_NANOS = 10_000_000_000L;

  private static final Coordinate ORIGIN =
      new Coordinate(new double[CoordinateSpace.DIMENSIONS], MAX_ERROR, 0, MIN_HEIGHT);

  private final SplittableRandom random;
  private final double[] errors = new double[ADJUSTED_OVER];
  private int nextError;
  private Coordinate coordinate = ORIGIN;

  /**
   * Creates a coordinate at the origin.
   *
   * @param seed of the direction in which two members at the same position separate
   */
  public Vivaldi(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns the current coordinate. */
  public Coordinate coordinate() {
    return coordinate;
  }

  /**
   * Moves the coordinate after an answer from a member with another coordinate. Invalid values
   * change nothing.
   */
  public void update(Coordinate other, long roundTripNanos) {
    if (!CoordinateSpace.has(other) || roundTripNanos < 0 || roundTripNanos > MAX_NANOS) {
      return;
    }
    double seconds = Math.max(roundTripNanos / 1e9, MIN_DISTANCE);
    pull(other, seconds);
    adjust(other, seconds);
    double fromOrigin = CoordinateSpace.seconds(ORIGIN, coordinate) / GRAVITY;
    coordinate = pushed(-fromOrigin * fromOrigin, ORIGIN);
    if (!CoordinateSpace.has(coordinate)) {
      coordinate = ORIGIN;
    }
  }

  private void pull(Coordinate other, double seconds) {
    double distance = CoordinateSpace.seconds(coordinate, other);
    double wrong = Math.abs(distance - seconds) / seconds;
    // The member with the smaller error moves less.
    double weight = coordinate.error() / Math.max(coordinate.error() + other.error(), MIN_DISTANCE);
    double step = ERROR_STEP * weight;
    double error = Math.min(step * wrong + coordinate.error() * (1 - step), MAX_ERROR);
    coordinate =
        new Coordinate(coordinate.vector(), error, coordinate.adjustment(), coordinate.height());
    coordinate = pushed(POSITION_STEP * weight * (seconds - distance), other);
  }

  private void adjust(Coordinate other, double seconds) {
    errors[nextError] = seconds - CoordinateSpace.plainSeconds(coordinate, other);
    nextError = (nextError + 1) % ADJUSTED_OVER;
    double sum = 0;
    for (double error : errors) {
      sum += error;
    }
    coordinate =
        new Coordinate(
            coordinate.vector(),
            coordinate.error(),
            sum / (2 * ADJUSTED_OVER),
            coordinate.height());
  }

  /**
   * Returns the position moved away from the other one by a number of seconds, or towards it if
   * that is negative.
   */
  private Coordinate pushed(double force, Coordinate other) {
    double[] away = CoordinateSpace.minus(coordinate.vector(), other.vector());
    double distance = CoordinateSpace.length(away);
    double height = coordinate.height();
    if (distance > MIN_DISTANCE) {
      height = Math.max((height + other.height()) * force / distance + height, MIN_HEIGHT);
    } else {
      for (int i = 0; i < away.length; i++) {
        away[i] = random.nextDouble() - 0.5;
      }
      distance = CoordinateSpace.length(away);
    }
    double[] vector = coordinate.vector().clone();
    for (int i = 0; i < vector.length; i++) {
      vector[i] += away[i] / distance * force;
    }
    return new Coordinate(vector, coordinate.error(), coordinate.adjustment(), height);
  }
}
