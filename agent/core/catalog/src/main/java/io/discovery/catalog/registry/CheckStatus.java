package io.discovery.catalog.registry;

import java.util.Locale;
import java.util.Optional;

/** Status of a check, ordered from best to worst; {@link #worst} depends on the order. */
public enum CheckStatus {
  PASSING,
  WARNING,
  CRITICAL;

  /** The name in the API: {@code passing}, {@code warning}, {@code critical}. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The status with this API name, or empty if there is none. */
  public static Optional<CheckStatus> ofWireName(String name) {
    for (CheckStatus status : values()) {
      if (status.wireName().equals(name)) {
        return Optional.of(status);
      }
    }
    return Optional.empty();
  }

  /** Returns the worse of the two statuses. */
  public CheckStatus worst(CheckStatus other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
