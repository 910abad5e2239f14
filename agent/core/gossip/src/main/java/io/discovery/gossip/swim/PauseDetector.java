package io.discovery.gossip.swim;

/**
 * Detects pauses of the process: it is called long after the time that it requested. During a pause
 * answers arrive but are not read, so this member must not suspect others because of them; and
 * other members may have got no answers from this one.
 *
 * <p>Departs from Lifeguard, where the local health depends only on failed probes. Here the clock
 * of the protocol stops with the process, so that every running timeout keeps its remaining time,
 * and the health score rises before the first decision after the pause.
 */
final class PauseDetector {
  /** Shorter delays are normal on a busy machine, ns. It is much less than the probe timeout. */
  private static final long MIN_PAUSE_NANOS = 100_000_000L;

  private final SwimContext context;
  private long expectedAt = Alarms.NEVER;

  PauseDetector(SwimContext context) {
    this.context = context;
  }

  /** Advances the time. Returns the length of the pause, ns, or 0. */
  long moveTo(long now) {
    long late = expectedAt == Alarms.NEVER ? 0 : now - expectedAt;
    if (late < MIN_PAUSE_NANOS) {
      late = 0;
    }
    context.missed += late;
    context.now = now - context.missed;
    if (late >= context.timing.probeTimeoutNanos()) {
      long score = 1 + late / context.timing.probeIntervalNanos();
      context.awareness.change((int) Math.min(score, context.timing.awarenessMax()));
    }
    return late;
  }

  void expectAt(long wakeAt) {
    expectedAt = wakeAt;
  }
}
