package io.discovery.server;

import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;

/**
 * What a server does for agents that want to take part in gossip. Called on the servers' event
 * loop; must not block.
 */
public interface GossipAdmission {
  /** An agent at that address has proven its identity. */
  void invite(InetAddress address);

  /** Answers INTRODUCE or GOSSIP_KEYS of an agent with a verified certificate. */
  CompletionStage<Reply> keys(Call call);

  /** Whether the address is that of a member, also of a failed one. */
  boolean knows(InetAddress address);

  /** Whether gossip has given up the member with that name and address. */
  boolean hasFailed(String name, InetAddress address);
}
