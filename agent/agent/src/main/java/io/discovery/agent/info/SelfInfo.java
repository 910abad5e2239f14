package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.api.model.AgentJson.Identity;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.AgentInfo;
import io.discovery.api.parts.MemberView;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.config.AgentConfig;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.document.Problem;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.os.HostPort;
import io.discovery.server.consensus.LogIndexes;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** This agent's identity, settings and statistics, for the HTTP API and for metrics. */
public final class SelfInfo implements AgentInfo, MemberView, MetricValues.Source {

  /** Distinguishes runs of the agent, which may have the same process id. */
  private final Instant started = Instant.now();

  private final AgentConfig config;
  private final String nodeId;
  private final CatalogAccess catalog;
  private final String agentId;
  private final ServerView servers;
  private final LocalAgent local;
  private final Supplier<ConfigDirectories.Definitions> definitions;
  private final Loading loading;

  /** The first reading of the definition files; see {@link #definitionsLoadedOrOverdue}. */
  public record Loading(CompletableFuture<?> done, CompletableFuture<?> doneOrOverdue) {}

  /**
   * @param agentId id of this agent among the servers, if it is a server
   * @param definitions returns the current content of the definition files
   */
  public SelfInfo(
      AgentConfig config,
      String nodeId,
      CatalogAccess catalog,
      String agentId,
      ServerView servers,
      LocalAgent local,
      Supplier<ConfigDirectories.Definitions> definitions,
      Loading loading) {
    this.config = config;
    this.nodeId = nodeId;
    this.catalog = catalog;
    this.agentId = agentId;
    this.servers = servers;
    this.local = local;
    this.definitions = definitions;
    this.loading = loading;
  }

  /** Address and port under which other servers reach this one. */
  public static String serverAddress(AgentConfig config) {
    return new HostPort(config.advertiseAddress(), config.get(NetworkKeys.SERVER_PORT)).toString();
  }

  @Override
  public Identity identity() {
    return new Identity(
        config.datacenter(), config.nodeName(), nodeId, "", config.server(), Version.OF_API);
  }

  @Override
  public Map<String, String> meta() {
    return config.get(NodeKeys.META);
  }

  @Override
  public Map<String, Object> settings() {
    return DebugConfig.of(config, nodeId);
  }

  @Override
  public Map<String, Map<String, String>> stats() {
    LocalView view = local.view();
    Map<String, Map<String, String>> stats = new TreeMap<>();
    stats.put(
        "agent",
        statsOf(
            "checks",
            view.checks().size(),
            "services",
            view.services().size(),
            "check_ttls",
            view.checks().values().stream().filter(check -> check.type().equals("ttl")).count()));
    stats.put("build", statsOf("version", Version.CURRENT));
    stats.put("runtime", runtime());
    stats.put("serf_lan", statsOf("encrypted", !config.get(MemberKeys.ENCRYPT).isEmpty()));
    if (!config.refused().isEmpty()) {
      stats.put("config", statsOf("in_force", "last good", "refused", config.refused()));
    }
    if (config.server()) {
      addServerStats(stats);
    } else {
      stats.put("consul", statsOf("known_servers", servers.servers().size(), "server", false));
    }
    return stats;
  }

  private void addServerStats(Map<String, Map<String, String>> stats) {
    PublishedState published = catalog.published();
    boolean leads = published.leader().equals(serverAddress(config));
    // Read after the applied index, so that they are not behind it.
    LogIndexes log = servers.indexes();
    stats.put(
        "consul",
        statsOf(
            "bootstrap",
            config.get(ServerKeys.EXPECT) == 1,
            "known_datacenters",
            1,
            "leader",
            leads,
            "leader_addr",
            published.leader(),
            "server",
            true));
    stats.put(
        "raft",
        statsOf(
            "applied_index",
            published.snapshot().index(),
            "commit_index",
            log.committed(),
            "last_log_index",
            log.last(),
            "num_peers",
            Math.max(0, servers.voters().size() - 1),
            "state",
            leads ? "Leader" : "Follower",
            "term",
            published.term()));
  }

  private SortedMap<String, String> runtime() {
    return statsOf(
        "arch",
        System.getProperty("os.arch"),
        "cpu_count",
        Runtime.getRuntime().availableProcessors(),
        "os",
        "linux",
        "pid",
        ProcessHandle.current().pid(),
        "started",
        started,
        "version",
        Runtime.version());
  }

  private static SortedMap<String, String> statsOf(Object... namesAndValues) {
    SortedMap<String, String> statsOf = new TreeMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      statsOf.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
    }
    return statsOf;
  }

  @Override
  public Definitions definitions() {
    ConfigDirectories.Definitions now = definitions.get();
    SortedMap<String, List<String>> quarantined = new TreeMap<>();
    now.quarantined()
        .forEach(
            (file, problems) ->
                quarantined.put(file, problems.stream().map(Problem::toString).toList()));
    return new Definitions(now.inEffect().size(), quarantined);
  }

  @Override
  public boolean definitionsLoaded() {
    return loading.done().isDone();
  }

  @Override
  public CompletableFuture<?> definitionsLoadedOrOverdue() {
    return loading.doneOrOverdue();
  }

  @Override
  public void collect(MetricValues statsOf) {
    statsOf.add(
        Metric.INFO,
        1,
        Version.CURRENT,
        config.datacenter(),
        config.nodeName(),
        config.server() ? "server" : "client");
    ConfigDirectories.Definitions now = definitions.get();
    statsOf.add(Metric.DEFINITIONS, now.inEffect().size(), "in_force");
    statsOf.add(Metric.DEFINITIONS, now.quarantined().size(), "quarantined");
  }

  @Override
  public MemberJson self() {
    SortedMap<String, String> tags =
        config.server()
            ? serverTags(config.get(NetworkKeys.SERVER_PORT), nodeId)
            : tags("node", nodeId);
    return member(config.nodeName(), config.advertiseAddress(), tags, /* alive= */ true);
  }

  private MemberJson member(
      String name, String address, SortedMap<String, String> tags, boolean alive) {
    return MemberJson.of(name, address, config.get(NetworkKeys.GOSSIP_PORT), tags, alive);
  }

  private SortedMap<String, String> serverTags(int port, String id) {
    SortedMap<String, String> tags = tags("consul", id);
    tags.put("port", Integer.toString(port));
    if (config.get(ServerKeys.EXPECT) > 1) {
      tags.put("expect", Integer.toString(config.get(ServerKeys.EXPECT)));
    } else if (config.server()) {
      tags.put("bootstrap", "1");
    }
    return tags;
  }

  private SortedMap<String, String> tags(String role, String id) {
    SortedMap<String, String> tags = new TreeMap<>();
    tags.put("build", Version.CURRENT + ":");
    tags.put("dc", config.datacenter());
    tags.put("id", id);
    tags.put("role", role);
    tags.put("vsn", "2");
    return tags;
  }

  /**
   * Returns this agent and the servers of the cluster: without gossip, no other members are known.
   */
  @Override
  public List<MemberJson> members() {
    List<MemberJson> members = new ArrayList<>();
    members.add(self());
    for (ServerView.Server each : servers.servers()) {
      if (!each.id().equals(agentId)) {
        members.add(other(each));
      }
    }
    return members;
  }

  private MemberJson other(ServerView.Server server) {
    HostPort at = HostPort.of(server.address());
    return member(server.node(), at.host(), serverTags(at.port(), server.id()), server.alive());
  }
}
