package io.discovery.notify.core;

import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.InstanceState;

/** Decides when a machine that was shut down counts as failed. An ordinary reboot never does. */
final class Shutdowns {
  /** With three absent instances for each one that answers, it is no rolling reboot. */
  private static final int ABSENT_PER_ANSWERING = 3;

  private final Decisions out;
  private final Signals signals;
  private final CatalogView view;

  Shutdowns(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    view = signals.view();
  }

  /**
   * Returns from when on the machine counts as failed, which may be in the future.
   *
   * @param since when it was shut down
   */
  long failsAt(String node, long since) {
    Timing timing = out.timing;
    // A machine that may as well have crashed gets only the time of a boot.
    long limit =
        view.isShutDown(node) ? timing.missing() : Math.min(timing.missing(), timing.grace());
    long at = since + Math.max(0, limit - timing.hold());
    for (String service : view.servicesOn(node)) {
      if (out.isUnreportedOutage(service, 0)) {
        long began = signals.outage(service).changedAt();
        // A later failure that took the last instance is reported by its own message.
        at =
            Math.min(
                at,
                began - since <= timing.hold() ? Math.max(began, since) : began + timing.batched());
      } else if (isMostlyAbsent(service)) {
        at = since;
      }
    }
    return at;
  }

  /** Whether a message about other machines includes it, which saves a later one. */
  boolean joins(String node, long since) {
    long absent = out.now - since;
    return absent >= out.timing.hold()
        && (absent >= out.timing.missing() / 2
            || view.servicesOn(node).stream().anyMatch(out::isOutage));
  }

  private boolean isMostlyAbsent(String service) {
    ServiceHealth health = view.health(service);
    return health.healthy() > 0
        && health.count(InstanceState.ABSENT) >= ABSENT_PER_ANSWERING * health.healthy()
        && !out.silences.hasService(service);
  }
}
