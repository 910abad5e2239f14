package io.discovery.simulator.answers;

import java.time.Duration;

/** A running agent, wired as its backend in the module {@code agent} is. */
sealed interface AgentProcess permits ClientAgent, ServerAgent {
  Duration MAX_STALE = Duration.ofDays(1);

  HostProcess process();
}
