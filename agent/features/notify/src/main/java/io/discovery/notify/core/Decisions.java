package io.discovery.notify.core;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.WallTimes;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.expected.Removal;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.text.Phrases;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
import io.discovery.notify.part.AlertState;
import io.discovery.notify.part.Incident;
import io.discovery.notify.part.Silences;
import io.discovery.rolling.part.RollingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The changes of incidents, and their messages, that one step of {@link Notifier} decides on. */
public final class Decisions {
  /**
   * Most changes in one step, so that they fit into a log entry. The others follow a step later.
   */
  static final int MAX_CHANGES = 4;

  /** Most members that one incident has; further ones get another incident. */
  static final int MAX_MEMBERS = 2000;

  /** Most services that an incident names. */
  static final int MAX_SERVICES = 500;

  /** Most contacts of an incident beyond the global ones. Any machine can add some. */
  private static final int MAX_SERVICE_CONTACTS = 32;

  private static final int NAMED = 3;

  final long now;
  final Snapshot state;
  final WallTimes times;
  final Timing timing;
  final Silences silences;
  private final Signals signals;
  private final List<String> globalContacts;
  private final Map<Incident.Kind, List<Incident>> incidents = new EnumMap<>(Incident.Kind.class);
  private final List<Incident> open = new ArrayList<>();
  private final List<String> closed = new ArrayList<>();
  private final List<String> settled = new ArrayList<>();
  private final List<Notification> notifications = new ArrayList<>();
  private final Map<String, PresentState> presentStates = new HashMap<>();

  /** Folded names of the services of which the contacts know that nobody answers. */
  private final Set<String> reportedOutages = new HashSet<>();

  private boolean needsEntry;

  Decisions(
      long now,
      Snapshot state,
      WallTimes times,
      Signals signals,
      Timing timing,
      List<String> globalContacts) {
    this.now = now;
    this.state = state;
    this.times = times;
    this.timing = timing;
    this.globalContacts = globalContacts;
    this.signals = signals;
    silences = new Silences(AlertState.in(state), now);
    for (Incident each : AlertState.in(state).incidents().values()) {
      incidents.computeIfAbsent(each.kind(), _ -> new ArrayList<>()).add(each);
      noteOutages(each);
    }
  }

  /**
   * The present state of a failure, in words.
   *
   * @param services names of the affected services
   * @param size number of failed instances or machines
   */
  record Report(
      String summary,
      boolean urgent,
      List<String> services,
      List<Item> items,
      List<String> notes,
      int size) {
    Report(
        String summary,
        boolean urgent,
        List<String> services,
        List<Item> items,
        List<String> notes) {
      this(summary, urgent, services, items, notes, items.size());
    }
  }

  /** New and changed incidents. */
  public List<Incident> open() {
    return List.copyOf(open);
  }

  /** Ids of the incidents that have ended. */
  public List<String> closed() {
    return List.copyOf(closed);
  }

  /** Folded names of the services whose removal needs no further message. */
  public List<String> settled() {
    return List.copyOf(settled);
  }

  public List<Notification> notifications() {
    return List.copyOf(notifications);
  }

  public boolean isEmpty() {
    return open.isEmpty() && closed.isEmpty() && settled.isEmpty() && !needsEntry;
  }

  /** Asks for a log entry even without a change. */
  void requireEntry() {
    needsEntry = true;
  }

  boolean isFull() {
    return open.size() + closed.size() >= MAX_CHANGES;
  }

  /** Whether this step has already changed or ended the incident. */
  boolean hasChanged(Incident incident) {
    return closed.contains(incident.id())
        || open.stream().anyMatch(each -> each.id().equals(incident.id()));
  }

  List<Incident> incidents(Incident.Kind kind) {
    return incidents.getOrDefault(kind, List.of());
  }

  Map<String, PresentState> presentStates() {
    return Map.copyOf(presentStates);
  }

  /** Notes the present state of an incident for those who ask. */
  void show(Incident incident, Report report) {
    show(incident, report.summary(), report.urgent());
  }

  void show(Incident incident, String summary, boolean urgent) {
    presentStates.put(incident.id(), new PresentState(summary, urgent));
  }

  /**
   * Opens an incident, unless it is silenced. Index and time make its id unique, also among
   * clusters.
   */
  void begin(Incident.Kind kind, List<String> members, long since, Report report) {
    String id = now + "." + state.index() + "." + open.size();
    Incident.LastMessage none = new Incident.LastMessage("", false, now, 0);
    Incident incident =
        new Incident(id, kind, members, report.services(), List.of(), since, none, null);
    if (!silences.cover(incident)) {
      send(incident, Event.PROBLEM, report);
    }
  }

  /** Sends a further message, unless the incident is acknowledged or silenced. */
  void report(Incident incident, Event event, Report report) {
    if (incident.isAcknowledged(now) || silences.cover(incident.machines(), report.services())) {
      change(incident);
    } else {
      send(incident, event, report);
    }
  }

  /** Reports that the failure has grown, which ends its acknowledgement. */
  void worsen(Incident incident, Report report) {
    if (silences.cover(incident.machines(), report.services())) {
      change(incident);
    } else {
      send(incident, Event.UPDATE, report);
    }
  }

  private void send(Incident incident, Event event, Report report) {
    if (isFull()) {
      return;
    }
    List<String> notes = new ArrayList<>(report.notes());
    Incident.Acknowledgement given = incident.acknowledgement();
    if (given != null) {
      String end =
          incident.isAcknowledged(now) ? "ended, because the failure has grown" : "expired";
      notes.addFirst(
          "The acknowledgement by %s (%s) has %s.".formatted(given.author(), given.reason(), end));
    }
    Incident next = after(incident, report);
    open.add(next);
    noteOutages(next);
    notifications.add(new Notification(next, event, report.items(), notes));
  }

  /** Changes an incident without a message, if it differs from the stored one. */
  void change(Incident incident) {
    if (!isFull() && !incident.equals(AlertState.in(state).incidents().get(incident.id()))) {
      open.add(incident);
    }
  }

  /** Reports a recovery, also during a silence: it resolves the alerts of the receivers. */
  void end(Incident incident, String summary, List<String> notes) {
    close(
        incident,
        Event.RECOVERY,
        new Report(summary, false, incident.services(), List.of(), notes));
  }

  /** Ends an incident without a recovery, because the record of its absent machines has expired. */
  void abandon(Incident incident, Collection<String> machines) {
    String summary =
        "%s did not return within %s; no further message follows"
            .formatted(
                Phrases.list(machines, NAMED), Phrases.duration(now - incident.sinceMillis()));
    endAsGone(incident, summary);
  }

  /** Ends an incident without a recovery. This resolves the alerts of the receivers, too. */
  void endAsGone(Incident incident, String summary) {
    String note =
        "This is no recovery. The incident is closed, because discovery can no longer observe what"
            + " has failed.";
    close(
        incident,
        Event.GONE,
        new Report(summary, false, incident.services(), List.of(), List.of(note)));
  }

  /** Sends the only message about something that opens no incident; at most one in a step. */
  void notice(long since, Report report, List<String> contacts) {
    String id = now + "." + state.index() + "." + MAX_CHANGES;
    Incident.LastMessage none = new Incident.LastMessage("", false, now, 0);
    Incident unstored =
        new Incident(
            id, Incident.Kind.SERVICE, List.of(), report.services(), contacts, since, none, null);
    notifications.add(
        new Notification(after(unstored, report), Event.NOTICE, List.of(), report.notes()));
  }

  /** Notes that the removal of a service needs no further message. */
  void settle(String service) {
    settled.add(service);
  }

  /**
   * Whether an instance, or with an empty id its machine, is neither registered nor absent,
   * although nobody is known to have retired or withdrawn it.
   */
  boolean isGone(String node, String serviceId) {
    NodeEntry entry = signals.view().nodes().get(FoldedNames.fold(node));
    if (entry != null && (serviceId.isEmpty() || entry.services().containsKey(serviceId))) {
      return false;
    }
    return Stream.of(serviceId, "")
        .allMatch(
            each -> Expectations.removal(state, node, each) == null || hasExpired(node, each));
  }

  private void close(Incident incident, Event event, Report report) {
    if (!isFull()) {
      closed.add(incident.id());
      notifications.add(
          new Notification(after(incident, report), event, List.of(), report.notes()));
    }
  }

  /** Whether an absent instance, or with an empty id its machine, was forgotten and not retired. */
  boolean hasExpired(String node, String serviceId) {
    Removal removal = Expectations.removal(state, node, serviceId);
    return removal != null && removal.reason() == Removal.Reason.EXPIRED;
  }

  /** Also true once an acknowledgement has expired. */
  boolean isReminderDue(Incident incident) {
    return incident.acknowledgement() == null
        ? timing.remind() > 0 && now - incident.last().timeMillis() >= timing.remind()
        : !incident.isAcknowledged(now);
  }

  /** Whether the machine reboots in its turn, and is not overdue. */
  boolean isRebooting(String node) {
    return RollingState.in(state).isRebooting(node, times.clusterTime(now));
  }

  boolean isSilenced(Signals.InstanceId key) {
    return silences.hasNode(key.node()) || silences.hasService(key.service());
  }

  /** Whether nobody answers for the service, and that is not silenced. */
  boolean isOutage(String service) {
    return signals.view().isUnanswered(service) && !silences.hasService(service);
  }

  /** Whether such an outage has lasted this long, ms, and no message has named it. */
  boolean isUnreportedOutage(String service, long lasted) {
    return isOutage(service)
        && now - signals.outage(service).changedAt() >= lasted
        && !reportedOutages.contains(FoldedNames.fold(service));
  }

  /** Whether a further message of the incident would name such an outage. */
  boolean hasUnreportedOutage(Incident incident, Report report, long lasted) {
    // Outages beyond the limit are not stored, and would be reported in every step.
    return report.urgent()
        && incident.reported().unanswered().size() < MAX_SERVICES
        && report.services().stream().anyMatch(each -> isUnreportedOutage(each, lasted));
  }

  /** Whether the last message was urgent, and the services have been answered since. */
  boolean isNoLongerUrgent(Incident incident, Report report) {
    return incident.last().urgent() && !report.urgent() && lastingOutages(incident).isEmpty();
  }

  /**
   * Returns the incident without the outages that have ended, so that the next one is reported.
   *
   * @param hasGrown whether it has members that its last message did not have
   */
  Incident refreshed(Incident incident, boolean hasGrown) {
    Incident.Extent before = incident.reported();
    return with(
        incident,
        new Incident.Extent(
            before.size(), lastingOutages(incident), before.outdated() || hasGrown));
  }

  private List<String> lastingOutages(Incident incident) {
    return incident.reported().unanswered().stream()
        .filter(each -> !signals.outage(each).isClear(now, timing))
        .toList();
  }

  private void noteOutages(Incident incident) {
    incident.reported().unanswered().forEach(each -> reportedOutages.add(FoldedNames.fold(each)));
  }

  private static Incident with(Incident incident, Incident.Extent extent) {
    return incident.withLast(incident.last().with(extent));
  }

  private Incident after(Incident incident, Report report) {
    List<String> services = report.services().stream().limit(MAX_SERVICES).toList();
    List<String> unanswered =
        report.services().stream()
            .filter(each -> report.urgent() && isOutage(each))
            .limit(MAX_SERVICES)
            .toList();
    Incident next =
        new Incident(
            incident.id(),
            incident.kind(),
            incident.members(),
            services,
            contacts(incident.contacts(), services),
            incident.sinceMillis(),
            new Incident.LastMessage(
                report.summary(), report.urgent(), now, incident.last().count() + 1),
            null);
    return with(next, new Incident.Extent(report.size(), unanswered, false));
  }

  private List<String> contacts(List<String> before, Collection<String> services) {
    Set<String> contacts = new LinkedHashSet<>(globalContacts);
    contacts.addAll(before);
    for (String service : services) {
      signals.view().instances(service).forEach(each -> contacts.addAll(Contacts.of(each)));
    }
    return contacts.stream().limit((long) globalContacts.size() + MAX_SERVICE_CONTACTS).toList();
  }
}
