package io.discovery.config.schema;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects that all files declare under one key.
 *
 * @param all those in effect, in the order of the sources
 * @param refusedFiles whose present entries are refused
 */
public record Entries<T>(List<T> all, Set<String> refusedFiles) {
  /** The entry of a key that is limited to one; null if there is none. */
  public @Nullable T only() {
    return all.isEmpty() ? null : all.getFirst();
  }
}
