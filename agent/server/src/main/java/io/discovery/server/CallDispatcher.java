package io.discovery.server;

import io.discovery.acl.Caller;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.catalog.Command;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.server.replica.ReplicatedCatalog;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Passes each call of another agent to the part that answers it, if that agent may make the call.
 * It uses no socket. Any thread; returns at once.
 */
public final class CallDispatcher {
  private static final Set<Call.Method> FOR_CLIENTS =
      EnumSet.of(
          Call.Method.SUBMIT,
          Call.Method.FORWARD_HTTP,
          Call.Method.NEXT_PART,
          Call.Method.POLL,
          Call.Method.POLL_LOCAL,
          Call.Method.SERVER_STATE,
          Call.Method.AUTHORIZE,
          Call.Method.INTRODUCE,
          Call.Method.GOSSIP_KEYS);

  private final LocalServer local;
  private final ReplicatedCatalog catalog;
  private final LeaderProxy leader;
  private final ContactExchange contacts;
  private final NodeNames names;
  private final OldAgents oldAgents;
  private final Function<byte[], CompletionStage<Reply>> bootstrap;
  private final RpcServices services;
  private final ClientAuthorization authorization;

  /**
   * @param bootstrap answers the bootstrap query of another server
   */
  public CallDispatcher(
      LocalServer local,
      ReplicatedCatalog catalog,
      LeaderProxy leader,
      ContactExchange contacts,
      NodeNames names,
      OldAgents oldAgents,
      Function<byte[], CompletionStage<Reply>> bootstrap,
      RpcServices services) {
    this.local = local;
    this.catalog = catalog;
    this.leader = leader;
    this.contacts = contacts;
    this.names = names;
    this.oldAgents = oldAgents;
    this.bootstrap = bootstrap;
    this.services = services;
    authorization = services.clients().authorization();
  }

  /** Called when the connection of an agent broke. */
  public void disconnected(PeerIdentity other) {
    contacts.disconnected(other);
    services.clients().disconnected(other);
  }

  /** Called when the agent at an address is not accepted. */
  void refused(String address, String why) {
    contacts.refusedAt(address, why);
  }

  /** Answers a call. The caller cancels the result if it no longer waits for it. */
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    String denial = from.client() ? authorization.denial(from, call.token()) : null;
    if (denial != null) {
      // Without a token, the denial is a consequence of the failure of gossip.
      if (!call.token().isEmpty() && from.caller() instanceof Caller.Host host) {
        refused(host.address(), denial);
      }
      return Reply.refused(RefusalCode.PERMISSION_DENIED, denial).now();
    }
    String rejectionReason = local.identity().clusterRejectionReason(from);
    if (rejectionReason != null && call.method() != Call.Method.BOOTSTRAP_STATUS) {
      return Reply.refused(rejectionReason).now();
    }
    if (from.client() && !FOR_CLIENTS.contains(call.method())) {
      return Reply.refused("only servers may send this kind of request").now();
    }
    if (call.method() == Call.Method.SERVER_STATE && from.client()) {
      contacts.called(from, call.body());
      authorization.called(from);
    }
    return switch (call.method()) {
      case BOOTSTRAP_STATUS -> bootstrap.apply(call.body());
      case SUBMIT -> from.client() ? forClient(from, call) : submitted(from, call);
      case RELAY -> submitted(from, call);
      case FORWARD_HTTP, NEXT_PART, POLL_LOCAL, SERVER_STATE, AUTHORIZE ->
          services.clients().called(from, call);
      case INTRODUCE, GOSSIP_KEYS -> gossipKeys(from, call);
      case POLL, ANNOUNCE, CHANGE_DATACENTERS -> services.datacenters().called(from, call);
      case HEARD_AGENTS -> Reply.done(ContactExchange.encode(contacts.here())).now();
      case JOIN -> join(from, call);
      case RENEW -> SessionRenewals.renewed(services.renewals(), call.body());
      case OPERATE ->
          from.cluster() == null
              ? Reply.refused(
                      "the operation was refused, because the requesting server has not joined the"
                          + " cluster yet")
                  .now()
              : leader.call(call);
    };
  }

  /** The operator may have named the new server only here, so the others learn it from the log. */
  private CompletionStage<Reply> join(PeerIdentity from, Call call) {
    if (from.caller() instanceof Caller.Certificate holder
        && authorization.access().settings().certnames()) {
      authorization.identities().owners().server(from.node(), holder.certname());
    }
    return leader.call(call);
  }

  private CompletionStage<Reply> submitted(PeerIdentity from, Call call) {
    if (from.cluster() == null) {
      return Reply.refused(
              "the write was refused: it was forwarded between two servers, and one of them has not"
                  + " joined the cluster yet")
          .now();
    }
    try {
      return (call.method() == Call.Method.RELAY
              ? catalog.submit(catalog.submitted(call.body()))
              : catalog.proposeFor(call.body()))
          .handle(LeaderCalls::reply);
    } catch (CommandFailure e) {
      return LeaderCalls.reply(null, e).now();
    }
  }

  /**
   * Submits the command of a client agent. The agent does not know the leader, so this server
   * forwards the command.
   */
  private CompletionStage<Reply> forClient(PeerIdentity from, Call call) {
    try {
      Command command = catalog.submitted(call.body());
      oldAgents.check(from.node());
      names.check(from.node(), command);
      return authorized(from, call, command)
          .handle((applied, failure) -> {
            if (CommandFailure.isRefusal(failure)) {
              contacts.refused(from, command, Failures.reason(failure));
            }
            return LeaderCalls.reply(applied, failure);
          });
    } catch (CommandFailure e) {
      return LeaderCalls.reply(null, e).now();
    }
  }

  private CompletionStage<CatalogAccess.Applied> authorized(
      PeerIdentity from, Call call, Command command) {
    try {
      return authorization.submit(from, call, command);
    } catch (CommandFailure e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private CompletionStage<Reply> gossipKeys(PeerIdentity from, Call call) {
    // In gossip, it could take the node of a machine that is down.
    if (from.client() && !authorization.hasItsName(from)) {
      return Reply.refused(RefusalCode.PERMISSION_DENIED, authorization.nameTaken(from)).now();
    }
    if (from.caller() instanceof Caller.Certificate) {
      if (!from.client() && call.method() == Call.Method.INTRODUCE) {
        services.gossip().offered(call.body());
      }
      return services.gossip().keys(call);
    }
    return call.method() == Call.Method.INTRODUCE
        ? Reply.of(Reply.Status.DONE, "").now()
        : Reply.refused("only agents with a certificate get the gossip keys").now();
  }
}
