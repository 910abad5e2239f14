package io.discovery.api.parts;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Controls the process of this agent. Any thread; all methods return at once. */
public interface Lifecycle {
  /**
   * Applies the changes in configuration and definition files that need no restart; completes with
   * one line for each problem or setting that is not in effect.
   */
  CompletionStage<List<String>> reload();

  /**
   * Leaves the cluster and stops the agent; completes before the agent stops. Fails with {@link
   * io.discovery.backend.CommandFailure} if the remaining servers would have no majority.
   *
   * @param force leaves even then
   */
  CompletionStage<@Nullable Void> leave(boolean force);

  /**
   * Checks the current configuration files, and changes nothing. Fails with {@link
   * io.discovery.backend.CommandFailure} if an agent could not start with them.
   */
  CompletionStage<@Nullable Void> canRestart();

  /**
   * Stops the agent and starts it again in the same process; completes before that. Fails with
   * {@link io.discovery.backend.CommandFailure} if a service manager runs the agent.
   */
  CompletionStage<@Nullable Void> restart();
}
