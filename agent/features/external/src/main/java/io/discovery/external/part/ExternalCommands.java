package io.discovery.external.part;

import io.discovery.acl.AuditedChange;
import io.discovery.acl.CommandRequirements;
import io.discovery.acl.PartCommand;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import java.util.List;

/** A change of {@link ExternalState}. */
public sealed interface ExternalCommands extends PartCommand {
  /**
   * Changes what one server declares. A new or changed declaration takes effect at once, and
   * servers with older files do not undo it. A service goes when no server declares it.
   *
   * @param withdrawn keys
   */
  record Declare(String server, List<ExternalService> changed, List<String> withdrawn)
      implements ExternalCommands {
    public Declare {
      changed = List.copyOf(changed);
      withdrawn = List.copyOf(withdrawn);
    }

    public boolean isEmpty() {
      return changed.isEmpty() && withdrawn.isEmpty();
    }
  }

  /**
   * The machines of one service, by folded name.
   *
   * @param runner empty if no machine can run the checks; those that pass then warn
   * @param confirmer repeats a check while the runner finds it critical; may be empty
   */
  record Assignment(String key, String runner, String confirmer) {}

  /** Sets who runs the checks, and registers the services again if they are missing. */
  record Assign(List<Assignment> assignments) implements ExternalCommands {
    public Assign {
      assignments = List.copyOf(assignments);
    }
  }

  /** A result for a check of the service with that key. */
  record Finding(String key, String checkId, CheckStatus status, String output) {}

  /**
   * Stores results. It conflicts unless the runner still has that version, so no result counts that
   * was delayed, or that comes from a machine whose checks have moved.
   */
  record Report(String runner, long version, List<Finding> findings) implements ExternalCommands {
    public Report {
      findings = List.copyOf(findings);
    }
  }

  /**
   * Begins a maintenance or a drain.
   *
   * @param check represents it in the catalog
   * @param weight counts if the check has the type {@link Check#WEIGHT}
   * @param until ms since the epoch; {@link Long#MAX_VALUE} for no end
   */
  record Intervene(String node, Check check, int weight, long until) implements ExternalCommands {
    public String key() {
      return ExternalService.key(node, check.id());
    }
  }

  /**
   * Ends one, if it exists.
   *
   * @param until only one that ends at this time or earlier
   */
  record EndIntervention(String node, String checkId, long until) implements ExternalCommands {}

  @Override
  default void encode(Entry.Builder entry) {
    entry.setExternal(ExternalCodec.encode(this).toByteString());
  }

  @Override
  default int since() {
    return FeatureLevel.EXTERNAL;
  }

  @Override
  default void require(CommandRequirements required, Snapshot state) {
    switch (this) {
      case Declare _, Assign _ -> required.write(Resource.OPERATOR, "");
      // The results count only for the checks that are assigned to that node.
      case Report c -> required.write(Resource.NODE, c.runner());
      case Intervene c -> required.writeService(c.node(), c.check().serviceId(), false);
      case EndIntervention c -> required.writeCheck(c.node(), c.checkId(), false);
    }
  }

  @Override
  default boolean isReservedForServers() {
    return this instanceof Declare || this instanceof Assign;
  }

  @Override
  default List<AuditedChange> audit(Snapshot before) {
    return switch (this) {
      case Declare c -> AuditedChange.one("external.declare", c.server());
      case Intervene c -> AuditedChange.one("check.write", c.node() + "/" + c.check().id());
      case EndIntervention c -> AuditedChange.one("check.delete", c.node() + "/" + c.checkId());
      case Assign _, Report _ -> List.of();
    };
  }
}
