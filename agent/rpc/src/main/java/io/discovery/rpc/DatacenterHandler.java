package io.discovery.rpc;

import io.discovery.tls.Tls;
import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Admits and answers the servers of other datacenters. Called on the event loop; must not block.
 */
public interface DatacenterHandler {
  /**
   * A server of another datacenter, as far as the connection proves it.
   *
   * @param identity what it says about itself; the caller is what its address proves
   * @param dialed the address at which it was dialed; empty if it has opened the connection
   * @param certnames the names in its certificate; null without TLS
   */
  record Peer(
      PeerIdentity identity, InetAddress address, String dialed, @Nullable Set<String> certnames) {
    public String datacenter() {
      return identity.datacenter();
    }

    public String node() {
      return identity.principal();
    }
  }

  /**
   * Returns the certificates for connections with a datacenter; null if they use no TLS.
   *
   * @throws IllegalArgumentException with the reason if there can be no such connection
   */
  @Nullable Tls tls(String datacenter);

  /** Returns why a peer is not admitted, with the remedy; null if it is. */
  @Nullable String refusal(Peer peer);

  /** Called when both sides have admitted each other. */
  void connected(DatacenterConnection connection);

  /** Answers a call. The result is cancelled if it is no longer needed. */
  CompletionStage<Reply> called(Peer from, Call call);
}
