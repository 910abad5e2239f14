package io.discovery.timeline.core.derive;

import io.discovery.catalog.Command;
import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Event.Cause;
import io.discovery.timeline.core.Event.Counts;
import io.discovery.timeline.core.EventKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The events of the instances in one entry, by the rule of {@link InstanceSelection}. Every change
 * of a service's {@link Event.Counts} has one.
 */
final class InstanceEvents {
  /** An instance in one state: registered, absent, or neither. */
  private record Side(@Nullable Instance registered, @Nullable Instance absent) {
    static final Side NONE = new Side(null, null);

    @Nullable Instance known() {
      return registered == null ? absent : registered;
    }

    boolean isIn(InstanceSelection selection) {
      return registered != null && selection.selects(registered);
    }
  }

  /** An instance of one service before and after the entry. */
  private static final class Change {
    Side before = Side.NONE;
    Side after = Side.NONE;

    Instance latest() {
      Instance known = after.known();
      return known != null ? known : Objects.requireNonNull(before.known());
    }

    /** False for a new instance, and for one that was taken out of service before a shutdown. */
    boolean wasExpectedToWork() {
      Instance was = before.known();
      return was != null && (after.registered() != null || !InstanceSelection.isOutOfService(was));
    }
  }

  private final EntryEvents events;
  private final Snapshot before;
  private final Snapshot after;
  private final Map<String, Tally> tallies;
  private final Outages outages;
  private final boolean onlyPassing;
  private final Map<String, Map<InstanceKey, Change>> byService = new TreeMap<>();

  /**
   * @param tallies some of those before the entry; they are updated
   */
  InstanceEvents(
      EntryEvents events, Map<String, Tally> tallies, Outages outages, boolean onlyPassing) {
    this.events = events;
    this.tallies = tallies;
    this.outages = outages;
    this.onlyPassing = onlyPassing;
    before = events.entry.before();
    after = events.entry.after();
  }

  void add(List<NodeDiff> nodes) {
    Map<String, Set<String>> byNode = new HashMap<>();
    nodes.forEach(node -> byNode.put(FoldedNames.fold(node.name()), node.instances));
    if (before.expected().index() != after.expected().index()) {
      addOtherAbsences(before, after, byNode);
      addOtherAbsences(after, before, byNode);
    }
    byNode.forEach((node, ids) -> {
      sides(before, node, ids).forEach(side -> changeOf(side).before = side);
      sides(after, node, ids).forEach(side -> changeOf(side).after = side);
    });
    byService.forEach(this::addOfService);
  }

  private static void addOtherAbsences(Snapshot of, Snapshot other, Map<String, Set<String>> to) {
    of.expected()
        .absences()
        .forEach((key, absence) -> {
          if (!Objects.equals(absence, other.expected().absences().get(key))) {
            to.computeIfAbsent(key.node(), _ -> new HashSet<>()).add(key.serviceId());
          }
        });
  }

  private static List<Side> sides(Snapshot state, String node, Set<String> ids) {
    List<Side> sides = new ArrayList<>();
    if (!ids.isEmpty()) {
      NodeDiff.instancesOf(state.registry().findNode(node), ids)
          .values()
          .forEach(each -> sides.add(new Side(each, null)));
      for (Absence each : Expectations.absentOn(state, node)) {
        if (ids.contains(each.service().id())) {
          sides.add(new Side(null, each.instance()));
        }
      }
    }
    return sides;
  }

  private Change changeOf(Side side) {
    Instance instance = Objects.requireNonNull(side.known());
    return byService
        .computeIfAbsent(FoldedNames.fold(instance.service().value().name()), _ -> new TreeMap<>())
        .computeIfAbsent(key(instance), _ -> new Change());
  }

  private static InstanceKey key(Instance instance) {
    return new InstanceKey(
        FoldedNames.fold(instance.node().value().name()), instance.service().value().id());
  }

  private void addOfService(String service, Map<InstanceKey, Change> changes) {
    Tally tally =
        tallies.computeIfAbsent(
            service, _ -> new Tally(before.registry().instances(service), onlyPassing));
    InstanceSelection was = tally.selection();
    List<Absence> absent = Expectations.absent(before, service);
    Counts from = tally.counts(absent.size());
    long failedBefore = failed(tally, absent);
    changes.values().forEach(it -> tally.replace(it.before.registered(), it.after.registered()));
    InstanceSelection now = tally.selection();
    absent = Expectations.absent(after, service);
    Counts to = tally.counts(absent.size());
    long failed = failed(tally, absent);
    if (failedBefore > 0 || failed > 0 || outages.isOpen(service)) {
      Set<String> machines = new LinkedHashSet<>();
      boolean unplanned = false;
      for (Change change : changes.values()) {
        machines.add(change.latest().node().value().name());
        unplanned |= change.wasExpectedToWork();
      }
      String name = changes.values().iterator().next().latest().service().value().name();
      outages.follow(
          service,
          new Outages.Step(name, List.copyOf(machines), failedBefore, failed, unplanned, from, to),
          events.entry.wallMillis());
    }
    if (tally.isEmpty()) {
      tallies.remove(service);
    }
    for (Change change : changes.values()) {
      EventKind kind = kind(change, change.before.isIn(was), change.after.isIn(now), tally);
      if (kind != null) {
        events.add(withCause(event(kind, change.latest()).counts(from, to), change, tally));
      }
    }
    if (was.protects() != now.protects()) {
      EventKind kind = now.protects() ? EventKind.INSTANCE_ENTERED : EventKind.INSTANCE_LEFT;
      for (Instance other : after.registry().instances(service)) {
        if (was.selects(other) != now.selects(other) && !changes.containsKey(key(other))) {
          events.add(event(kind, other).counts(from, to).cause(Cause.PROTECTION));
        }
      }
    }
  }

  private static long failed(Tally tally, List<Absence> absent) {
    long failed = tally.failed();
    for (Absence each : absent) {
      failed += each.state().isDown() ? 1 : 0;
    }
    return failed;
  }

  private static @Nullable EventKind kind(Change change, boolean wasIn, boolean isIn, Tally tally) {
    if (wasIn != isIn) {
      return isIn ? EventKind.INSTANCE_ENTERED : EventKind.INSTANCE_LEFT;
    }
    if (change.before.known() == null) {
      return EventKind.INSTANCE_ADDED;
    }
    if (change.after.known() == null) {
      return EventKind.INSTANCE_REMOVED;
    }
    boolean isHealthy = tally.isHealthy(change.after.registered());
    if (isHealthy == tally.isHealthy(change.before.registered())) {
      return null;
    }
    return isHealthy ? EventKind.INSTANCE_RECOVERED : EventKind.INSTANCE_FAILED;
  }

  private static Event.Builder event(EventKind kind, Instance of) {
    Service service = of.service().value();
    return Event.of(kind)
        .node(of.node().value().name())
        .service(service.name())
        .subject(service.id());
  }

  private Event.Builder withCause(Event.Builder event, Change change, Tally tally) {
    Instance was = change.before.registered();
    Instance now = change.after.registered();
    if (events.entry.command() instanceof Command.RestoreEnd) {
      return event.cause(Cause.RESTORE);
    }
    if (now == null) {
      return unregistered(event, change);
    }
    if (was == null) {
      return change.before.absent() != null
          ? event.cause(Cause.MACHINE)
          : events.byClient(event).cause(Cause.REGISTRATION);
    }
    boolean wasOut = InstanceSelection.isOutOfService(was);
    boolean isOut = InstanceSelection.isOutOfService(now);
    if (tally.isHealthy(now) || (wasOut && !isOut)) {
      Obstacle ended = Obstacle.of(was);
      return event.cause(ended.cause()).check(ended.check().id());
    }
    if (tally.isHealthy(was) || isOut) {
      Obstacle begun = Obstacle.of(now);
      return event
          .cause(begun.cause())
          .check(begun.check().id())
          .text(Obstacle.text(begun.check()));
    }
    return event.cause(Cause.PROTECTION);
  }

  private Event.Builder unregistered(Event.Builder event, Change change) {
    Instance absent = change.after.absent();
    if (absent != null) {
      return event.cause(Cause.MACHINE).text(Obstacle.of(absent).check().output());
    }
    Instance was = change.before.registered();
    if (was == null) {
      return events.byClient(event).text("it is no longer expected");
    }
    // The node of an external service has no agent, and is removed with its last service.
    String node = was.node().value().name();
    return SerfHealth.of(before.registry().findNode(node)) != null
            && after.registry().findNode(node) == null
        ? event.cause(Cause.MACHINE).text("the machine has left")
        : events.byClient(event).cause(Cause.REGISTRATION);
  }
}
