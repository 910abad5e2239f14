package io.discovery.server.consensus;

import io.discovery.raft.Message;
import io.discovery.raft.Status;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.util.List;

/**
 * Sends messages to the other servers. Called on the threads {@code raft} and {@code raft-log};
 * must not block.
 */
public interface Transport {
  /** Sends messages, in this order for each receiver. Any message may be lost. */
  void send(List<Message> messages);

  /** Called when the status of this server or the members of the cluster have changed. */
  void statusChanged(Status status);

  /**
   * Creates the thread {@code raft}. A transport with a thread of its own uses that one, because
   * passing a message to another thread costs more than handling it.
   */
  default Loop loop(Scheduler scheduler, Loop.Step step) {
    return scheduler.loop("raft", step);
  }
}
