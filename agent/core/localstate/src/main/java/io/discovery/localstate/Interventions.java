package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.intervention.Intervention;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The interventions of operators, and their expiry.
 *
 * <p>This class uses monotonic time, but the end of an intervention is a wall-clock time. The end
 * is converted into a duration when the intervention begins and when the agent starts. So a
 * correction of the clock neither shortens nor prolongs a maintenance.
 *
 * <p>A service may disappear and return while it is under maintenance, for example when Puppet
 * purges and rewrites its file. So its interventions are kept for {@link #KEPT}.
 */
final class Interventions {
  /** How long the interventions of a removed service are kept: 1 h in ns. */
  static final long KEPT = 3_600_000_000_000L;

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Maximum remaining time; a later end counts as endless: 100 years in ms. */
  private static final long FAR_MILLIS = 3_155_760_000_000L;

  private final TimerQueue timers;
  private final SortedMap<Intervention.Key, Intervention> inEffect =
      new TreeMap<>(
          Comparator.comparing(Intervention.Key::serviceId).thenComparing(Intervention.Key::kind));
  private List<Intervention> view = List.of();

  Interventions(TimerQueue timers) {
    this.timers = timers;
  }

  /** All interventions, sorted by service; those of the node come first. */
  List<Intervention> view() {
    return view;
  }

  void begin(Intervention given, StepContext step) {
    put(given, given.since(), step);
    step.store(new Output.Storing.PutIntervention(given));
    step.notice(
        "intervention begun check="
            + given.key().checkId()
            + " details="
            + given.authorAndExpiry());
  }

  /**
   * Restores the interventions from before the restart. Those that have expired end at once.
   *
   * @param wallClock milliseconds since 1970
   */
  void restored(List<Intervention> stored, long wallClock, StepContext step) {
    for (Intervention one : stored) {
      put(one, wallClock, step);
      serviceGone(one.key().serviceId(), step.now);
    }
  }

  private void put(Intervention given, long wallClock, StepContext step) {
    inEffect.put(given.key(), given);
    ScheduledEvent end = new ScheduledEvent.Ended(given.key());
    if (given.until() == Intervention.NO_EXPIRY) {
      timers.cancel(end);
    } else {
      long left = Math.clamp(given.until() - wallClock, 0, FAR_MILLIS);
      timers.set(end, step.now + left * NANOS_PER_MILLI);
    }
    changed(given.key(), step);
  }

  /** Ends an intervention; does nothing if there is none with this key. */
  void end(Intervention.Key key, String why, StepContext step) {
    if (inEffect.remove(key) != null) {
      timers.cancel(new ScheduledEvent.Ended(key));
      step.store(new Output.Storing.DropIntervention(key));
      step.notice("intervention ended check=" + key.checkId() + " why=" + why);
      changed(key, step);
    }
  }

  private void changed(Intervention.Key key, StepContext step) {
    view = List.copyOf(inEffect.values());
    step.touchedChecks.add(key.checkId());
    if (key.kind() == Intervention.Kind.WEIGHT) {
      step.touchedServices.add(key.serviceId());
    }
  }

  /** Handles a service that is no longer declared. */
  void serviceGone(String serviceId, long now) {
    if (!serviceId.isEmpty() && !checksOf(serviceId).isEmpty()) {
      timers.set(new ScheduledEvent.DropInterventions(serviceId), now + KEPT);
    }
  }

  /** Ends the interventions of a service that was removed an hour ago and has not returned. */
  void forgotten(String serviceId, boolean declared, StepContext step) {
    if (!declared) {
      for (Intervention.Kind kind : Intervention.Kind.values()) {
        end(new Intervention.Key(kind, serviceId), "the service was removed", step);
      }
    }
  }

  /** Ids of the checks that represent the interventions of a service. */
  Set<String> checksOf(String serviceId) {
    Set<String> ids = new HashSet<>();
    for (Intervention.Kind kind : Intervention.Kind.values()) {
      Intervention.Key key = new Intervention.Key(kind, serviceId);
      if (inEffect.containsKey(key)) {
        ids.add(key.checkId());
      }
    }
    return ids;
  }

  /** The service with its current weight. */
  Service weighted(Service declared) {
    Intervention one = inEffect.get(new Intervention.Key(Intervention.Kind.WEIGHT, declared.id()));
    if (one == null) {
      return declared;
    }
    return declared.withWeights(declared.weights().overridden(one.weight()));
  }

  /**
   * The check that represents the intervention in the catalog; null if there is none.
   *
   * @param service the service; null for the node, or if the service is not declared
   */
  @Nullable Check check(Intervention.Key key, @Nullable Service service) {
    Intervention one = inEffect.get(key);
    if (one == null || (service == null && !key.serviceId().isEmpty())) {
      return null;
    }
    return one.check(service);
  }
}
