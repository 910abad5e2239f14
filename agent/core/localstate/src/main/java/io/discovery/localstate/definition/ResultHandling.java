package io.discovery.localstate.definition;

import java.time.Duration;

/**
 * How the results of a check change its status. A result that is not confirmed yet is soft: it is
 * counted, but the status does not change. The counts are numbers of consecutive results; 0 means
 * the same as 1.
 *
 * @param successBeforePassing consecutive results that are not critical before the status changes
 *     to them
 * @param failuresBeforeWarning consecutive critical results before the status is warning
 * @param failuresBeforeCritical consecutive critical results before the status is critical
 * @param retryInterval the interval while a result is soft; zero for the normal interval
 * @param deregisterAfter how long the check may be critical before its service is deregistered;
 *     zero for ever
 * @param outputMaxSize how many bytes of the output are kept
 * @param flaps how a status that changes frequently is handled
 */
public record ResultHandling(
    int successBeforePassing,
    int failuresBeforeWarning,
    int failuresBeforeCritical,
    Duration retryInterval,
    Duration deregisterAfter,
    int outputMaxSize,
    Flaps flaps) {
  /** Maximum size of a stored output, in bytes of UTF-8. */
  public static final int MAX_OUTPUT = 4096;

  /** Every result takes effect at once. */
  public static final ResultHandling DEFAULT =
      new ResultHandling(0, 0, 0, Duration.ZERO, Duration.ZERO, MAX_OUTPUT, Flaps.DEFAULT);

  /**
   * When a check is flapping, and what happens to its status then.
   *
   * @param low percent state change at which the check stops flapping
   * @param high percent state change at which the check starts flapping
   * @param hold whether the status can only get worse while the check is flapping
   */
  public record Flaps(int low, int high, boolean hold) {
    /** The default thresholds of Nagios; every result changes the status. */
    public static final Flaps DEFAULT = new Flaps(20, 30, false);
  }
}
