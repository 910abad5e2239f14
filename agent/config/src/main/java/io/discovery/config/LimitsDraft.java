package io.discovery.config;

import io.discovery.document.Fields;
import java.time.Duration;

/** Limits for the connections of one client, while they are read. */
final class LimitsDraft {
  /**
   * Connections to HTTP. A forwarder or a template renderer on the same machine keeps one blocking
   * query for each thing that it watches.
   */
  private static final int HTTP = 4096;

  /**
   * Connections to the server port, as in Consul. An agent has one connection to a server, a server
   * has three. Many agents may share one address.
   */
  private static final int RPC = 100;

  /** A client that has not identified itself by then is disconnected. */
  private static final Duration HANDSHAKE = Duration.ofSeconds(10);

  /** No limit, written as 0 or -1 like in Consul; only the total is bounded. */
  private static final int NONE = Integer.MAX_VALUE;

  private int http = HTTP;
  private int rpc = RPC;
  private Duration rpcHandshake = HANDSHAKE;

  void read(Fields fields) {
    Fields limits = fields.child("limits");
    if (limits == null) {
      return;
    }
    http = limit(limits, "http_max_conns_per_client", http);
    rpc = limit(limits, "rpc_max_conns_per_client", rpc);
    rpcHandshake = GossipDraft.positive(limits, "rpc_handshake_timeout", rpcHandshake);
    IgnoredKeys.accept(limits);
    limits.finish();
  }

  private static int limit(Fields limits, String key, int before) {
    int given = Math.toIntExact(limits.integer(key, before, -1, Integer.MAX_VALUE));
    return given > 0 ? given : NONE;
  }

  AgentConfig.Limits finish() {
    return new AgentConfig.Limits(http, rpc, rpcHandshake);
  }
}
