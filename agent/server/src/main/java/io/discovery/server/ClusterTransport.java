package io.discovery.server;

import io.discovery.raft.Message;
import io.discovery.raft.Status;
import io.discovery.rpc.PeerConnections;
import io.discovery.runtime.ExecutorLoop;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Transport;
import java.util.List;
import java.util.function.Consumer;

/** Runs the consensus on the event loop of the connections between the servers. */
record ClusterTransport(PeerConnections connections, Consumer<Status> listener)
    implements Transport {
  @Override
  public void send(List<Message> messages) {
    connections.send(messages);
  }

  @Override
  public void statusChanged(Status status) {
    listener.accept(status);
  }

  @Override
  public Loop loop(Scheduler scheduler, Loop.Step step) {
    return new ExecutorLoop("raft", step, connections.eventLoop());
  }
}
