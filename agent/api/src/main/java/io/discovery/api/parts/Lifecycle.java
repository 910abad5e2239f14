package io.discovery.api.parts;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Controls the process of this agent. Any thread; all methods return at once. */
public interface Lifecycle {
  /**
   * What is not in effect after a reload, one line for each problem.
   *
   * @param refused problems of files
   * @param pending valid changes that need a restart, and files that are still empty
   */
  record Reloaded(List<String> refused, List<String> pending) {
    public static Reloaded refusing(List<String> problems) {
      return new Reloaded(problems, List.of());
    }

    /** The lines of both. */
    public Reloaded and(Reloaded other) {
      return new Reloaded(
          Stream.concat(refused.stream(), other.refused.stream()).distinct().toList(),
          Stream.concat(pending.stream(), other.pending.stream()).toList());
    }

    public List<String> lines() {
      return Stream.concat(refused.stream(), pending.stream()).toList();
    }
  }

  /**
   * Applies the changes in configuration and definition files that need no restart.
   *
   * @param restarting whether a restart follows, to which the tokens are left
   */
  CompletionStage<Reloaded> reload(boolean restarting);

  /**
   * Counts the Puppet run in progress as over, because it has applied its whole catalog. Completes
   * when the definitions that it has left are in effect. Reads a small file.
   */
  CompletionStage<?> catalogApplied();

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
