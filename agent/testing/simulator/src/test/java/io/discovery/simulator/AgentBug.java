package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.Output;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bugs in how an agent registers the services of its machine. Runs of {@link Kind#AGENTS} must
 * detect them.
 */
enum AgentBug implements BugSeams {
  /**
   * A new process repeats the commands that the last one had submitted, whatever was removed since.
   */
  REPEATS_COMMANDS_OF_THE_LAST_PROCESS {
    @Override
    public List<Command> repeatedAtStart(List<Command> unanswered) {
      return unanswered;
    }
  },
  /** A service that was deregistered through the API stays on disk. */
  DEREGISTRATION_NOT_STORED {
    @Override
    public List<Output.Storing> stored(List<Output.Storing> changes) {
      return changes.stream()
          .filter(each -> !(each instanceof Output.Storing.DropService))
          .toList();
    }
  },
  /** A registration through the API succeeds before it is on disk. */
  REGISTRATION_CONFIRMED_BEFORE_IT_IS_STORED {
    @Override
    public boolean waitsForDisk() {
      return false;
    }
  },
  /** Definition files that were not read yet count as missing. */
  UNREAD_FILES_COUNT_AS_MISSING {
    @Override
    public boolean waitsForFiles() {
      return false;
    }
  },
  /** The agent stops watching its node in the catalog after its server was unreachable. */
  CATALOG_NOT_WATCHED_AFTER_A_PARTITION {
    @Override
    public boolean followsAgain() {
      return false;
    }
  },
  /** A command without an answer counts as applied, at a future index. */
  UNKNOWN_OUTCOME_COUNTS_AS_APPLIED {
    @Override
    public @Nullable Snapshot assumedCatalog(
        Snapshot seen, Command command, CommandOutcome outcome) {
      if (!(outcome instanceof CommandOutcome.Failed)) {
        return null;
      }
      ApplyResult applied = Apply.apply(seen, seen.index() + 1_000, seen.clusterTime(), command);
      return applied.next();
    }
  },
  /** Services of other tools on the agent's node are removed as soon as the agent sees them. */
  FOREIGN_SERVICES_REMOVED_AT_ONCE {
    @Override
    public List<Command> extraCommands(Snapshot seen, String self) {
      List<Command> all = new ArrayList<>();
      seen.registry()
          .node(self)
          .ifPresent(entry ->
              entry.services().keySet().stream()
                  .filter(id -> id.startsWith(STRAY))
                  .forEach(id -> all.add(new Command.DeregisterService(self, id))));
      return all;
    }
  },
  /** Services of other tools on the agent's node are never removed. */
  FOREIGN_SERVICES_NEVER_REMOVED {
    @Override
    public boolean submits(Command command) {
      return !(command instanceof Command.DeregisterService c && c.serviceId().startsWith(STRAY));
    }
  },
  /** Nodes without an agent count as machines that are gone. */
  SERVICES_OF_OTHER_NODES_REMOVED {
    @Override
    public List<Command> extraCommands(Snapshot seen, String self) {
      List<Command> all = new ArrayList<>();
      for (NodeEntry each : seen.registry().nodes().values()) {
        String node = each.node().value().name();
        if (each.node().value().id().isEmpty() && !node.equals(self)) {
          each.services().keySet().forEach(id -> all.add(new Command.DeregisterService(node, id)));
        }
      }
      return all;
    }
  };

  /** The prefix of the service ids that another tool registers on the agents' nodes. */
  private static final String STRAY = "stray-";
}
