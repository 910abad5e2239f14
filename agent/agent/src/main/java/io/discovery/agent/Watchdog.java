package io.discovery.agent;

import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Resets the service manager's watchdog as long as the loops of the agent run their tasks. It has
 * no deadline of its own, so a busy host has nearly the whole timeout.
 */
final class Watchdog implements Loop.Step {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** So many resets fit into the timeout that a late or lost one does no harm. */
  private static final int STEPS_PER_TIMEOUT = 6;

  /** Has a loop run a task. The stage completes, in any way, when it has. */
  interface Probe {
    CompletionStage<?> start();
  }

  private final Map<String, Probe> probes;
  private final Duration timeout;
  private final Runnable reset;
  private final Map<String, CompletableFuture<?>> pending = new TreeMap<>();

  /**
   * @param probes by the names of their loops
   */
  Watchdog(Map<String, Probe> probes, Duration timeout, Runnable reset) {
    this.probes = probes;
    this.timeout = timeout;
    this.reset = reset;
  }

  @Override
  public Duration run() {
    pending.values().removeIf(CompletableFuture::isDone);
    if (pending.isEmpty()) {
      reset.run();
      probes.forEach((name, probe) -> pending.put(name, probe.start().toCompletableFuture()));
    } else {
      LOG.log(
          System.Logger.Level.WARNING,
          "the agent makes no progress in some of its components (%s); the service manager restarts the agent if this lasts %d s"
              .formatted(String.join(",", pending.keySet()), timeout.toSeconds()));
    }
    return timeout.dividedBy(STEPS_PER_TIMEOUT);
  }
}
