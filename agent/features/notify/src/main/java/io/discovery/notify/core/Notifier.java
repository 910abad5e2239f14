package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.notify.part.AlertState;
import java.util.List;
import java.util.Map;

/**
 * Turns the health in the catalog into incidents and messages. Every server steps it about once a
 * second; only the leader gets decisions. Belongs to one thread.
 */
public final class Notifier {
  private final Signals signals;
  private final MissingServices missing = new MissingServices();
  private final RiskIncidents risks = new RiskIncidents();
  private final RemovedServices removed = new RemovedServices();
  private boolean started;
  private long startedAt;
  private long leadingSince;
  private long lastStep;
  private List<String> unreported = List.of();
  private Map<String, PresentState> presentStates = Map.of();

  /**
   * @param onlyPassing whether DNS leaves out instances with a warning
   */
  public Notifier(boolean onlyPassing) {
    signals = new Signals(onlyPassing);
  }

  /**
   * Observes the state and decides. Decisions that are not written to the log are made again.
   *
   * @param now ms since the epoch, advanced by a monotonic clock
   * @param leads whether this server is the leader
   * @param contacts those who get every message
   */
  public Decisions step(
      long now,
      Snapshot state,
      WallTimes times,
      boolean leads,
      Timing timing,
      List<String> contacts) {
    if (!started) {
      started = true;
      startedAt = now;
      leadingSince = now;
      lastStep = now;
    }
    signals.observe(now, state, timing);
    missing.observe(now, state, timing);
    removed.observe(now, state, signals.view());
    leadingSince = leads ? leadingSince : now;
    Decisions out = new Decisions(now, state, times, signals, timing, contacts);
    // Before it has observed for the hold time, it cannot tell whether something has recovered.
    if (now - startedAt >= timing.hold()) {
      new MachineIncidents(out, signals).decide();
      new ServiceIncidents(out, signals).decide();
      missing.decide(out);
      new RolloutIncidents(out).decide();
      risks.decide(out);
      removed.decide(out, signals);
    }
    // The timeline learns of the beginning and the end of a silence only with a log entry.
    if (AlertState.in(state).silences().stream()
        .anyMatch(it -> it.isActive(now) != it.isActive(lastStep))) {
      out.requireEntry();
    }
    lastStep = now;
    unreported =
        out.notifications().stream()
            .filter(each -> each.event() == Notification.Event.PROBLEM)
            .map(each -> each.incident().last().summary())
            .toList();
    presentStates = out.presentStates();
    boolean decides = leads && now - leadingSince >= timing.settle();
    return decides ? out : new Decisions(now, state, times, signals, timing, contacts);
  }

  /** Whether the failure was there when this notifier started, and so may be older than it says. */
  public boolean mayBeOlder(Notification.Item item, Timing timing) {
    return item.sinceMillis() - startedAt < timing.hold();
  }

  /**
   * Takes the real beginning of such a failure.
   *
   * @return whether that is earlier, so that the decisions of the last step are outdated
   */
  public boolean backdate(Notification.Item item, long since) {
    String node = FoldedNames.fold(item.node());
    Signal signal =
        item.id().isEmpty()
            ? signals.machines.get(node)
            : signals.instances.get(
                new Signals.InstanceId(node, FoldedNames.fold(item.service()), item.id()));
    return signal != null && signal.backdate(since);
  }

  /** The open incidents as they were at the last step, by id, on any server. */
  public Map<String, PresentState> presentStates() {
    return presentStates;
  }

  /** Summaries of failures that lacked a due incident at the last step, on any server. */
  public List<String> unreported() {
    return unreported;
  }
}
