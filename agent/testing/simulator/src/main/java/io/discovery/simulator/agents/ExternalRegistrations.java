package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.world.Violation;
import java.util.HashSet;
import java.util.Set;

/**
 * The services that another tool has registered on nodes without an agent. Each must stay in the
 * catalog until the tool removes it or a restore replaces the state.
 */
final class ExternalRegistrations {
  /** A service on a node. */
  record Registration(String node, String service) {}

  private final Set<Registration> expected = new HashSet<>();
  private long restoredAt;

  /** The tool received the answer that the entry at this index registered the service. */
  void registered(Registration registration, long index) {
    if (index > restoredAt) {
      expected.add(registration);
    }
  }

  /** The tool is about to remove the service. */
  void removed(Registration registration) {
    expected.remove(registration);
  }

  /** A command was applied for the first time. */
  void applied(Command command, Snapshot after) {
    if (command instanceof Command.RestoreEnd) {
      restoredAt = after.index();
      expected.clear();
    }
    for (Registration each : expected) {
      boolean there =
          after
              .registry()
              .node(each.node())
              .filter(node -> node.services().containsKey(each.service()))
              .isPresent();
      Violation.unless(
          there,
          () ->
              "%s on %s, registered by another tool, is missing after %s"
                  .formatted(each.service(), each.node(), command));
    }
  }
}
