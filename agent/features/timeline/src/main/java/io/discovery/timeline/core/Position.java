package io.discovery.timeline.core;

/**
 * A moment in the history of a cluster. The index orders positions, so clocks cannot reorder
 * events. The time orders those between two entries, and so tells a quiet cluster from a stopped
 * one.
 *
 * @param index of the last log entry before it
 * @param millis ms since the epoch
 */
public record Position(long index, long millis) implements Comparable<Position> {
  @Override
  public int compareTo(Position other) {
    return index == other.index
        ? Long.compare(millis, other.millis)
        : Long.compare(index, other.index);
  }

  public boolean isBefore(Position other) {
    return compareTo(other) < 0;
  }
}
