package io.discovery.git.part;

import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.values.Versioned;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A key with the value that it has in a Git commit.
 *
 * @param value null if the commit deletes the key; never changed after construction
 */
public record GitKey(String key, byte @Nullable [] value) {
  /** The length of key and value; 0 for null. */
  public static long bytes(@Nullable GitKey of) {
    return of == null ? 0 : (long) of.key.length() + (of.value == null ? 0 : of.value.length);
  }

  /** Whether the store has this value; for a deletion, whether it lacks the key. */
  public boolean isIn(KvStore store) {
    Versioned<KvEntry> entry = store.find(key);
    return Arrays.equals(value, entry == null ? null : entry.value().value());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GitKey that && key.equals(that.key) && Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return 31 * key.hashCode() + Arrays.hashCode(value);
  }
}
