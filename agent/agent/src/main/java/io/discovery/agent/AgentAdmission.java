package io.discovery.agent;

import io.discovery.catalog.GossipKeys;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.os.HostPort;
import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Threads;
import io.discovery.serf.Gossip;
import io.discovery.serf.GossipAccess;
import io.discovery.serf.GossipAccess.KeyManagement;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsSettings;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * How this agent proves its identity before it joins, and which addresses the operator has named as
 * those of servers. Any thread.
 */
final class AgentAdmission {
  /** Timeout of an introduction, ms. It includes the first TLS handshake of a busy machine. */
  private static final int INTRODUCTION_MILLIS = 5_000;

  private final AgentConfig config;
  private final AgentBackend backend;
  private final @Nullable TlsSettings tls;
  private volatile @Nullable Gossip gossip;

  AgentAdmission(AgentConfig config, AgentBackend backend, @Nullable Tls tls) {
    this.config = config;
    this.backend = backend;
    this.tls = tls == null ? null : tls.settings();
  }

  GossipAccess gossipAccess() {
    return new GossipAccess(
        backend.access(),
        this::introduce,
        server -> backend.isOfAnotherCluster(serverPort(server)),
        config.get(MemberKeys.ALLOWED_NETWORKS)::allows,
        keyManagement());
  }

  private KeyManagement keyManagement() {
    if (tls != null && tls.negotiate()) {
      return KeyManagement.ON;
    }
    if (tls == null || !tls.outgoing() || config.access().serverCertnames().isEmpty()) {
      return KeyManagement.OFF;
    }
    return tls.verifyIncoming() ? KeyManagement.ON : KeyManagement.OPTIONAL;
  }

  /** Sets the gossip, before it starts. */
  void attach(Gossip members) {
    gossip = members;
    backend.connections().servers().acceptAt((_, address) -> members.known().isNamed(address));
  }

  private CompletionStage<?> introduce(InetAddress server) {
    String tokens = config.server() ? "" : backend.access().tokens().forCalls();
    if (tokens.isEmpty() && (tls == null || !tls.requestsCertificates())) {
      return CompletableFuture.completedStage(false);
    }
    // A new server cannot fetch the keys from a server that it does not know yet.
    Gossip members = gossip;
    GossipKeys keys =
        config.server() && members != null ? members.encryption().keys() : GossipKeys.NONE;
    byte[] body = keys.version() == 0 ? new byte[0] : keys.encode();
    return backend
        .connections()
        .call(
            serverPort(server), new Call(Call.Method.INTRODUCE, tokens, INTRODUCTION_MILLIS, body))
        .thenAcceptAsync(this::introduced, Threads.SHARED);
  }

  private String serverPort(InetAddress server) {
    return new HostPort(server.getHostAddress(), config.get(NetworkKeys.SERVER_PORT)).toString();
  }

  private void introduced(Reply reply) {
    Gossip members = gossip;
    if (members != null && reply.status() == Reply.Status.DONE && reply.body().length > 0) {
      members.encryption().offer(GossipKeys.decode(reply.body()));
    }
  }
}
