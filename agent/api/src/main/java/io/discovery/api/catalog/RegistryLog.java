package io.discovery.api.catalog;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import io.discovery.document.LogText;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Logs what a command of a client has changed in the registry.
 *
 * @param ownNode name of this agent's node, whose changes its local state logs
 * @param index of the command
 */
record RegistryLog(String ownNode, Snapshot before, Snapshot after, long index) {
  static final System.Logger LOG = System.getLogger("io.discovery.http");

  void write(@Nullable Command command) {
    switch (command) {
      case Command.Register c -> entry(after, c.node().name()).ifPresent(now -> registered(c, now));
      case Command.DeregisterNode c ->
          entry(before, c.node()).ifPresent(_ -> line("node deregistered", c.node(), ""));
      case Command.DeregisterService c ->
          entry(before, c.node())
              .filter(was -> was.services().containsKey(c.serviceId()))
              .ifPresent(_ -> line("service deregistered", c.serviceId(), c.node()));
      case Command.DeregisterCheck c ->
          entry(before, c.node())
              .filter(was -> was.checks().containsKey(c.checkId()))
              .ifPresent(_ -> line("check deregistered", c.checkId(), c.node()));
      case Command.Transaction c -> c.operations().forEach(each -> write(each.change()));
      case null, default -> {} // other commands do not change the registry
    }
  }

  private Optional<NodeEntry> entry(Snapshot in, String name) {
    return name.equalsIgnoreCase(ownNode) ? Optional.empty() : in.registry().node(name);
  }

  private void registered(Command.Register command, NodeEntry now) {
    String node = command.node().name();
    written("node", node, now.node(), "");
    command
        .services()
        .forEach(it -> written("service", it.id(), now.services().get(it.id()), node));
    for (Check check : command.checks()) {
      Versioned<?> found = now.checks().get(check.id());
      if (found != null && found.createIndex() == index) {
        written("check", check.id(), found, node);
      }
    }
  }

  private void written(String what, String id, @Nullable Versioned<?> found, String node) {
    if (found != null && found.modifyIndex() == index) {
      line(what + (found.createIndex() == index ? " registered" : " changed"), id, node);
    }
  }

  /** The node is empty in a line about a node itself. */
  private static void line(String what, String id, String node) {
    String on = node.isEmpty() ? "" : " node=" + LogText.value(node);
    LOG.log(
        System.Logger.Level.INFO, what + " id=" + LogText.value(id) + on + " source=catalog_api");
  }
}
