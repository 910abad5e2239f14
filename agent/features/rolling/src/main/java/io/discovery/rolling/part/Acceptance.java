package io.discovery.rolling.part;

import io.discovery.rolling.part.RollingCommands.Decision;
import java.util.List;

/**
 * The doubts that fail no turn of a service, until a cluster time. The budget and the checks still
 * apply.
 */
public record Acceptance(Decision decision, List<Doubt> doubts, long untilMillis) {
  /** How long it lasts after the decision and after each use: four default run intervals, ms. */
  static final long MILLIS = 2 * 3_600_000L;

  /** After so long, a loss that nobody has reverted counts as intended, ms. */
  static final long LOSS_MILLIS = 86_400_000;

  public Acceptance {
    doubts = doubts.stream().distinct().sorted().toList();
  }

  /** Whether the turn has only lost something, and has held the others for long enough. */
  static boolean isOverdue(Turn turn, long now) {
    return turn.isLoss() && now - turn.admission().lostMillis() >= LOSS_MILLIS;
  }
}
