package io.discovery.acl;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import java.util.List;

/** A command of a feature, with who may submit it. Every command of a part is one. */
public interface PartCommand extends Command.OfPart {
  /** Adds the permissions that it requires in that state. */
  void require(CommandRequirements required, Snapshot state);

  /** See {@link CommandRequirements#isReservedForServers}. */
  default boolean isReservedForServers() {
    return false;
  }

  /** See {@link AuditedChange#of}. */
  default List<AuditedChange> audit(Snapshot before) {
    return List.of();
  }
}
