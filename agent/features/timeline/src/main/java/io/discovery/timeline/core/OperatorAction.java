package io.discovery.timeline.core;

import io.discovery.catalog.Command;
import org.jspecify.annotations.Nullable;

/** The actions of operators that become events. Those of the audit log have its names. */
public enum OperatorAction {
  MAINTENANCE_BEGIN("maintenance.begin", Scope.INSTANCE, "maintenance begun"),
  MAINTENANCE_END("maintenance.end", Scope.INSTANCE, "maintenance ended"),
  WEIGHT_BEGIN("weight.begin", Scope.INSTANCE, "drain or weight set"),
  WEIGHT_END("weight.end", Scope.INSTANCE, "drain or weight ended"),
  ROLLING_PAUSE("rolling.pause", Scope.REGISTRY, "turns paused"),
  ROLLING_RESUME("rolling.resume", Scope.REGISTRY, "turns resumed"),
  ROLLING_ALLOW("rolling.allow", Scope.REGISTRY, "outage allowed"),
  ROLLING_ACCEPT("rolling.accept", Scope.REGISTRY, "change accepted"),
  ROLLING_RELEASE("rolling.release", Scope.REGISTRY, "turns released"),
  ACKNOWLEDGE("incident.acknowledge", Scope.REGISTRY, "incident acknowledged"),
  WITHDRAW("incident.withdraw", Scope.REGISTRY, "acknowledgement withdrawn"),
  SILENCE_WRITE("silence.write", Scope.REGISTRY, "silence set"),
  SILENCE_BEGIN("silence.begin", Scope.REGISTRY, "planned silence begun"),
  SILENCE_EXPIRE("silence.expire", Scope.REGISTRY, "silence expired"),
  SILENCE_DELETE("silence.delete", Scope.REGISTRY, "silence ended"),
  RETIRE("node.retire", Scope.REGISTRY, "machine retired"),
  FORCE_LEAVE(Command.Note.FORCE_LEAVE, Scope.REGISTRY, "machine forced to leave"),
  PUPPET_DISABLE("puppet.disable", Scope.DIAGNOSTICS, "Puppet disabled"),
  PUPPET_ENABLE("puppet.enable", Scope.DIAGNOSTICS, "Puppet enabled"),
  REMOVE_PEER(Command.Note.REMOVE_PEER, Scope.SERVERS, "server removed"),
  TRANSFER(Command.Note.TRANSFER, Scope.SERVERS, "leadership transferred"),
  AUTOPILOT("autopilot.write", Scope.SERVERS, "autopilot configured"),
  RESTORE("snapshot.restore", Scope.SERVERS, "snapshot restored"),
  ROTATE("keyring.rotate", Scope.SERVERS, "gossip key rotated"),
  ACL("acl.write", Scope.ACLS, "ACLs changed"),
  QUERY_WRITE("query.write", Scope.QUERIES, "prepared query written"),
  QUERY_DELETE("query.delete", Scope.QUERIES, "prepared query deleted"),
  GIT_FORGET("git.forget", Scope.KEYS, "Git source removed");

  /** What a reader of the event must be allowed to read. */
  enum Scope {
    INSTANCE,
    REGISTRY,
    DIAGNOSTICS,
    SERVERS,
    ACLS,
    QUERIES,
    KEYS
  }

  private final String label;
  private final Scope scope;
  private final String phrase;

  OperatorAction(String label, Scope scope, String phrase) {
    this.label = label;
    this.scope = scope;
    this.phrase = phrase;
  }

  /** The action with this label; null if this version has none. */
  public static @Nullable OperatorAction of(String label) {
    for (OperatorAction each : values()) {
      if (each.label.equals(label)) {
        return each;
      }
    }
    return null;
  }

  /** The subject of its events. */
  public String label() {
    return label;
  }

  /** What has happened, for people. */
  public String phrase() {
    return phrase;
  }

  Scope scope() {
    return scope;
  }
}
