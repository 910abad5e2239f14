package io.discovery.notify.core;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Contacts;
import io.discovery.catalog.alerts.Incident;
import io.discovery.catalog.registry.Instance;
import io.discovery.notify.core.Notification.Event;
import io.discovery.notify.core.Notification.Item;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The changes of incidents, and their messages, that one step of {@link Notifier} decides on. */
public final class Decisions {
  /**
   * Most changes in one step, so that they fit into a log entry. The others follow a step later.
   */
  static final int MAX_CHANGES = 4;

  /** Most members that one incident has; further ones get another incident. */
  static final int MAX_MEMBERS = 2000;

  /** Most services that an incident names. */
  private static final int MAX_SERVICES = 500;

  /** Most contacts of an incident beyond the global ones. Any machine can add some. */
  private static final int MAX_SERVICE_CONTACTS = 32;

  final long now;
  final Snapshot state;
  final Timing timing;
  private final List<String> globalContacts;
  private final List<Incident> open = new ArrayList<>();
  private final List<String> closed = new ArrayList<>();
  private final List<Notification> notifications = new ArrayList<>();

  Decisions(long now, Snapshot state, Timing timing, List<String> globalContacts) {
    this.now = now;
    this.state = state;
    this.timing = timing;
    this.globalContacts = globalContacts;
  }

  /**
   * The present state of a failure, in words.
   *
   * @param services names of the affected services
   */
  record Report(
      String summary,
      boolean urgent,
      List<String> services,
      List<Item> items,
      List<String> notes) {}

  /** New and changed incidents. */
  public List<Incident> open() {
    return List.copyOf(open);
  }

  /** Ids of the incidents that have ended. */
  public List<String> closed() {
    return List.copyOf(closed);
  }

  public List<Notification> notifications() {
    return List.copyOf(notifications);
  }

  public boolean isEmpty() {
    return open.isEmpty() && closed.isEmpty();
  }

  boolean isFull() {
    return open.size() + closed.size() >= MAX_CHANGES;
  }

  List<Incident> incidents(Incident.Kind kind) {
    return state.alerts().incidents().values().stream()
        .filter(each -> each.kind() == kind)
        .toList();
  }

  /** Opens an incident. Index and time make its id unique, also among clusters. */
  void begin(Incident.Kind kind, List<String> members, long since, Report report) {
    String id = now + "." + state.index() + "." + open.size();
    Incident.LastMessage none = new Incident.LastMessage("", false, now, 0);
    report(
        new Incident(id, kind, members, List.of(), List.of(), since, none, null),
        Event.PROBLEM,
        report);
  }

  /** Sends a further message, unless the incident is acknowledged. */
  void report(Incident incident, Event event, Report report) {
    if (isFull()) {
      return;
    }
    Incident next = after(incident, report);
    open.add(next);
    if (incident.acknowledgement() == null) {
      notifications.add(new Notification(next, event, report.items(), report.notes()));
    }
  }

  /** Changes an incident without a message. */
  void change(Incident incident) {
    if (!isFull()) {
      open.add(incident);
    }
  }

  void end(Incident incident, String summary, List<String> notes) {
    if (!isFull()) {
      closed.add(incident.id());
      Incident last =
          after(incident, new Report(summary, false, incident.services(), List.of(), notes));
      notifications.add(new Notification(last, Event.RECOVERY, List.of(), notes));
    }
  }

  boolean isReminderDue(Incident incident) {
    return timing.remind() > 0
        && incident.acknowledgement() == null
        && now - incident.last().timeMillis() >= timing.remind();
  }

  private Incident after(Incident incident, Report report) {
    List<String> services = report.services().stream().limit(MAX_SERVICES).toList();
    return new Incident(
        incident.id(),
        incident.kind(),
        incident.members(),
        services,
        contacts(incident.contacts(), services),
        incident.sinceMillis(),
        new Incident.LastMessage(
            report.summary(), report.urgent(), now, incident.last().count() + 1),
        incident.acknowledgement());
  }

  private List<String> contacts(List<String> before, Collection<String> services) {
    Set<String> contacts = new LinkedHashSet<>(globalContacts);
    contacts.addAll(before);
    for (String service : services) {
      for (Instance each : state.registry().instances(service)) {
        contacts.addAll(Contacts.of(each.service().value()));
      }
    }
    return contacts.stream().limit((long) globalContacts.size() + MAX_SERVICE_CONTACTS).toList();
  }
}
