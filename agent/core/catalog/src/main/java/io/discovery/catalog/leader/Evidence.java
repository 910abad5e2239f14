package io.discovery.catalog.leader;

import org.jspecify.annotations.Nullable;

/** What a server has found out for {@link HealthTrust}; null if it was not asked. */
public record Evidence(@Nullable ContactReport contacts, @Nullable Boolean isolated) {
  public static final Evidence NONE = new Evidence(null, null);

  /** What the caller must find out before it repeats the step. Both answers can take seconds. */
  public enum Question {
    /** The reports of all servers. */
    CONTACTS,
    /** Whether gossip reaches none of the members that count as alive; then the reports again. */
    ISOLATION
  }
}
