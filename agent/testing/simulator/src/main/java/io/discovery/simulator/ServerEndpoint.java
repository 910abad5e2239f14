package io.discovery.simulator;

import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Message;
import io.discovery.rpc.Reply;
import io.discovery.server.SessionRenewals;
import io.discovery.world.Violation;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Receives the messages of other servers, clients and the operator for one server. */
final class ServerEndpoint {
  private final Server server;
  private final Cluster cluster;

  /** Connects the server to the networks. */
  ServerEndpoint(Server server) {
    this.server = server;
    cluster = server.cluster;
    cluster.network.join(server.slot, (_, message) -> receive(message));
    cluster.clientNetwork.join(server.slot, this::called);
  }

  private void receive(Message message) {
    ServerProcess process = server.running();
    if (process != null) {
      Message delivered = server.seams().received(message, process.status().term());
      server.act(process, () -> process.log().received(delivered));
    }
  }

  private void called(int from, Call call) {
    ServerProcess process = server.running();
    if (process == null) {
      refuse(from, call);
      return;
    }
    ClientRequests requests = new ClientRequests(server, process, from);
    if (call instanceof Call.Read read && requests.readAtOnce(read)) {
      return;
    }
    server.act(
        process,
        () -> {
          switch (call) {
            case Call.Read read -> requests.read(read);
            case Call.Write write -> requests.write(write);
            case Call.Renew renew -> requests.renew(renew);
            case Call.Forwarded forwarded -> forwarded(process, from, forwarded);
            case Call.Replied replied -> process.calls.replied(replied.number(), replied.reply());
            default -> throw new Violation("a server gets the answer " + call);
          }
        });
  }

  private void refuse(int from, Call call) {
    String why = "connection refused";
    if (call instanceof Call.Forwarded) {
      cluster.call(
          server.slot,
          from,
          new Call.Replied(call.number(), Reply.of(Reply.Status.NOT_LEADER, why)));
    } else if (!(call instanceof Call.Replied)) {
      cluster.call(server.slot, from, new Call.Refused(call.number(), why, null));
    }
  }

  private void forwarded(ServerProcess process, int from, Call.Forwarded forwarded) {
    byte[] body = forwarded.call().body();
    CompletionStage<Reply> reply =
        switch (forwarded.call().method()) {
          case SUBMIT -> process.catalog.proposeFor(body).handle(LeaderCalls::reply);
          case RENEW -> SessionRenewals.renewed(process.sessions, body);
          default -> throw new Violation("an unexpected " + forwarded.call());
        };
    process.when(
        reply,
        (done, _) ->
            cluster.call(
                server.slot,
                from,
                new Call.Replied(forwarded.number(), Objects.requireNonNull(done))));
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
              process.when(
                  process.log().change(change),
                  (result, _) -> server.log(() -> change + " ended with " + result));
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
      server.act(process, () -> process.log().transfer(to));
    }
  }
}
