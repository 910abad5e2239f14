package io.discovery.simulator;

import io.discovery.world.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks the answers that clients received from any server: they must stay correct for ever. */
final class AcknowledgedWrites {
  /** The index at which each value was written. Clients write each value once. */
  private final Map<Long, Long> placeOf = new HashMap<>();

  private final Set<Long> refused = new HashSet<>();
  private long known;

  /** The newest index that any client knows to be committed. */
  long known() {
    return known;
  }

  /** The entry writes the value. */
  void written(long value, long index) {
    Long before = placeOf.putIfAbsent(value, index);
    Violation.unless(
        before == null,
        () -> "value %d is written twice, at %d and %d".formatted(value, before, index));
    Violation.unless(
        !refused.contains(value),
        () -> "value %d was refused and is written at %d".formatted(value, index));
  }

  /** A client received the answer that its write was not applied and never will be. */
  void refused(long value) {
    Long place = placeOf.get(value);
    Violation.unless(
        place == null, () -> "value %d is written at %d and refused".formatted(value, place));
    refused.add(value);
  }

  /** A client received the answer that the entry is committed. */
  void acknowledged(long index) {
    known = Math.max(known, index);
  }

  /**
   * A client read the state after this entry.
   *
   * @param floor the newest index that was known when the read began
   */
  void shown(long index, long floor) {
    Violation.unless(
        index >= floor,
        () -> "a read returned index %d, but %d was known when it began".formatted(index, floor));
    known = Math.max(known, index);
  }
}
