package io.discovery.acl;

import io.discovery.catalog.acl.AclRule.Level;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.FoldedNames;
import java.util.List;

/** What a client may do. Immutable; clients with equal permissions share encoded answers. */
public sealed interface Permissions
    permits Permissions.BuiltIn,
        Permissions.OwnNode,
        Permissions.Union,
        Permissions.Intersection,
        RuleSet {
  /** Whether the operation is allowed. */
  boolean allows(Requirement requirement);

  /** Whether all these operations are allowed. */
  default boolean allowsAll(List<Requirement> requirements) {
    for (Requirement each : requirements) {
      if (!allows(each)) {
        return false;
      }
    }
    return true;
  }

  /** Allows what either of the two allows. */
  default Permissions or(Permissions other) {
    if (this == BuiltIn.ALL || other == BuiltIn.NONE) {
      return this;
    }
    return other == BuiltIn.ALL || this == BuiltIn.NONE ? other : new Union(this, other);
  }

  /** Allows what both allow. */
  default Permissions and(Permissions other) {
    if (this == BuiltIn.NONE || other == BuiltIn.ALL) {
      return this;
    }
    return other == BuiltIn.NONE || this == BuiltIn.ALL ? other : new Intersection(this, other);
  }

  /** Whether no node, service or check is hidden. */
  default boolean readsRegistry() {
    return allows(Requirement.readAll(Resource.NODE))
        && allows(Requirement.readAll(Resource.SERVICE));
  }

  /**
   * Permissions that need no policy. Each includes those before it; the names are sent to client
   * agents.
   */
  enum BuiltIn implements Permissions {
    NONE,
    /**
     * Reads what DNS and monitoring show: nodes, services, checks, metrics, the state of the
     * servers.
     */
    PUBLIC,
    /** Also reads events, which gossip delivers to every member. */
    MEMBER,
    /** Reads everything except ACLs, snapshots and the keys of gossip. */
    READ_ONLY,
    ALL;

    @Override
    public boolean allows(Requirement requirement) {
      return compareTo(leastFor(requirement)) >= 0;
    }

    private static BuiltIn leastFor(Requirement requirement) {
      if (requirement.level() == Level.WRITE) {
        return ALL;
      }
      return switch (requirement.resource()) {
        case NODE, SERVICE, OPERATOR -> PUBLIC;
        case AGENT -> requirement instanceof Requirement.Diagnostics ? READ_ONLY : PUBLIC;
        case EVENT -> MEMBER;
        case KEY, SESSION, QUERY -> READ_ONLY;
        case ACL, KEYRING -> ALL;
      };
    }
  }

  /** Writes one node, its agent, and all services and checks on it. */
  record OwnNode(String node) implements Permissions {
    public OwnNode {
      node = FoldedNames.fold(node);
    }

    @Override
    public boolean allows(Requirement requirement) {
      boolean ofNode =
          requirement.resource() == Resource.NODE || requirement.resource() == Resource.AGENT;
      return switch (requirement) {
        case Requirement.Named named -> ofNode && is(named.name());
        case Requirement.Instance instance -> is(instance.node());
        case Requirement.Diagnostics diagnostics -> is(diagnostics.node());
        case Requirement.Any any -> ofNode || any.resource() == Resource.SERVICE;
        case Requirement.Prefix _ -> false;
      };
    }

    private boolean is(String name) {
      return node.equals(FoldedNames.fold(name));
    }
  }

  /** See {@link #or}. */
  record Union(Permissions first, Permissions second) implements Permissions {
    @Override
    public boolean allows(Requirement requirement) {
      return first.allows(requirement) || second.allows(requirement);
    }
  }

  /** See {@link #and}. */
  record Intersection(Permissions first, Permissions second) implements Permissions {
    @Override
    public boolean allows(Requirement requirement) {
      return first.allows(requirement) && second.allows(requirement);
    }
  }
}
