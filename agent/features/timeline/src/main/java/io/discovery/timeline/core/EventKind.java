package io.discovery.timeline.core;

import java.util.Locale;

/** What an {@link Event} reports. The order is stored: add constants at the end. */
public enum EventKind {
  /** It has entered DNS. */
  INSTANCE_ENTERED(Group.INSTANCE),
  /** It has left DNS. */
  INSTANCE_LEFT(Group.INSTANCE),
  /** It is new, and not in DNS. */
  INSTANCE_ADDED(Group.INSTANCE),
  /** It was not in DNS, and is no longer registered or expected. */
  INSTANCE_REMOVED(Group.INSTANCE),
  /** It has become unhealthy, but the protect threshold keeps it in DNS. */
  INSTANCE_FAILED(Group.INSTANCE),
  /** It was in DNS only by the protect threshold, and is healthy again. */
  INSTANCE_RECOVERED(Group.INSTANCE),
  CHECK_PASSING(Group.CHECK),
  CHECK_WARNING(Group.CHECK),
  CHECK_CRITICAL(Group.CHECK),
  MACHINE_JOINED(Group.MACHINE),
  MACHINE_FAILED(Group.MACHINE),
  MACHINE_RETURNED(Group.MACHINE),
  MACHINE_LEFT(Group.MACHINE),
  PUPPET_CHANGED(Group.PUPPET),
  PUPPET_FAILED(Group.PUPPET),
  /** The guard has held back changes of the run. */
  PUPPET_HELD(Group.PUPPET),
  /** A restart or a change is held back. */
  TURN_WAITING(Group.TURN),
  TURN_STARTED(Group.TURN),
  TURN_DONE(Group.TURN),
  TURN_FAILED(Group.TURN),
  /** It was released or withdrawn before it was done. */
  TURN_ENDED(Group.TURN),
  INCIDENT_OPENED(Group.INCIDENT),
  INCIDENT_CLOSED(Group.INCIDENT),
  OPERATOR_ACTION(Group.OPERATOR),
  LEADER_ELECTED(Group.LEADER),
  KEY_WRITTEN(Group.KEY),
  KEY_DELETED(Group.KEY),
  KEY_LOCKED(Group.KEY),
  KEY_UNLOCKED(Group.KEY),
  /** It has become a total outage. */
  INCIDENT_ESCALATED(Group.INCIDENT),
  /** Any other further message, or further machines; also a notice that opens no incident. */
  INCIDENT_UPDATED(Group.INCIDENT),
  /** A message has not reached a contact. */
  INCIDENT_UNDELIVERED(Group.INCIDENT),
  /** An instance has failed during a silence, whose author is the actor. */
  INCIDENT_SILENCED(Group.INCIDENT);

  /** Kinds with the same components and permissions. */
  public enum Group {
    /** Node, service, the instance's id as subject, cause and counts; perhaps check and text. */
    INSTANCE,
    /** A result that no event of an instance reports: node, check, text, perhaps an instance. */
    CHECK,
    /** Node and its services. */
    MACHINE,
    /** Node and its services, version, a summary as text, resources as details. */
    PUPPET,
    /** Node, services, actor, reason or problem as text, resources as details. */
    TURN,
    /**
     * Its id as subject, services, its message as text, machines as details, node if it has one.
     */
    INCIDENT,
    /** The action as subject, such as {@code rolling.pause}; actor, text, perhaps node, service. */
    OPERATOR,
    /** Node. */
    LEADER,
    /** The key as subject, actor; a commit as version. */
    KEY
  }

  private final Group group;
  private final String label;

  EventKind(Group group) {
    this.group = group;
    label = name().toLowerCase(Locale.ROOT).replace('_', '.');
  }

  public Group group() {
    return group;
  }

  /** Its name for users, such as {@code instance.left}. */
  public String label() {
    return label;
  }
}
