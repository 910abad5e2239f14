package io.discovery.notify.part;

import io.discovery.catalog.alerts.Risk;
import java.util.List;
import java.util.stream.Stream;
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
    /** Machines that cannot be reached, are shut down, or have a critical check of their own. */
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
   * @param extent null if it was written below feature level 13
   * @param lost the contacts for which it was given up
   */
  public record LastMessage(
      String summary,
      boolean urgent,
      long timeMillis,
      int count,
      @Nullable Extent extent,
      List<String> lost) {
    public LastMessage {
      lost = List.copyOf(lost);
    }

    public LastMessage(String summary, boolean urgent, long timeMillis, int count) {
      this(summary, urgent, timeMillis, count, null, List.of());
    }

    /** The same message with another extent. */
    public LastMessage with(Extent other) {
      return new LastMessage(summary, urgent, timeMillis, count, other, lost);
    }

    LastMessage lostFor(List<String> contacts) {
      List<String> all = Stream.concat(lost.stream(), contacts.stream()).distinct().toList();
      return new LastMessage(summary, urgent, timeMillis, count, extent, all);
    }
  }

  /**
   * How much of a failure the last message has reported.
   *
   * @param size number of failed instances or machines
   * @param unanswered the services for which nobody answered, and nobody has since
   * @param outdated whether further instances have failed since
   */
  public record Extent(int size, List<String> unanswered, boolean outdated) {
    public Extent {
      unanswered = List.copyOf(unanswered);
    }
  }

  /**
   * An operator's statement that the failure is known. The leader removes it when the failure
   * grows.
   *
   * @param untilMillis when it expires, ms since the epoch; 0: never
   */
  public record Acknowledgement(String author, String reason, long timeMillis, long untilMillis) {
    public Acknowledgement(String author, String reason, long timeMillis) {
      this(author, reason, timeMillis, 0);
    }
  }

  /** Whether it has an acknowledgement that has not expired. */
  public boolean isAcknowledged(long now) {
    return acknowledgement != null
        && (acknowledgement.untilMillis() == 0 || now < acknowledgement.untilMillis());
  }

  /** The extent of its last message; an estimate if none is stored. */
  public Extent reported() {
    Extent stored = last.extent();
    return stored != null
        ? stored
        : new Extent(members.size(), last.urgent() ? services : List.of(), false);
  }

  /** The id of its last message. */
  public String lastMessageId() {
    return last.count() == 1 ? id : id + "-" + last.count();
  }

  /** The names of the machines of its members; none for a risk. */
  public List<String> machines() {
    return kind == Kind.RISK
        ? List.of()
        : members.stream().map(each -> each.split("\t", 2)[0]).toList();
  }

  /** Whether it concerns the service or machine of this name, in any case. */
  public boolean concerns(String name) {
    return services.stream().anyMatch(name::equalsIgnoreCase)
        || (kind != Kind.SERVICE && members.stream().anyMatch(name::equalsIgnoreCase));
  }

  /** The same incident with other members. */
  public Incident withMembers(List<String> others) {
    return new Incident(id, kind, others, services, contacts, sinceMillis, last, acknowledgement);
  }

  /** The same incident with another last message. */
  public Incident withLast(LastMessage other) {
    return new Incident(id, kind, members, services, contacts, sinceMillis, other, acknowledgement);
  }

  /** The same incident with another acknowledgement, or none. */
  public Incident with(@Nullable Acknowledgement given) {
    return new Incident(id, kind, members, services, contacts, sinceMillis, last, given);
  }
}
