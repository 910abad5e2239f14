package io.discovery.agent;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Ends the process: the first call of any method but {@link #await} counts. Any thread. */
final class ProcessExit {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** Exit status when the agent could not start, or had to stop by itself. */
  static final int FAILED = 1;

  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private final Consumer<String> onFailure;
  private volatile boolean restart;
  private volatile String failure = "";

  /**
   * @param onFailure gets the reason if the agent cannot continue, on the thread of {@link #await}
   */
  ProcessExit(Consumer<String> onFailure) {
    this.onFailure = onFailure;
  }

  /** The agent has left its cluster. */
  void left() {
    end(0, "left the cluster");
  }

  /** The agent stops, and the service manager starts it again. */
  void stoppedForRestart() {
    end(0, "agent stops; the service manager starts it again");
  }

  /** The agent stops without leaving, because the removal of its node would free its slots. */
  void stoppedInTurn() {
    end(0, "agent stops; its node stays in the cluster, so that it keeps its turn in a rollout");
  }

  /** The agent stops with the status after which the service manager starts it again. */
  void failForRestart() {
    end(FAILED, "agent stops, so that the service manager starts it again");
  }

  /** The process restarts itself. */
  void restart() {
    restart = true;
    end(FAILED, "agent restarts");
  }

  /**
   * The agent cannot continue.
   *
   * @param why what happened and what to do
   */
  void failed(String why) {
    LOG.log(System.Logger.Level.ERROR, "agent stops: " + why);
    failure = why;
    status.complete(FAILED);
  }

  private void end(int result, String line) {
    LOG.log(System.Logger.Level.INFO, line);
    status.complete(result);
  }

  /** Returns whether no end is decided, so that only a signal can end the process. */
  boolean isUndecided() {
    return !status.isDone();
  }

  /** Returns whether the process restarts itself. */
  boolean isRestart() {
    return restart;
  }

  /** Blocks until the process has to end; returns the exit status. */
  int await() {
    int result = status.join();
    if (!failure.isEmpty()) {
      onFailure.accept(failure);
    }
    return result;
  }
}
