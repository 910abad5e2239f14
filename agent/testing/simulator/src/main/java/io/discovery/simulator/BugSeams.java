package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Message;
import io.discovery.raft.SafetyRules;
import io.discovery.raft.log.Disk;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import io.discovery.simulator.agents.AgentBugSeams;
import java.util.List;

/**
 * The places at which a test can plant a bug into a server or an agent. The product does not
 * contain them. Each default is the correct behaviour.
 */
public interface BugSeams extends AgentBugSeams {
  /** No bug. */
  BugSeams SOUND = new BugSeams() {};

  /** The safety rules of the core. */
  default SafetyRules rules() {
    return SafetyRules.OF_RAFT;
  }

  /** The disk that the log uses. */
  default Disk disk(Disk disk) {
    return disk;
  }

  /** The state that the core gets at its start. */
  default RestoredState restored(RestoredState found, boolean tornTail) {
    return found;
  }

  /** Payloads that a process proposes on its own when it becomes leader for the first time. */
  default List<byte[]> proposedAtStart(RestoredState found) {
    return List.of();
  }

  /**
   * The message that the core gets when another server has sent this one.
   *
   * @param term the receiver's term
   */
  default Message received(Message message, long term) {
    return message;
  }

  /** Whether a machine that lost its data returns with a new server id. */
  default boolean getsNewIdAfterWipe() {
    return true;
  }

  /** The result of applying a command. */
  default ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
    return applied;
  }

  /** How a cluster is recovered from the surviving servers. */
  default ClusterRecovery recovery(List<SurvivingServer> found) {
    return ClusterRecovery.of(found);
  }
}
