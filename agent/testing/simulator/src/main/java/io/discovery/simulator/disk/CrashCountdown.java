package io.discovery.simulator.disk;

/**
 * Ends a process after a number of effects, such as writes, messages, applied entries and answers.
 */
public final class CrashCountdown {
  private static final int DISARMED = -1;

  private int left = DISARMED;

  /** Ends the process after so many effects. */
  public void start(int effects) {
    left = effects;
  }

  /** Cancels the countdown. */
  public void cancel() {
    left = DISARMED;
  }

  /** Whether the next effect ends the process. That effect is not carried out, or only in part. */
  boolean isLastEffect() {
    return left == 0;
  }

  /**
   * Counts an effect.
   *
   * @throws Crash if the process ends here
   */
  public void countEffect() {
    if (left == 0) {
      throw new Crash();
    }
    if (left > 0) {
      left--;
    }
  }
}
