package io.discovery.catalog.values;

import java.util.OptionalLong;

/**
 * A catalog value with the log indexes at which it was created and last changed.
 *
 * @param value what was registered
 * @param createIndex index of the entry that first stored it; changes of the value keep it
 * @param modifyIndex index of the entry that last changed it
 */
public record Versioned<T>(T value, long createIndex, long modifyIndex) {
  /** Whether a compare-and-set fails; the modify index of an absent entry is 0. */
  public static boolean casFails(OptionalLong cas, long modifyIndex) {
    return cas.isPresent() && cas.getAsLong() != modifyIndex;
  }

  /** The same value, as if it had been created at that index. */
  public Versioned<T> writtenAt(long index) {
    return new Versioned<>(value, index, index);
  }
}
