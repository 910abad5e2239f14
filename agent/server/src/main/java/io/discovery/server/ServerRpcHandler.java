package io.discovery.server;

import io.discovery.acl.Caller;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.LocalUsers;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.clientrpc.LeaderCalls;
import io.discovery.catalog.Addresses;
import io.discovery.catalog.Command;
import io.discovery.catalog.Versioned;
import io.discovery.catalog.leader.GossipOutage;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.os.SocketOwners;
import io.discovery.raft.Message;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.rpc.RpcHandler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.replica.ReplicatedCatalog;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Handles the messages and calls of other agents. */
final class ServerRpcHandler implements RpcHandler {
  private static final Set<Call.Method> FOR_CLIENTS =
      EnumSet.of(
          Call.Method.SUBMIT,
          Call.Method.FORWARD_HTTP,
          Call.Method.NEXT_PART,
          Call.Method.FOLLOW,
          Call.Method.POLL,
          Call.Method.POLL_LOCAL,
          Call.Method.SERVER_STATE,
          Call.Method.AUTHORIZE,
          Call.Method.INTRODUCE,
          Call.Method.GOSSIP_KEYS);

  private final ServerCluster cluster;
  private final ConnectionPolicy policy;
  private final PeerConnections connections;
  private final BootstrapLoop bootstrap;
  private final ClientRpcHandler clients;
  private final ClientAuthorization authorization;

  ServerRpcHandler(
      ServerCluster cluster,
      ConnectionPolicy policy,
      PeerConnections connections,
      BootstrapLoop bootstrap,
      ClientRpcHandler clients) {
    this.cluster = cluster;
    this.policy = policy;
    this.connections = connections;
    this.bootstrap = bootstrap;
    this.clients = clients;
    authorization = clients.authorization();
  }

  @Override
  public boolean admits(InetAddress address) {
    return policy.admits(address) || authorization.access().isTrusted(address) || isKept(address);
  }

  /** A member that stays during a fault of gossip must be able to move to another server. */
  private boolean isKept(InetAddress address) {
    Registry registry = registry();
    Versioned<Node> node = registry.nodeAt(address.getHostAddress());
    return node != null
        && GossipOutage.isKept(registry.findNode(node.value().name()))
        && isKnownToGossip(address);
  }

  /**
   * The catalog alone proves nothing: whoever may write a node can write its address and its check.
   */
  private boolean isKnownToGossip(InetAddress address) {
    GossipAdmission admission = cluster.admission();
    return admission != null && admission.knows(address);
  }

  private Registry registry() {
    ReplicatedCatalog catalog = cluster.catalog();
    return catalog == null ? Registry.EMPTY : catalog.published().snapshot().registry();
  }

  @Override
  public boolean isServer(InetAddress address) {
    return policy.isServer(address);
  }

  @Override
  public Caller identify(InetSocketAddress client, InetSocketAddress server) {
    return LocalUsers.isLocal(client, server)
            && !authorization.access().isTrusted(client.getAddress())
        ? LocalUsers.byId(SocketOwners.ofTcp(client, server))
        : new Caller.Host(client.getAddress().getHostAddress(), isProof(client.getAddress()));
  }

  private boolean isProof(InetAddress address) {
    return cluster.negotiatesTls() ? authorization.access().isTrusted(address) : admits(address);
  }

  @Override
  public void introduced(PeerIdentity peer, Call call, InetAddress address) {
    GossipAdmission admission = cluster.admission();
    // An address must not prove itself, or a pruned member would stay admitted.
    PeerIdentity proof =
        peer.caller() instanceof Caller.Host host
            ? peer.withCaller(new Caller.Host(host.address(), false))
            : peer;
    if (admission != null && authorization.admits(proof, call)) {
      admission.invite(address);
    }
  }

  @Override
  public @Nullable String rejectionReason(PeerIdentity peer) {
    return authorization.denial(peer, "");
  }

  @Override
  public boolean mayAnswerFor(PeerIdentity peer, String node) {
    return authorization.mayAnswerFor(withCurrentTrust(peer), node);
  }

  /** An agent may become a member after it has connected, and may outlive its failure in gossip. */
  private PeerIdentity withCurrentTrust(PeerIdentity peer) {
    return peer.caller() instanceof Caller.Host(String address, boolean trusted)
            && !trusted
            && (isProof(InetAddress.ofLiteral(address))
                || isMember(peer, InetAddress.ofLiteral(address)))
        ? peer.withCaller(new Caller.Host(address, true))
        : peer;
  }

  /**
   * Whether a client agent has the name and the address of a member, also of a failed one. Its
   * calls are what keeps it in DNS while gossip is blocked, so they must not depend on gossip.
   */
  private boolean isMember(PeerIdentity peer, InetAddress address) {
    GossipAdmission admission = cluster.admission();
    if (admission == null || !peer.client() || cluster.negotiatesTls()) {
      return false;
    }
    // An agent that was shut down has no node, and a restarted server has no failed members.
    NodeEntry node = registry().findNode(peer.principal());
    return admission.hasFailed(peer.principal(), address)
        || (node != null
            && address.equals(Addresses.literal(node.node().value().address()))
            && isKnownToGossip(address));
  }

  @Override
  public void disconnected(PeerIdentity other) {
    cluster.heard().disconnected(other);
    clients.disconnected(other);
  }

  @Override
  public void received(Message message) {
    connections.received(message.from());
    Consensus<Command.Result> opened = cluster.log();
    if (opened != null) {
      opened.received(message);
    }
  }

  @Override
  public CompletionStage<Reply> called(PeerIdentity peer, Call call) {
    PeerIdentity from = withCurrentTrust(peer);
    String denial = from.client() ? authorization.denial(from, call.token()) : null;
    if (denial != null) {
      return Reply.refused(denial).now();
    }
    String rejectionReason = cluster.identity().clusterRejectionReason(from);
    if (rejectionReason != null && call.method() != Call.Method.BOOTSTRAP_STATUS) {
      return Reply.refused(rejectionReason).now();
    }
    if (from.client() && !FOR_CLIENTS.contains(call.method())) {
      return Reply.refused("only servers may send this kind of request").now();
    }
    if (call.method() == Call.Method.SERVER_STATE && from.client()) {
      cluster.heard().called(from, call.body());
      authorization.access().reservations().called(from.caller());
    }
    return switch (call.method()) {
      case BOOTSTRAP_STATUS -> exchangeBootstrapStatus(call.body());
      case SUBMIT -> from.client() ? forClient(from, call) : submitted(from, call);
      case RELAY -> submitted(from, call);
      case FORWARD_HTTP, NEXT_PART, POLL_LOCAL, FOLLOW, SERVER_STATE, AUTHORIZE ->
          clients.called(from, call);
      case INTRODUCE, GOSSIP_KEYS -> gossipKeys(from, call);
      case POLL, ANNOUNCE, CHANGE_DATACENTERS -> cluster.datacenters().called(from, call);
      case HEARD_AGENTS -> Reply.done(cluster.heard().here().toByteArray()).now();
      case JOIN -> cluster.leader().call(call);
      case RENEW -> SessionRenewals.renewed(cluster.renewals(), call.body());
      case OPERATE ->
          from.cluster() == null
              ? Reply.refused(
                      "the operation was refused, because the requesting server has not joined the"
                          + " cluster yet")
                  .now()
              : cluster.leader().call(call);
    };
  }

  private CompletionStage<Reply> exchangeBootstrapStatus(byte[] body) {
    PeerStatus peerStatus;
    try {
      peerStatus = PeerStatus.decode(body);
    } catch (IllegalArgumentException e) {
      return Reply.refused("invalid bootstrap status: " + e.getMessage()).now();
    }
    return bootstrap
        .answer(peerStatus)
        .handle(
            (reply, failure) ->
                failure == null
                    ? Reply.done(reply.encode())
                    : Reply.of(Reply.Status.BUSY, "the server is busy"));
  }

  private CompletionStage<Reply> submitted(PeerIdentity from, Call call) {
    ReplicatedCatalog catalog = cluster.catalog();
    if (catalog == null || from.cluster() == null) {
      return Reply.refused(
              "the write was refused: it was forwarded between two servers, and one of them has not"
                  + " joined the cluster yet")
          .now();
    }
    try {
      return (call.method() == Call.Method.RELAY
              ? catalog.submit(ReplicatedCatalog.submitted(call.body()))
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
    ReplicatedCatalog catalog = cluster.catalog();
    if (catalog == null) {
      return Reply.NO_LEADER.now();
    }
    try {
      Command command = ReplicatedCatalog.submitted(call.body());
      cluster.names().check(from.principal(), command);
      return authorization.submit(from, call, command).handle(LeaderCalls::reply);
    } catch (CommandFailure e) {
      return LeaderCalls.reply(null, e).now();
    }
  }

  private CompletionStage<Reply> gossipKeys(PeerIdentity from, Call call) {
    GossipAdmission admission = cluster.admission();
    if (admission != null && from.caller() instanceof Caller.Certificate) {
      return admission.keys(call);
    }
    return call.method() == Call.Method.INTRODUCE
        ? Reply.of(Reply.Status.DONE, "").now()
        : Reply.refused("only agents with a certificate get the gossip keys").now();
  }
}
