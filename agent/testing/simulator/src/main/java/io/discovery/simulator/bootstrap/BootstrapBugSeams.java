package io.discovery.simulator.bootstrap;

import io.discovery.raft.bootstrap.BootstrapRules;
import io.discovery.raft.bootstrap.BootstrapState;

/**
 * The places at which a test can plant a bug into a server that forms a cluster. The product does
 * not contain them. Each default is the correct behaviour.
 */
public interface BootstrapBugSeams {
  /** No bug. */
  BootstrapBugSeams SOUND = new BootstrapBugSeams() {};

  /** The rules of the core. */
  default BootstrapRules rules() {
    return BootstrapRules.SOUND;
  }

  /** The state that the core gets at its start. */
  default BootstrapState found(BootstrapState found) {
    return found;
  }

  /** Whether the core is informed that a state is durable only after it is. */
  default boolean waits() {
    return true;
  }
}
