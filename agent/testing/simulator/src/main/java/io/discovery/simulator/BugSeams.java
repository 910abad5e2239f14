package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.leader.SessionTimers;
import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import io.discovery.raft.RestoredState;
import io.discovery.raft.SafetyRules;
import io.discovery.raft.log.Disk;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import io.discovery.raft.retry.AttemptResult;
import io.discovery.simulator.agents.AgentBugSeams;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  /** An answer that the core gets before a request is carried out. */
  default @Nullable Input beforePersisting(Persist asked) {
    return null;
  }

  /**
   * The answer that the core gets after a request was carried out.
   *
   * @param newest the last request, carried out or not
   */
  default @Nullable Input afterPersisting(Input answer, Persist newest) {
    return answer;
  }

  /**
   * The time stamp of a command, ms.
   *
   * @param cluster the cluster's time
   * @param wall the machine's wall clock
   */
  default long stamp(long cluster, long wall) {
    return cluster;
  }

  /** Whether a server that does not lead follows the leader's time stamps. */
  default boolean followsTime() {
    return true;
  }

  /** Whether a new leader applies the stamps of its predecessors before it assigns one. */
  default boolean awaitsEarlierStamps() {
    return true;
  }

  /**
   * Until when a read may use the published state while the messages of a step are being sent.
   *
   * @param applies whether the step has entries to apply afterwards, which other servers may learn
   *     about in the meantime
   */
  default long leaseWhileSending(boolean applies, long leaseUntil) {
    return applies ? Output.NO_LEASE : leaseUntil;
  }

  /** Whether a machine that lost its data returns with a new server id. */
  default boolean getsNewIdAfterWipe() {
    return true;
  }

  /** Whether messages wait until the state that they depend on is durable. */
  default boolean waits() {
    return true;
  }

  /** The result of applying a command. */
  default ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
    return applied;
  }

  /** The state that is stored in a snapshot of the last entry. */
  default Snapshot captured(Snapshot beforeLastEntry, Snapshot now) {
    return now;
  }

  /** The part of a leader's snapshot that is stored. */
  default Output.ChunkToStore stored(Output.ChunkToStore chunk) {
    return chunk;
  }

  /** Whether a leader's snapshot replaces the state. */
  default boolean putsInPlace() {
    return true;
  }

  /** The state that readers get. */
  default Snapshot published(Snapshot beforeLastBatch, Snapshot now) {
    return now;
  }

  /** The outcome that is reported to a client. */
  default Outcome reported(Outcome outcome) {
    return outcome;
  }

  /** How a server interprets the result of an attempt to reach the leader. */
  default AttemptResult ended(AttemptResult ending) {
    return ending;
  }

  /** Whether a leader confirms that it still leads before it renews a session. */
  default boolean confirmsRenewals() {
    return true;
  }

  /** The state that the session timers get. */
  default SessionTimers.Input.Seen seen(SessionTimers.Input.Seen seen) {
    return seen;
  }

  /**
   * The command that is proposed when a session was not renewed in time.
   *
   * @param seen the true state, even if the timers got another one
   */
  default Command expires(Command.SessionExpire command, SessionTimers.Input.Seen seen) {
    return command;
  }

  /** How a cluster is recovered from the surviving servers. */
  default ClusterRecovery recovery(List<SurvivingServer> found) {
    return ClusterRecovery.of(found);
  }

  /** Whether the log checks for free space when the core requests it. */
  default boolean probesStorage() {
    return true;
  }
}
