package io.discovery.catalog.apply;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.NodeOwners;
import java.util.Objects;

/** Changes {@link NodeOwners}. Below their feature level there are none, so nothing changes. */
final class OwnerChange {
  private OwnerChange() {}

  static ApplyResult set(Snapshot at, Command.OwnerSet c) {
    NodeOwners owners = at.owners();
    return Objects.requireNonNullElse(owners.certnameOf(c.node()), "").equals(c.expected())
        ? ApplyResult.done(at.with(owners.with(c.node(), c.certname(), c.server())))
        : ApplyResult.conflict(at);
  }

  /** Frees the name of a machine that a command has retired. */
  static ApplyResult follow(Snapshot before, Command command, ApplyResult applied) {
    String node =
        switch (command) {
          case ExpectedCommands.Retire c -> c.node();
          // A server that has left may return.
          case ExpectedCommands.Leave c when !isServer(before.owners(), c.node()) -> c.node();
          case Command.DeregisterNode c when before.expected().plan(c.node()).autoscaled() ->
              c.node();
          default -> null;
        };
    if (node == null
        || before.owners().certnameOf(node) == null
        || applied.result() instanceof Command.Result.Refused) {
      return applied;
    }
    // The owner makes a machine known that has neither a node nor an absent instance.
    Snapshot next = applied.next();
    return new ApplyResult(
        next.with(next.owners().without(node)), Command.Result.DONE, applied.changed());
  }

  private static boolean isServer(NodeOwners owners, String node) {
    String certname = owners.certnameOf(node);
    return certname != null && owners.isServer(certname);
  }
}
