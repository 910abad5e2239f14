package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.Output;

/** Sees what passes between the core, the log and their threads. The simulator checks it. */
public interface ConsensusObserver {
  /** The observer of an agent. */
  ConsensusObserver NONE = new ConsensusObserver() {};

  /** An entry is about to be queued. */
  default void proposed(byte[] payload) {}

  /** The core is about to get an input, at this time of its clock. */
  default void stepping(long now, Input input) {}

  /** The core has made a step, whose output is carried out next. */
  default void stepped(Input input, Output output) {}

  /** The log has finished a job; nothing has been sent because of it yet. */
  default void logged(Input result) {}

  /** A thread has caught what stops the server. */
  default void failed(Throwable why) {}
}
