package io.discovery.notify.core;

/**
 * The times of notifications, ms. All but the reminders follow from the hold time.
 *
 * @param hold how long a failure, or its end, must last before it is reported
 * @param remind time between two reminders; 0: none
 * @param missing how long a declared service may stay unregistered, or its machine shut down
 */
public record Timing(long hold, long remind, long missing) {
  /** A leader may need this long to collect the details of its messages and to write them. */
  private static final long MIN_UNREPORTED = 30_000;

  /** Alertmanager's documentation expects repetitions every 30 s to 3 min. */
  private static final long MAX_REPETITION = 60_000;

  /** Time between two repetitions of the open incidents for Alertmanager. */
  public long repetition() {
    return Math.min(hold, MAX_REPETITION);
  }

  /** Time for which the leader has not opened a due incident, after which that is reported. */
  public long unreported() {
    return Math.max(10 * hold, MIN_UNREPORTED);
  }

  /** Time for the services of a machine to start, and without a change until flapping ends. */
  long grace() {
    return 10 * hold;
  }

  /** Time within which {@link Batch} reports a failure, with a margin. */
  long batched() {
    return 3 * hold;
  }

  /** Time after a message until growth that is less than a {@linkplain Growth step} is reported. */
  long update() {
    return 120 * hold;
  }

  /**
   * Least time between two messages about removed services: a commit reaches machines one by one.
   */
  long betweenNotices() {
    return 20 * hold;
  }

  /** Failures within this time count for flapping. */
  long flapWindow() {
    return 20 * hold;
  }

  /** Time for agents to report to a new leader what happened while there was none. */
  long settle() {
    return hold / 6;
  }

  /** Time without a leader after which that is reported. */
  long withoutLeader() {
    return 2 * hold;
  }
}
