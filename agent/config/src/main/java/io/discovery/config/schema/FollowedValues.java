package io.discovery.config.schema;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The values of all followed keys at one moment. */
public record FollowedValues(Map<FollowedKey<?>, Object> byKey) {
  /** The value of a key of the schema. */
  @SuppressWarnings("unchecked") // Each value comes from the follower of its key.
  public <V> V get(FollowedKey<V> key) {
    return (V) Objects.requireNonNull(byKey.get(key), key.name());
  }

  /** The same values with another one for that key. */
  public <V> FollowedValues with(FollowedKey<V> key, V value) {
    Map<FollowedKey<?>, Object> changed = new HashMap<>(byKey);
    changed.put(key, value);
    return new FollowedValues(changed);
  }

  /** Whether any of the keys that only servers use has an entry. */
  public boolean hasEntries() {
    return byKey.entrySet().stream()
        .anyMatch(
            each -> each.getKey().forServers() && !((Entries<?>) each.getValue()).all().isEmpty());
  }
}
