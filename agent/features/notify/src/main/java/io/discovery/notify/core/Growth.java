package io.discovery.notify.core;

import java.util.List;

/** The few steps in which a growing failure is reported at once, however large its service is. */
final class Growth {
  /** Percentages of the instances. The loss of the last one is always reported. */
  private static final List<Integer> STEPS = List.of(10, 25, 50, 75, 90);

  private Growth() {}

  /** Whether the number of failed instances has reached a further step. */
  static boolean isStep(int before, int now, int all) {
    return STEPS.stream().anyMatch(step -> 100 * before < step * all && 100 * now >= step * all);
  }
}
