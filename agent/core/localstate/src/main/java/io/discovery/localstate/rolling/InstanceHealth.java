package io.discovery.localstate.rolling;

/**
 * What the checks of an instance on this machine say.
 *
 * @param measuredAt monotonic time, ns, of the oldest of their latest results; {@link
 *     Long#MAX_VALUE} if it has no check, {@link Long#MIN_VALUE} if one has no result
 * @param problem the check whose status or latest result is critical, and its output; else empty
 * @param critical whether a status is critical, so that the catalog does not answer the instance
 */
public record InstanceHealth(long measuredAt, String problem, boolean critical) {}
