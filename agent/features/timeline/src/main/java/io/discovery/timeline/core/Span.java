package io.discovery.timeline.core;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A part of the history of one cluster: what follows one position, up to another. Indexes of
 * different clusters are unrelated.
 */
public record Span(UUID cluster, Position from, Position to) {
  /** Whether that log entry is part of it. */
  public boolean contains(long index) {
    return from.index() < index && index <= to.index();
  }

  /** Negative if a clock was set back. */
  public long durationMillis() {
    return to.millis() - from.millis();
  }

  /** Whether the other one begins exactly where this one ends. */
  public boolean isContinuedBy(Span next) {
    return to.compareTo(next.from) == 0 && cluster.equals(next.cluster);
  }

  /** The same beginning with another end. */
  public Span until(Position end) {
    return new Span(cluster, from, end);
  }

  public boolean overlaps(Span other) {
    return from.isBefore(other.to) && other.from.isBefore(to) && cluster.equals(other.cluster);
  }

  /** The part that it shares with a span which it overlaps. */
  public Span within(Span other) {
    return new Span(
        cluster,
        from.isBefore(other.from) ? other.from : from,
        to.isBefore(other.to) ? to : other.to);
  }

  /** The parts that are in none of the others, which must be in order. */
  public List<Span> without(List<Span> others) {
    List<Span> rest = new ArrayList<>();
    Position at = from;
    for (Span each : others) {
      if (overlaps(each)) {
        if (at.isBefore(each.from)) {
          rest.add(new Span(cluster, at, each.from));
        }
        at = each.to;
      }
    }
    if (at.isBefore(to)) {
      rest.add(new Span(cluster, at, to));
    }
    return rest;
  }

  /**
   * Removes the time at its ends that lies well outside another span's; the result may be empty.
   * Servers record one outage at different indexes, because the entries of an election have no
   * time. By positions alone, each would seem to cover the other's gap.
   */
  public Span during(Span other) {
    long tolerance = Batches.SILENCE_MILLIS / 2;
    return new Span(
        cluster,
        other.from.millis() - from.millis() > tolerance
            ? new Position(from.index(), other.from.millis())
            : from,
        to.millis() - other.to.millis() > tolerance
            ? new Position(to.index(), other.to.millis())
            : to);
  }

  public boolean isEmpty() {
    return !from.isBefore(to);
  }

  /** Its form in requests. */
  public String text() {
    return cluster
        + "_"
        + from.index()
        + "_"
        + from.millis()
        + "_"
        + to.index()
        + "_"
        + to.millis();
  }

  /**
   * Reads a {@link #text}.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static Span parse(String text) {
    String[] parts = text.split("_", -1);
    if (parts.length != 5) {
      throw new IllegalArgumentException("a span has five parts");
    }
    return new Span(
        UUID.fromString(parts[0]),
        new Position(Long.parseLong(parts[1]), Long.parseLong(parts[2])),
        new Position(Long.parseLong(parts[3]), Long.parseLong(parts[4])));
  }
}
