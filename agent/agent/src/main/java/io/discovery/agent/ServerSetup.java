package io.discovery.agent;

import io.discovery.agent.info.SelfInfo;
import io.discovery.catalog.Parts;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.datacenters.DatacenterKeys;
import io.discovery.datacenters.ServerDatacenters;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.server.ClusterSettings;
import io.discovery.server.ServerCluster;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns the configuration of a server into the settings of its parts. */
final class ServerSetup {
  /**
   * Election timeout, for the network of a data centre. A new leader takes over about a second
   * after the old one fails.
   */
  private static final long ELECTION_NANOS = 600_000_000L;

  private static final long HEARTBEAT_NANOS = 100_000_000L;

  /** The state may use one third of the heap by default. */
  private static final int STATE_SHARE = 3;

  /** Far above what ten thousand machines need; a larger state slows every start and restore. */
  private static final long STATE_DEFAULT_MAX_BYTES = 256L << 20;

  private ServerSetup() {}

  /**
   * Returns the maximum size of the state. A follower may briefly need twice that size and memory
   * to work.
   */
  static StateSizeLimit stateLimit(AgentConfig config) {
    int configuredMb = config.get(ServerKeys.STATE_MAX_MB);
    long heap = Runtime.getRuntime().maxMemory();
    long standard = Math.min(heap / STATE_SHARE, STATE_DEFAULT_MAX_BYTES);
    return new StateSizeLimit(configuredMb > 0 ? (long) configuredMb << 20 : standard, heap);
  }

  static ServerDatacenters.Settings datacenterSettings(
      AgentConfig config, ListenerTls tls, Path data) {
    return new ServerDatacenters.Settings(
        config.datacenter(),
        SelfInfo.serverAddress(config),
        config.bindAddress(),
        config.get(DatacenterKeys.JOIN),
        tls.servers(),
        List.of(config.get(DnsKeys.DOMAIN), config.get(DnsKeys.ALT_DOMAIN)),
        config.get(ServerKeys.SERVICE),
        config.get(DnsKeys.MAX_STALE),
        data);
  }

  static ServerCluster cluster(
      AgentConfig config,
      Parts replicated,
      Path data,
      ListenerTls tls,
      ShutdownStack parts,
      Consumer<String> fatal)
      throws IOException {
    Timing timing =
        new Timing(
            config.get(ServerKeys.RAFT_MULTIPLIER) * ELECTION_NANOS,
            config.get(ServerKeys.RAFT_MULTIPLIER) * HEARTBEAT_NANOS);
    ClusterSettings settings =
        new ClusterSettings(
            SelfInfo.serverAddress(config),
            BindAddress.ofRpc(config),
            config.nodeName(),
            config.datacenter(),
            config.get(ServerKeys.EXPECT),
            config.get(MemberKeys.SERVERS),
            timing,
            config.get(ServerKeys.AUTOPILOT),
            tls.servers(),
            config.get(ListenerKeys.MAX_RPC_CONNECTIONS),
            config.get(ListenerKeys.RPC_HANDSHAKE));
    Supplier<Vertx> rpc = EventLoops.separate(parts);
    Supplier<Vertx> raft = EventLoops.separate(parts);
    DataDirectory directory = DataDirectory.take(data);
    try {
      ServerCluster cluster =
          new ServerCluster(directory, settings, replicated, stateLimit(config), rpc, raft, fatal);
      parts.started(cluster::close);
      return cluster;
    } catch (IOException e) {
      directory.close();
      throw e;
    }
  }
}
