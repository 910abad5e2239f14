package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.localstate.CommandOutcome;
import io.discovery.localstate.Output;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The places at which a test can plant a bug into an agent, between the core of its local state and
 * its environment. Each default is the correct behaviour.
 */
public interface AgentBugSeams {
  /** Commands of the last process, without an answer, that a new process submits again. */
  default List<Command> repeatedAtStart(List<Command> unanswered) {
    return List.of();
  }

  /** The changes to registrations of the API that are written to disk. */
  default List<Output.Storing> stored(List<Output.Storing> changes) {
    return changes;
  }

  /** Whether an API call ends only when its change is on disk. */
  default boolean waitsForDisk() {
    return true;
  }

  /**
   * Whether the agent waits until definition files were read before it reports anything about them.
   */
  default boolean waitsForFiles() {
    return true;
  }

  /** Whether the agent watches the catalog again after a server was unreachable. */
  default boolean followsAgain() {
    return true;
  }

  /** Whether a command of the local state is submitted. */
  default boolean submits(Command command) {
    return true;
  }

  /**
   * The state that an agent assumes after a command instead of reading the catalog; null if it
   * reads the catalog.
   *
   * @param seen the state that it read last
   */
  default @Nullable Snapshot assumedCatalog(
      Snapshot seen, Command command, CommandOutcome outcome) {
    return null;
  }

  /**
   * Commands that an agent submits in addition to those of its local state.
   *
   * @param self the agent's node
   */
  default List<Command> extraCommands(Snapshot seen, String self) {
    return List.of();
  }
}
