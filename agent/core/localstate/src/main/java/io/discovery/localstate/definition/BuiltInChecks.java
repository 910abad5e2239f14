package io.discovery.localstate.definition;

import io.discovery.catalog.registry.Check;
import io.discovery.localstate.intervention.Intervention;
import org.jspecify.annotations.Nullable;

/** Checks that the agent creates itself to show why a service or node is excluded from answers. */
public final class BuiltInChecks {
  private BuiltInChecks() {}

  /** Why definitions must not use this check id, and the remedy; null if the id is free. */
  public static @Nullable String reserved(String checkId) {
    if (checkId.equals(Check.SERF_HEALTH)) {
      return "the id " + checkId + " is reserved for the cluster's own check; choose another id";
    }
    if (AnnouncePolicy.isCheckId(checkId)) {
      return AnnouncePolicy.RESERVED;
    }
    return Intervention.Key.ofCheck(checkId) == null ? null : Intervention.Key.RESERVED;
  }
}
