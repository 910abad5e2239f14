package io.discovery.simulator.agents;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.localstate.CommandOutcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connection of an agent, or of another tool, to the servers. */
public interface ServerConnection {
  /** Submits a command. The callback gets the outcome later, once. */
  void submit(Command command, Consumer<CommandOutcome> callback);

  /** The state that a server publishes, which may be old; null if the server does not answer. */
  @Nullable Snapshot publishedState();

  /** Interrupts the connection for this time, ns. */
  void cut(long nanos);
}
