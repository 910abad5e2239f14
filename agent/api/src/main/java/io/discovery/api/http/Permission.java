package io.discovery.api.http;

import io.discovery.acl.Requirement;
import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import java.util.List;

/**
 * The permission that a caller needs for a route of {@link Routes}; it is checked before the route
 * runs. Where the request names the object, the caller needs it for at least one object here. The
 * handler then checks that object ({@link HttpExchange#require}, {@link HttpExchange#submit}) or
 * filters its answer.
 */
public enum Permission {
  NONE,
  /** To create the first token: the client must be one that may do everything without ACLs. */
  ACL_BOOTSTRAP,
  ACL_READ,
  ACL_WRITE,
  AGENT_READ,
  AGENT_WRITE,
  /** To write a node or a service. */
  CATALOG_WRITE,
  /** To read the agent's log and the problems of its files. */
  DIAGNOSTICS,
  EVENT_READ,
  EVENT_WRITE,
  KEY_READ,
  KEY_WRITE,
  KEYRING_READ,
  KEYRING_WRITE,
  /** A caller that can read or replace the whole state can do anything. */
  MANAGEMENT,
  NODE_READ,
  NODE_WRITE,
  OPERATOR_READ,
  OPERATOR_WRITE,
  QUERY_READ,
  /** To write a prepared query; one without a name needs the permission for its session. */
  QUERY_WRITE,
  SERVICE_READ,
  SERVICE_WRITE,
  SESSION_READ,
  SESSION_WRITE,
  /**
   * Each operation is checked. Even one that only reads is written to the log, so not every reader
   * may send it.
   */
  TRANSACTION;

  /**
   * What {@link #MANAGEMENT} requires. It also shows queries that only their secret id protects.
   */
  public static final Requirement TO_MANAGE = Requirement.write(Resource.ACL, "");

  /**
   * The requirements of which the caller must meet one; empty if there is none.
   *
   * @param node name of this agent's node
   * @param acls whether tokens decide. As in Consul, lists are then empty instead of refused
   */
  public List<Requirement> alternatives(String node, boolean acls) {
    return switch (this) {
      case NONE, ACL_BOOTSTRAP -> List.of();
      case ACL_READ -> List.of(Requirement.read(Resource.ACL, ""));
      case ACL_WRITE, MANAGEMENT -> List.of(TO_MANAGE);
      case AGENT_READ -> List.of(Requirement.read(Resource.AGENT, node));
      case AGENT_WRITE -> List.of(Requirement.write(Resource.AGENT, node));
      case DIAGNOSTICS -> List.of(new Requirement.Diagnostics(node));
      case KEYRING_READ -> List.of(Requirement.read(Resource.KEYRING, ""));
      case KEYRING_WRITE -> List.of(Requirement.write(Resource.KEYRING, ""));
      case OPERATOR_READ -> List.of(Requirement.read(Resource.OPERATOR, ""));
      case OPERATOR_WRITE -> List.of(Requirement.write(Resource.OPERATOR, ""));
      case CATALOG_WRITE -> List.of(writeAny(Resource.SERVICE), writeAny(Resource.NODE));
      case EVENT_WRITE -> List.of(writeAny(Resource.EVENT));
      case KEY_WRITE -> List.of(writeAny(Resource.KEY));
      case NODE_WRITE -> List.of(writeAny(Resource.NODE));
      case QUERY_WRITE -> List.of(writeAny(Resource.QUERY), writeAny(Resource.SESSION));
      case SERVICE_WRITE -> List.of(writeAny(Resource.SERVICE));
      case SESSION_WRITE -> List.of(writeAny(Resource.SESSION));
      case EVENT_READ -> acls ? List.of() : List.of(readAny(Resource.EVENT));
      case KEY_READ -> acls ? List.of() : List.of(readAny(Resource.KEY));
      case NODE_READ -> acls ? List.of() : List.of(readAny(Resource.NODE));
      case QUERY_READ -> acls ? List.of() : List.of(readAny(Resource.QUERY));
      case SERVICE_READ -> acls ? List.of() : List.of(readAny(Resource.SERVICE));
      case SESSION_READ -> acls ? List.of() : List.of(readAny(Resource.SESSION));
      case TRANSACTION ->
          List.of(readAny(Resource.KEY), writeAny(Resource.SERVICE), writeAny(Resource.NODE));
    };
  }

  private static Requirement readAny(Resource resource) {
    return new Requirement.Any(resource, Level.READ);
  }

  private static Requirement writeAny(Resource resource) {
    return new Requirement.Any(resource, Level.WRITE);
  }

  /** Whether even reading is reserved for privileged clients. */
  public boolean isConfidential() {
    return this == ACL_READ || this == ACL_WRITE || this == KEYRING_READ || this == MANAGEMENT;
  }
}
