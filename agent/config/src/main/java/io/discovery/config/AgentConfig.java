package io.discovery.config;

import io.discovery.backend.access.AccessConfig;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.dns.transfer.TransferSettings;
import io.discovery.document.Problem;
import io.discovery.document.secret.Secret;
import io.discovery.gossip.swim.Timing;
import io.discovery.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The configuration in effect. It is complete: all defaults have been filled in.
 *
 * @param nodeId UUID from the configuration; empty: that of the data directory is used
 * @param temporary whether the data directory is created for this run and removed after it
 * @param pidFile which contains the process id while the agent runs; null: none
 * @param server whether the agent stores the catalog; otherwise it queries servers
 * @param advertiseAddress IP address of this node that is sent to other agents and clients
 * @param httpAddresses on which HTTP listens: {@code ip:port} or {@code unix:///path}
 * @param httpsAddresses on which HTTPS listens, in the same format; empty: HTTPS is off
 * @param dnsAddresses IP addresses on which DNS listens
 * @param definitionSources files and directories with definitions, in the given order
 * @param settleRun how long a new service that is announced after the Puppet run waits if no run is
 *     seen
 * @param snapshots settings of this server's automatic snapshots; null: none are made
 * @param sessionTtlMin shortest TTL of a session
 * @param puppetStateDirectory absolute path; the agent's user can read the state of Puppet there
 * @param values all values of the files, by key
 * @param files from which the configuration was read, with their contents
 * @param refused why the last good configuration is in effect instead of the current files, one
 *     line for each problem; empty: the current files are in effect
 * @param notices keys of the files that this version ignores, for the log
 */
public record AgentConfig(
    String nodeName,
    String nodeId,
    Map<String, String> nodeMeta,
    Map<String, String> taggedAddresses,
    String datacenter,
    Path dataDirectory,
    boolean temporary,
    @Nullable Path pidFile,
    boolean server,
    String bindAddress,
    String advertiseAddress,
    List<String> httpAddresses,
    List<String> httpsAddresses,
    List<String> dnsAddresses,
    Ports ports,
    Cluster cluster,
    Gossip gossip,
    Protection protection,
    AccessConfig access,
    Limits limits,
    Ui ui,
    Dns dns,
    String serverService,
    Duration settleNew,
    Duration settleRemoved,
    Duration settleRun,
    @Nullable Snapshots snapshots,
    Duration sessionTtlMin,
    Path puppetStateDirectory,
    boolean scriptChecksOverHttp,
    String logLevel,
    boolean logJson,
    Sources definitionSources,
    ConfigFileValues values,
    List<ConfigFile> files,
    String refused,
    List<Problem> notices) {

  /** Keys that have another value than before and take effect only after a restart. */
  public SortedSet<String> changedSince(AgentConfig before) {
    SortedSet<String> changed = values.differingFrom(before.values);
    changed.removeIf(ConfigKeys::isLive);
    return changed;
  }

  /** Ports by protocol; -1: off. */
  public record Ports(int http, int https, int dns, int server, int serfLan, int serfWan) {
    static final Ports DEFAULT = new Ports(8500, -1, 8600, 8300, 8301, 8302);
  }

  /**
   * The cluster of servers.
   *
   * @param expect number of servers that form a new cluster
   * @param addresses of other servers, {@code host:port}
   * @param wanAddresses of servers in other datacenters, in the same format
   * @param raftMultiplier factor for the timeouts between servers
   * @param autopilot settings that apply until the cluster has stored its own
   * @param stateMaxMb largest size of the catalog, MiB; 0: determined by the available memory
   */
  public record Cluster(
      int expect,
      List<String> addresses,
      List<String> wanAddresses,
      int raftMultiplier,
      AutopilotSettings autopilot,
      int stateMaxMb) {}

  /**
   * Automatic snapshots of a server.
   *
   * @param every time between two snapshots
   * @param keep how many are kept
   * @param directory absolute path
   */
  public record Snapshots(Duration every, int keep, Path directory) {}

  /**
   * Membership and gossip in the datacenter.
   *
   * @param bindAddress IP address on which gossip listens
   * @param startJoin members to join at the start, {@code host:port} of their gossip
   * @param retryJoin members to join, retried until it succeeds, in the same format
   * @param retryMax number of failed attempts after which the agent stops; 0: no limit
   * @param rejoinAfterLeave whether an agent that has left joins its previous members when it
   *     starts again
   * @param reconnectTimeout after which a failed member is removed from the list
   * @param leaveOnTerminate whether the agent leaves the datacenter on SIGTERM
   * @param skipLeaveOnInterrupt whether the agent stays a member on SIGINT
   */
  public record Gossip(
      String bindAddress,
      List<String> startJoin,
      List<String> retryJoin,
      Duration retryInterval,
      int retryMax,
      boolean rejoinAfterLeave,
      Duration reconnectTimeout,
      Timing timing,
      boolean leaveOnTerminate,
      boolean skipLeaveOnInterrupt,
      Encryption encryption) {}

  /**
   * Encryption of gossip.
   *
   * @param key in base64, the first key of a new agent; empty: none
   * @param verifyIncoming whether unencrypted messages are dropped
   * @param verifyOutgoing whether this agent encrypts its messages
   * @param kept whether the keys are stored in the data directory
   */
  public record Encryption(
      Secret key, boolean verifyIncoming, boolean verifyOutgoing, boolean kept) {}

  /**
   * TLS.
   *
   * @param servers settings for connections between servers; null: they use no TLS
   * @param https settings of HTTPS; null: HTTPS is off
   */
  public record Protection(@Nullable TlsSettings servers, @Nullable TlsSettings https) {}

  /**
   * Limits for the connections of clients.
   *
   * @param httpPerClient most connections of one address to HTTP and HTTPS together
   * @param rpcPerClient most connections of one address to the server port
   * @param rpcHandshake time within which a client of the server port must identify itself
   */
  public record Limits(int httpPerClient, int rpcPerClient, Duration rpcHandshake) {}

  /**
   * DNS.
   *
   * @param domain without dots at its ends
   * @param altDomain likewise; empty: none
   * @param serviceTtls by service name, by prefix with a star, and the default under a star alone
   * @param maxStale age up to which the last known data is served
   * @param recursors name servers for all other names, in the order in which they are queried
   * @param transfers who may transfer the zones; null: nobody
   */
  public record Dns(
      String domain,
      String altDomain,
      Duration nodeTtl,
      Map<String, Duration> serviceTtls,
      Duration negativeTtl,
      boolean onlyPassing,
      Duration maxStale,
      List<InetSocketAddress> recursors,
      @Nullable TransferSettings transfers) {}

  /**
   * The web page.
   *
   * @param enabled whether the HTTP and HTTPS ports serve it
   * @param showValues whether the read-only port answers with the values of keys
   * @param addresses of the read-only port, {@code ip:port} or {@code unix:///path}; empty: it is
   *     off
   */
  public record Ui(boolean enabled, boolean showValues, List<String> addresses, int port) {}

  /** Files and directories from which definitions are read. */
  public record Sources(List<Path> files, List<Path> directories) {}
}
