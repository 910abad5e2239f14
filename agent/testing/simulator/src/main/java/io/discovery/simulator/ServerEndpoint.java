package io.discovery.simulator;

import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import java.util.UUID;

/** Receives the messages of other servers, clients and the operator for one server. */
final class ServerEndpoint {
  private final Server server;
  private final Cluster cluster;

  /** Connects the server to the networks. */
  ServerEndpoint(Server server) {
    this.server = server;
    cluster = server.cluster();
    cluster.network().join(server.slot(), (_, message) -> receive(message));
    cluster.clientNetwork().join(server.slot(), this::called);
  }

  private void receive(Message message) {
    ServerProcess process = server.running();
    if (process != null) {
      Message delivered = server.seams().received(message, process.status().term());
      server.act(process, () -> process.receive(delivered));
    }
  }

  private void called(int from, Call call) {
    ServerProcess process = server.running();
    if (process != null && call instanceof Call.Read read && process.readAtOnce(from, read)) {
      return;
    }
    boolean request =
        call instanceof Call.Read || call instanceof Call.Write || call instanceof Call.Renew;
    if (process == null) {
      if (request) {
        answer(from, new Call.Refused(call.number(), "connection refused", null));
      }
    } else if (request
        && !(call instanceof Call.Read)
        && cluster.kind().forwards()
        && !cluster.isServer(from)) {
      server.act(process, () -> process.clientRequest(from, call));
    } else {
      server.act(process, () -> process.called(from, call));
    }
  }

  /** Sends an answer to a client or server, which may be this server itself. */
  void answer(int receiver, Call call) {
    ServerProcess process = server.running();
    if (receiver != server.slot()) {
      cluster.call(server.slot(), receiver, call);
    } else if (process != null) {
      process.called(receiver, call);
    }
  }

  /** The operator requests a membership change; the request is lost if the server is down. */
  void change(MemberChange change) {
    ServerProcess process = server.running();
    if (process != null) {
      server.log(() -> "membership change requested: " + change);
      server.act(
          process,
          () -> {
            if (cluster.mayChange(change)) {
              process.change(change);
            }
          });
    }
  }

  /** The operator requests a transfer of leadership. */
  void transfer(UUID to) {
    ServerProcess process = server.running();
    if (process != null) {
      server.log(() -> "transfer requested to " + Trace.of(to));
      server.coverage().add(Coverage.Counter.TRANSFERS);
      server.checks().terms().transferRequested(process.status().term(), to);
      server.act(process, () -> process.transfer(to));
    }
  }
}
