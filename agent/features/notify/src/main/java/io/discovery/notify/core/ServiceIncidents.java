package io.discovery.notify.core;

import io.discovery.catalog.alerts.MachineService;
import io.discovery.catalog.health.ServiceHealth;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.ServiceEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Decisions.Report;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.core.Signals.InstanceId;
import io.discovery.notify.part.Incident;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One incident for each service with instances that fail although their machines do not. */
final class ServiceIncidents {
  private static final int NODES_NAMED = 3;

  private final Decisions out;
  private final Signals signals;
  private final CatalogView view;
  private final SharedPorts shared;
  private final long now;
  private final Timing timing;

  ServiceIncidents(Decisions out, Signals signals) {
    this.out = out;
    this.signals = signals;
    view = signals.view();
    shared = new SharedPorts(out, signals);
    now = out.now;
    timing = out.timing;
  }

  void decide() {
    Map<String, Map<InstanceId, Signal>> bad = new TreeMap<>();
    signals.instances.forEach((key, signal) -> {
      if (isRunOfFailedRestart(key)) {
        signal.explain(now);
      }
      if (signal.isBad(now, timing)
          && !signal.isExplained(now, timing)
          && isInService(key)
          && (!signals.isExplainedByMachine(now, key, signal, timing) || cannotWait(key))) {
        bad.computeIfAbsent(key.service(), _ -> new LinkedHashMap<>()).put(key, signal);
      }
    });
    shared.merge(bad);
    for (Incident incident : out.incidents(Incident.Kind.SERVICE)) {
      String service = FoldedNames.fold(incident.services().getFirst());
      Map<InstanceId, Signal> ofService = bad.remove(service);
      follow(incident, service, ofService == null ? Map.of() : ofService);
    }
    bad.forEach((service, failing) -> {
      List<InstanceId> due = due(failing);
      if (!due.isEmpty() && !out.isFull()) {
        Map<InstanceId, Signal> reported = new LinkedHashMap<>();
        due.forEach(key -> reported.put(key, failing.get(key)));
        long since =
            reported.values().stream().mapToLong(each -> each.since(now, timing)).min().orElse(now);
        begin(due, since, report(service, reported));
      }
    });
  }

  /**
   * A total outage that no message has named does not wait for the services of a returned machine
   * to start, unless that is a reboot in a turn.
   */
  private boolean cannotWait(InstanceId key) {
    if (isMachineBad(key.node())
        || out.isRebooting(key.node())
        || !out.isUnreportedOutage(key.service(), timing.hold())) {
      return false;
    }
    // If another machine took the last instance along, its own message comes first.
    return out.isUnreportedOutage(key.service(), timing.batched())
        || view.health(key.service()).downOn().stream()
            .map(FoldedNames::fold)
            .noneMatch(this::isMachineBad);
  }

  private boolean isMachineBad(String node) {
    Signal machine = signals.machines.get(node);
    return machine != null && machine.isBad(now, timing);
  }

  /** An outage that outlasts the return of its machines continues their incident. */
  private void begin(List<InstanceId> due, long since, Report report) {
    List<String> members = due.stream().map(InstanceId::member).toList();
    for (Incident each : out.incidents(Incident.Kind.MACHINES)) {
      if (report.urgent()
          && !out.hasChanged(each)
          && each.reported().unanswered().containsAll(report.services())
          && due.stream().anyMatch(key -> each.members().contains(key.node()))
          && each.members().stream().allMatch(name -> signals.isBack(now, name, timing))) {
        out.worsen(
            new Incident(
                each.id(),
                Incident.Kind.SERVICE,
                members,
                report.services(),
                each.contacts(),
                each.sinceMillis(),
                each.last(),
                null),
            report);
        return;
      }
    }
    out.begin(Incident.Kind.SERVICE, members, since, report);
  }

  /** A restart that fails makes its Puppet run fail. The message about the service covers both. */
  private boolean isRunOfFailedRestart(InstanceId key) {
    NodeEntry node = view.nodes().get(key.node());
    if (node == null || !RollingState.in(out.state).holding().contains(key.node())) {
      return false;
    }
    List<Check> critical = view.failures(key.node(), key.id());
    return !critical.isEmpty()
        && critical.stream().allMatch(check -> check.type().equals(Check.PUPPET))
        && RollingState.in(out.state).of(key.node()).turns().stream()
            .anyMatch(turn ->
                turn.state() == Turn.State.FAILED && !turn.instances().containsKey(key.id()));
  }

  private List<InstanceId> due(Map<InstanceId, Signal> failing) {
    Map<InstanceId, Long> since = new LinkedHashMap<>();
    failing.forEach((key, signal) -> since.put(key, signal.since(now, timing)));
    since.keySet().removeIf(out::isSilenced);
    return Batch.due(now, since, timing.hold(), timing);
  }

  /** Whether a message about a further instance, or about its failed machine, may soon be due. */
  private boolean hasPendingFailure(String service, Map<InstanceId, Signal> further) {
    return !further.keySet().stream().allMatch(out::isSilenced)
        || view.health(service).downOn().stream()
            .map(FoldedNames::fold)
            .anyMatch(this::hasJustFailed);
  }

  private boolean hasJustFailed(String node) {
    Signal machine = signals.machines.get(node);
    return machine != null
        && machine.isFailing()
        && !view.mayBeRebooting(node)
        && now - machine.changedAt() < timing.batched();
  }

  private void follow(Incident incident, String service, Map<InstanceId, Signal> bad) {
    List<InstanceId> members =
        incident.members().stream().map(each -> InstanceId.ofMember(service, each)).toList();
    List<InstanceId> unrecovered = members.stream().filter(each -> !hasRecovered(each)).toList();
    Map<InstanceId, Signal> further = new LinkedHashMap<>(bad);
    members.forEach(further::remove);
    List<InstanceId> joining = due(further);
    List<String> wanted =
        Stream.concat(unrecovered.stream(), joining.stream())
            .limit(Decisions.MAX_MEMBERS)
            .map(InstanceId::member)
            .toList();
    if (wanted.isEmpty() && !view.isUnanswered(service) && !hasPendingFailure(service, further)) {
      end(incident, members);
      return;
    }
    boolean grows = wanted.size() > unrecovered.size();
    Incident next =
        out.refreshed(wanted.isEmpty() ? incident : incident.withMembers(wanted), grows);
    if (bad.isEmpty()) {
      out.show(incident, summary(service), view.isUnanswered(service));
      out.change(next);
      return;
    }
    Report report = report(service, bad);
    out.show(incident, report);
    // Without a message, the contacts would know only instances that have recovered.
    boolean hasMoved = grows && unrecovered.isEmpty();
    if (hasMoved || isWorse(next, report, grows)) {
      out.worsen(next, report);
    } else if (out.isNoLongerUrgent(next, report) && isSettled(bad, unrecovered)) {
      out.report(next, Event.UPDATE, report);
    } else if (out.isReminderDue(next)) {
      out.report(next, Event.REMINDER, report);
    } else if (next.reported().outdated() && now - next.last().timeMillis() >= timing.update()) {
      out.report(next, Event.UPDATE, report);
    } else {
      out.change(next);
    }
  }

  private boolean isWorse(Incident incident, Report report, boolean grows) {
    // If a machine took the last instance along, the machine's own message comes first.
    if (out.hasUnreportedOutage(incident, report, grows ? timing.hold() : timing.batched())) {
      return true;
    }
    int all = view.health(incident.services().getFirst()).expected();
    return grows
        && (incident.acknowledgement() != null
            || Growth.isStep(incident.reported().size(), incident.members().size(), all));
  }

  /** Whether no instance is about to change, so that a start of all is one message. */
  private boolean isSettled(Map<InstanceId, Signal> bad, List<InstanceId> unrecovered) {
    return bad.values().stream()
            .allMatch(each -> each.isSteady(now, timing) && !each.isFlapping(now, timing))
        && unrecovered.stream().allMatch(each -> bad.containsKey(each) || !isRecovering(each));
  }

  private boolean isRecovering(InstanceId key) {
    Signal signal = signals.instances.get(key);
    return signal != null && !signal.isBad(now, timing) && !signal.isClear(now, timing);
  }

  /** An instance in maintenance, or on a failing or absent machine, is not known to work. */
  private boolean hasRecovered(InstanceId key) {
    Signal signal = signals.instances.get(key);
    Signal machine = signals.machines.get(key.node());
    NodeEntry node = view.nodes().get(key.node());
    boolean exists = node != null && node.services().containsKey(key.id());
    return (signal == null || signal.isClear(now, timing))
        && (!exists || (isInService(key) && (machine == null || machine.isClear(now, timing))));
  }

  private boolean isInService(InstanceId key) {
    return view.isInService(key.node(), key.id());
  }

  private void end(Incident incident, List<InstanceId> members) {
    List<String> expired =
        members.stream()
            .filter(it -> out.hasExpired(it.node(), it.id()))
            .map(InstanceId::node)
            .toList();
    if (!expired.isEmpty()) {
      out.abandon(incident, expired);
      return;
    }
    String name = incident.services().getFirst();
    ServiceHealth health = view.health(name);
    String after = Phrases.duration(now - timing.hold() - incident.sinceMillis());
    // An agent removes such a service itself when it has nothing to report.
    boolean ofMachine = MachineService.of(name).isPresent();
    List<String> gone =
        members.stream()
            .filter(it -> out.isGone(it.node(), ofMachine ? "" : it.id()))
            .map(InstanceId::node)
            .distinct()
            .toList();
    if (!gone.isEmpty()) {
      String left =
          health.expected() == 0
              ? "no instance is in service"
              : "%d of %d answer".formatted(health.healthy(), health.expected());
      out.endAsGone(
          incident,
          "%s is no longer registered on %s after %s: %s"
              .formatted(name, Phrases.list(gone, NODES_NAMED), after, left));
      return;
    }
    String summary;
    if (view.instances(name).isEmpty()) {
      summary = "%s was removed after %s".formatted(name, after);
    } else if (members.stream().noneMatch(this::isInService)) {
      summary =
          "%s was removed from %s after %s: %d of %d answer"
              .formatted(
                  name,
                  Phrases.list(incident.machines(), NODES_NAMED),
                  after,
                  health.healthy(),
                  health.expected());
    } else {
      summary =
          "%s has recovered after %s: %d of %d answer"
              .formatted(name, after, health.healthy(), health.expected());
    }
    out.end(incident, summary, List.of());
  }

  private String name(String service) {
    return out.state.registry().service(service).map(ServiceEntry::name).orElse(service);
  }

  private String summary(String service) {
    String name = name(service);
    ServiceHealth health = view.health(service);
    String nodes = Phrases.list(new TreeSet<>(health.downOn()), NODES_NAMED);
    if (health.down() == 0) {
      return "%s: %d in service, none down; the recovery is not confirmed yet"
          .formatted(name, health.expected());
    }
    String down = "%d of %d down (%s)".formatted(health.down(), health.expected(), nodes);
    int excluded = view.instances(service).size() - health.expected();
    if (excluded > 0 && health.healthy() == 0) {
      down += ", " + excluded + " more out of service";
    }
    if (health.answered() > health.healthy()) {
      down += ", but kept in DNS by protect_threshold";
    }
    return MachineService.of(service)
        .map(it -> it.failure(nodes))
        .orElse(
            health.healthy() == 0
                ? name + ": nobody answers, " + down
                : name + ": " + down + ", " + Phrases.stillAnswer(health.healthy()));
  }

  private List<Item> items(String name, Map<InstanceId, Signal> failing) {
    List<Item> items = new ArrayList<>();
    failing.forEach((key, signal) -> {
      NodeEntry node = view.nodes().get(key.node());
      if (node != null) {
        items.add(
            new Item(
                node.node().value().name(),
                name,
                key.id(),
                signal.since(now, timing),
                view.failures(key.node(), key.id())));
      }
    });
    return items;
  }

  private Report report(String service, Map<InstanceId, Signal> failing) {
    String name = name(service);
    List<Item> items = items(name, failing);
    List<String> others = shared.of(failing.keySet()).stream().map(this::name).toList();
    List<String> services = Stream.concat(Stream.of(name), others.stream()).toList();
    List<String> nodes = items.stream().map(Item::node).distinct().toList();
    if (failing.values().stream().noneMatch(each -> each.isSteady(now, timing))
        && failing.values().stream().anyMatch(each -> each.isFlapping(now, timing))) {
      String quiet =
          "No further message follows until the service has been stable for "
              + Phrases.duration(timing.grace())
              + ".";
      return new Report(
          name + " is flapping on " + Phrases.list(nodes, NODES_NAMED),
          false,
          services,
          items,
          List.of(quiet));
    }
    List<String> notes = new ArrayList<>();
    if (failing.values().stream().anyMatch(each -> each.isFlapping(now, timing))) {
      notes.add(
          "The service is flapping. No further message follows until it has been stable for "
              + Phrases.duration(timing.grace())
              + ".");
    }
    failing.keySet().stream()
        .map(InstanceId::node)
        .distinct()
        .forEach(
            node -> notes.addAll(RestartNotes.of(out.state, node, it -> it.concerns(service))));
    if (!others.isEmpty()) {
      notes.add(
          "These fail on the same port: "
              + Phrases.list(others, MachineReport.SERVICES_LISTED)
              + ".");
    }
    List<String> unanswered = others.stream().filter(view::isUnanswered).toList();
    return new Report(
        summary(service)
            + (unanswered.isEmpty()
                ? ""
                : "; nobody answers for " + Phrases.list(unanswered, NODES_NAMED)),
        services.stream().anyMatch(view::isUnanswered),
        services,
        items,
        notes);
  }
}
