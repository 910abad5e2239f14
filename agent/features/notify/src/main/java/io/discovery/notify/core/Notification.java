package io.discovery.notify.core;

import io.discovery.catalog.registry.Check;
import io.discovery.notify.part.Incident;
import java.util.List;

/**
 * A message before it is put into words.
 *
 * @param incident the incident as it is after this message
 * @param items what fails; for a recovery, nothing
 * @param notes further sentences
 */
public record Notification(Incident incident, Event event, List<Item> items, List<String> notes) {
  /** Why the message is sent. */
  public enum Event {
    PROBLEM,
    /** The incident has grown, or has become more or less severe. */
    UPDATE,
    REMINDER,
    RECOVERY,
    /** The incident ends without a recovery, because what has failed can no longer be observed. */
    GONE,
    /** A single message, which opens no incident. */
    NOTICE;

    boolean endsIncident() {
      return this == RECOVERY || this == GONE;
    }
  }

  /**
   * One failing instance or machine.
   *
   * @param service empty for a machine
   * @param id id of the instance; empty for a machine
   * @param checks its critical checks
   */
  public record Item(String node, String service, String id, long sinceMillis, List<Check> checks) {
    /** Whether it is a machine whose agent has left. */
    public boolean isAbsentMachine() {
      return id.isEmpty() && checks.stream().anyMatch(it -> it.type().equals(CatalogView.ABSENT));
    }
  }
}
