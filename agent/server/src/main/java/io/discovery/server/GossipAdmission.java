package io.discovery.server;

import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * What a server does for agents that want to take part in gossip. Called on the servers' event
 * loop; must not block.
 */
public interface GossipAdmission {
  /** For a server without gossip: it knows no member, and has no keys. */
  GossipAdmission NONE =
      new GossipAdmission() {
        @Override
        public void invite(InetAddress address) {}

        @Override
        public CompletionStage<Reply> keys(Call call) {
          return Reply.of(Reply.Status.DONE, "").now();
        }

        @Override
        public boolean knows(InetAddress address) {
          return false;
        }

        @Override
        public boolean hasFailed(String name, InetAddress address) {
          return false;
        }
      };

  /** An agent at that address has proven its identity. */
  void invite(InetAddress address);

  /** Uses the keys of another server, unless this one has some. */
  default void offered(byte[] keys) {}

  /** Answers INTRODUCE or GOSSIP_KEYS of an agent with a verified certificate. */
  CompletionStage<Reply> keys(Call call);

  /** Whether the address is that of a member, also of a failed one. */
  boolean knows(InetAddress address);

  /**
   * Completes with the id of the user who has opened a connection, if the member at the client's
   * address says that it is neither root nor that member's own user. Never fails.
   */
  default CompletionStage<OptionalLong> stranger(
      InetSocketAddress client, InetSocketAddress server) {
    return CompletableFuture.completedStage(OptionalLong.empty());
  }

  /** Whether gossip has given up the member with that name and address. */
  boolean hasFailed(String name, InetAddress address);
}
