package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.raft.Message;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Handles what other agents send. Called on the server port's event loop, {@link #received} also on
 * that of the consensus; must not block.
 */
public interface RpcHandler {
  /** Returns whether a server may connect from that address if there are no certificates. */
  boolean admits(InetAddress address);

  /**
   * Returns whether the address is that of a server, whose handshake must not wait behind others.
   */
  default boolean isServer(InetAddress address) {
    return false;
  }

  /** Returns what a connection without a certificate proves. */
  default Caller identify(InetSocketAddress client, InetSocketAddress server) {
    return new Caller.Host(client.getAddress().getHostAddress(), admits(client.getAddress()));
  }

  /** Returns whether a peer without a certificate is refused, whatever else it can prove. */
  default boolean requiresCertificates() {
    return false;
  }

  /** Returns the certnames of the servers, which the hello tells the peer. */
  default Set<String> serverCertnames() {
    return Set.of();
  }

  /** Returns why a peer is no server although its certificate or address is admitted, or null. */
  default @Nullable String rejectionReason(PeerIdentity peer) {
    return null;
  }

  /**
   * Completes with what is known about a peer that {@link #identify} knows only by its address. The
   * hello waits for it. Completes on any thread; never fails.
   */
  default CompletionStage<Caller> confirm(
      Caller.Host host, InetSocketAddress client, InetSocketAddress server) {
    return CompletableFuture.completedStage(host);
  }

  /** Called before a call by which the agent at that address may prove its identity for gossip. */
  default void introduced(PeerIdentity peer, Call call, InetAddress address) {}

  /** Returns whether the peer may answer requests about the agent of that node. */
  default boolean mayAnswerFor(PeerIdentity peer, String node) {
    return true;
  }

  /**
   * Called when the connection of an agent broke without a closing message, as after a killed
   * process.
   */
  default void disconnected(PeerIdentity other) {}

  /** Called when the certificate or the hello of the agent at that address is refused. */
  default void refused(String address, String why) {}

  /** Called with a consensus message of another server. */
  void received(Message message);

  /**
   * Answers a call.
   *
   * @param from identity of the caller
   * @return the reply, completed on any thread. The caller of this method cancels it if the reply
   *     is no longer needed; only then may it complete exceptionally
   */
  CompletionStage<Reply> called(PeerIdentity from, Call call);
}
