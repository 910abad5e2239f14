package io.discovery.server;

import io.discovery.acl.Caller;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.LocalUsers;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.Addresses;
import io.discovery.catalog.values.Versioned;
import io.discovery.os.SocketOwners;
import io.discovery.raft.Message;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.rpc.RpcHandler;
import io.discovery.rpc.ServerCertnames;
import io.discovery.server.consensus.Consensus;
import io.discovery.tls.Tls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may connect to the server port and what an address proves, and passes on what
 * arrives.
 */
final class ServerRpcHandler implements RpcHandler {
  private final LocalServer local;
  private final CatalogAccess catalog;
  private final ConnectionPolicy policy;
  private final PeerConnections connections;
  private final ClientAuthorization authorization;
  private final GossipAdmission admission;
  private final @Nullable Tls tls;
  private final CallDispatcher calls;

  ServerRpcHandler(
      LocalServer local,
      CatalogAccess catalog,
      ConnectionPolicy policy,
      PeerConnections connections,
      ClientAuthorization authorization,
      GossipAdmission admission,
      @Nullable Tls tls,
      CallDispatcher calls) {
    this.local = local;
    this.catalog = catalog;
    this.policy = policy;
    this.connections = connections;
    this.authorization = authorization;
    this.admission = admission;
    this.tls = tls;
    this.calls = calls;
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
        && SerfHealth.isWithoutGossip(registry.findNode(node.value().name()))
        && isKnownToGossip(address);
  }

  /**
   * The catalog alone proves nothing: whoever may write a node can write its address and its check.
   */
  private boolean isKnownToGossip(InetAddress address) {
    return admission.knows(address);
  }

  private Registry registry() {
    return catalog.published().snapshot().registry();
  }

  @Override
  public boolean isServer(InetAddress address) {
    return policy.isServer(address);
  }

  @Override
  public Caller identify(InetSocketAddress client, InetSocketAddress server) {
    return LocalUsers.isLocal(client, server)
            && !negotiatesTls()
            && !authorization.access().isTrusted(client.getAddress())
        ? LocalUsers.byId(SocketOwners.ofTcp(client, server))
        : new Caller.Host(client.getAddress().getHostAddress(), isProof(client.getAddress()));
  }

  /** Every user of a machine can connect from its address, so its agent says which one has. */
  @Override
  public CompletionStage<Caller> confirm(
      Caller.Host host, InetSocketAddress client, InetSocketAddress server) {
    if (LocalUsers.isLocal(client, server) || (negotiatesTls() && !host.trusted())) {
      return CompletableFuture.completedStage(host);
    }
    return admission
        .stranger(client, server)
        .thenApply(user ->
            user.isPresent()
                ? new Caller.LocalUser(user.getAsLong() + " of " + host, false)
                : host);
  }

  /** Whether agents are expected to have certificates, so that an address is no proof. */
  private boolean negotiatesTls() {
    return tls != null && tls.settings().negotiate();
  }

  private boolean isProof(InetAddress address) {
    return negotiatesTls() ? authorization.access().isTrusted(address) : admits(address);
  }

  @Override
  public void introduced(PeerIdentity peer, Call call, InetAddress address) {
    // An address must not prove itself, or a pruned member would stay admitted.
    PeerIdentity proof =
        peer.caller() instanceof Caller.Host host
            ? peer.withCaller(new Caller.Host(host.address(), false))
            : peer;
    if (authorization.admits(proof, call)
        && (peer.client() ? authorization.hasItsName(peer) : refusalOfServer(peer) == null)) {
      admission.invite(address);
    }
  }

  @Override
  public @Nullable String rejectionReason(PeerIdentity peer) {
    return peer.caller() instanceof Caller.Certificate
        ? refusalOfServer(peer)
        : authorization.denial(peer, "");
  }

  /** Why the certificate of a peer is not that of a server; null also if it has none. */
  private @Nullable String refusalOfServer(PeerIdentity peer) {
    return peer.caller() instanceof Caller.Certificate holder
            && !connections
                .servers()
                .accepts(holder.certname(), "", InetAddress.ofLiteral(holder.address()))
        ? ServerCertnames.refusal(holder.certname())
        : null;
  }

  /** The leader creates the gossip key once every member has a certificate to fetch it with. */
  @Override
  public boolean requiresCertificates() {
    return negotiatesTls()
        && authorization.access().isEnforcing()
        && !catalog.published().snapshot().gossipKeys().primary().isEmpty();
  }

  @Override
  public Set<String> serverCertnames() {
    return connections.servers().all();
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
    if (!peer.client() || negotiatesTls()) {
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
  public void received(Message message) {
    connections.received(message.from());
    Consensus<?> opened = local.log();
    if (opened != null) {
      opened.received(message);
    }
  }

  @Override
  public void disconnected(PeerIdentity other) {
    calls.disconnected(other);
  }

  @Override
  public CompletionStage<Reply> called(PeerIdentity peer, Call call) {
    // The connection may date from the time when this server was empty, or the peer was a server.
    String refusal = peer.client() ? null : refusalOfServer(peer);
    return refusal == null
        ? calls.called(withCurrentTrust(peer), call)
        : Reply.refused(refusal).now();
  }

  @Override
  public void refused(String address, String why) {
    calls.refused(address, why);
  }
}
