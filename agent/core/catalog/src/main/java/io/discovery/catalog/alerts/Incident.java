package io.discovery.catalog.alerts;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failure of which the contacts were notified, until it ends.
 *
 * @param id unique; all its messages refer to it
 * @param members the failed instances of the service, or the machines
 * @param services the service, or those on the machines
 * @param contacts those who got its messages, and so get the following ones
 * @param sinceMillis when the failure began, ms since the epoch
 * @param last its last message
 */
public record Incident(
    String id,
    Kind kind,
    List<String> members,
    List<String> services,
    List<String> contacts,
    long sinceMillis,
    LastMessage last,
    @Nullable Acknowledgement acknowledgement) {
  public Incident {
    members = List.copyOf(members);
    services = List.copyOf(services);
    contacts = List.copyOf(contacts);
  }

  /** What has failed. The names are stored. */
  public enum Kind {
    /** Instances of one service. */
    SERVICE,
    /** Machines that cannot be reached, or have a critical check of their own. */
    MACHINES,
    /** Machines that lack services which Puppet has declared on them. */
    MISSING,
    /** Machines whose turns for one service have failed, or have been held for long. */
    ROLLOUT,
    /** A {@link Risk} on any number of machines; its label is the only member. */
    RISK
  }

  /**
   * What the contacts know.
   *
   * @param urgent whether no instance of some service answered
   * @param count number of messages so far
   */
  public record LastMessage(String summary, boolean urgent, long timeMillis, int count) {}

  /** An operator's statement that the failure is known. */
  public record Acknowledgement(String author, String reason, long timeMillis) {}

  /** Whether it concerns the service or machine of this name, in any case. */
  public boolean concerns(String name) {
    return services.stream().anyMatch(name::equalsIgnoreCase)
        || (kind != Kind.SERVICE && members.stream().anyMatch(name::equalsIgnoreCase));
  }

  /** The same incident with other members. */
  public Incident withMembers(List<String> others) {
    return new Incident(id, kind, others, services, contacts, sinceMillis, last, acknowledgement);
  }

  Incident with(Acknowledgement given) {
    return new Incident(id, kind, members, services, contacts, sinceMillis, last, given);
  }
}
