package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;

/**
 * What the checks of an instance on this machine say, or those of the machine itself. Times are
 * monotonic, ns: {@link Long#MAX_VALUE} without any check, {@link Long#MIN_VALUE} if one has no
 * result.
 *
 * @param measuredAt time of the oldest of their latest results
 * @param probedAt the same for the checks that the agent can run itself, so not for a TTL
 * @param status the worst status, as the catalog gets it
 * @param latest the worst of the statuses and the latest results. With {@code
 *     failures_before_critical}, the status stays passing after a failed run.
 * @param problem the check that makes {@code latest} so, and its output
 */
public record InstanceHealth(
    long measuredAt,
    long probedAt,
    CheckStatus status,
    CheckStatus latest,
    String problem,
    Traits traits) {
  /** The id under which the checks of the machine are read. */
  public static final String NODE = "";

  /**
   * What the statuses are worth.
   *
   * @param checks their number
   * @param redirect the other host to which a check was redirected; empty if none was
   * @param standby whether the instance is only critical because it is not the primary
   */
  public record Traits(int checks, String redirect, boolean standby, boolean hasPort) {}

  /** The health according to one ordinary check. */
  public InstanceHealth(
      long measuredAt, long probedAt, CheckStatus status, CheckStatus latest, String problem) {
    this(measuredAt, probedAt, status, latest, problem, new Traits(1, "", false, true));
  }
}
