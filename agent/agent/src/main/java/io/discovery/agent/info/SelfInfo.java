package io.discovery.agent.info;

import io.discovery.agent.Version;
import io.discovery.api.model.AgentJson.Identity;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.AgentInfo;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.registry.Check;
import io.discovery.config.AgentConfig;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.document.Problem;
import io.discovery.local.LocalAgent;
import io.discovery.os.HostPort;
import io.discovery.serf.Gossip;
import io.discovery.server.consensus.LogIndexes;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** This agent's identity, settings and statistics, for the HTTP API and for metrics. */
public final class SelfInfo implements AgentInfo, MetricValues.Source {

  /** Distinguishes runs of the agent, which may have the same process id. */
  private final Instant started = Instant.now();

  private final AgentConfig config;

  private final CatalogAccess catalog;
  private final MemberInfo members;
  private final Gossip gossip;
  private final ServerView servers;
  private final Datacenters datacenters;
  private final LocalAgent local;
  private final Supplier<ConfigDirectories.Definitions> definitions;
  private final Supplier<Map<String, String>> configStats;
  private final Loading loading;
  private final Identity identity;

  /** The first reading of the definition files; see {@link #definitionsLoadedOrOverdue}. */
  public record Loading(CompletableFuture<?> done, CompletableFuture<?> doneOrOverdue) {}

  /**
   * @param definitions returns the current content of the definition files
   */
  public SelfInfo(
      AgentConfig config,
      String nodeId,
      AgentParts.Backend backend,
      Gossip gossip,
      LocalAgent local,
      Supplier<ConfigDirectories.Definitions> definitions,
      Supplier<Map<String, String>> configStats,
      Loading loading) {
    this.configStats = configStats;
    this.config = config;

    catalog = backend.catalog();
    servers = backend.servers();
    datacenters = backend.datacenters();
    this.gossip = gossip;
    members = new MemberInfo(config, nodeId, servers, gossip);
    this.local = local;
    this.definitions = definitions;
    this.loading = loading;
    identity =
        new Identity(
            config.datacenter(), config.nodeName(), nodeId, "", config.server(), Version.OF_API);
  }

  /** Address and port under which other servers reach this one. */
  public static String serverAddress(AgentConfig config) {
    return new HostPort(config.advertiseAddress(), config.get(NetworkKeys.SERVER_PORT)).toString();
  }

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public Map<String, String> versions() {
    Map<String, String> versions = new TreeMap<>();
    for (MemberJson each : members.all()) {
      String build = each.tags().get("build");
      if (build != null) {
        versions.put(each.name(), Version.ofApi(build.replaceFirst(":.*", "")));
      }
    }
    return versions;
  }

  /** Whether the member with this name has left. */
  public boolean hasLeft(String node) {
    return members.all().stream()
        .anyMatch(each -> each.status() == MemberJson.LEFT && each.name().equalsIgnoreCase(node));
  }

  @Override
  public Map<String, String> meta() {
    return config.get(NodeKeys.META);
  }

  @Override
  public Map<String, Object> settings() {
    return DebugConfig.of(config, identity.nodeId());
  }

  @Override
  public Map<String, Map<String, String>> stats() {
    Map<String, Map<String, String>> stats = new TreeMap<>();
    Collection<Check> checks = local.view().checks().values();
    put(stats, "agent", "checks", checks.size());
    put(stats, "agent", "services", local.view().services().size());
    put(stats, "agent", "check_ttls", checks.stream().filter(c -> c.type().equals("ttl")).count());
    put(stats, "build", "version", Version.CURRENT);
    put(stats, "runtime", "arch", System.getProperty("os.arch"));
    put(stats, "runtime", "cpu_count", Runtime.getRuntime().availableProcessors());
    put(stats, "runtime", "os", "linux");
    put(stats, "runtime", "pid", ProcessHandle.current().pid());
    put(stats, "runtime", "started", started);
    put(stats, "runtime", "version", Runtime.version());
    put(stats, "serf_lan", "encrypted", !config.get(MemberKeys.ENCRYPT).isEmpty());
    List<String> unreadable = gossip.unreadableSenders();
    if (!unreadable.isEmpty()) {
      put(stats, "serf_lan", "unreadable_from", String.join(", ", unreadable));
    }
    configStats.get().forEach((name, value) -> put(stats, "config", name, value));
    put(stats, "consul", "acl", config.access().acl().enabled() ? "enabled" : "disabled");
    put(stats, "consul", "server", config.server());
    String updateRefusal = local.view().refusal();
    if (!updateRefusal.isEmpty()) {
      put(stats, "consul", "update_refusal", updateRefusal);
    }
    if (config.server()) {
      addServerStats(stats);
    } else {
      put(stats, "consul", "known_servers", servers.servers().size());
      String refusal = catalog.refusal();
      if (!refusal.isEmpty()) {
        put(stats, "consul", "refusal", refusal);
      }
    }
    return stats;
  }

  private void addServerStats(Map<String, Map<String, String>> stats) {
    PublishedState published = catalog.published();
    boolean leads = published.leader().equals(serverAddress(config));
    // Read after the applied index, so that they are not behind it.
    LogIndexes log = servers.indexes();
    put(stats, "consul", "bootstrap", config.get(ServerKeys.EXPECT) == 1);
    put(stats, "consul", "known_datacenters", 1 + datacenters.nearestFirst().size());
    put(stats, "consul", "leader", leads);
    put(stats, "consul", "leader_addr", published.leader());
    put(stats, "raft", "applied_index", published.snapshot().index());
    put(stats, "raft", "commit_index", log.committed());
    put(stats, "raft", "last_log_index", log.last());
    put(stats, "raft", "num_peers", Math.max(0, servers.voters().size() - 1));
    put(stats, "raft", "state", leads ? "Leader" : "Follower");
    put(stats, "raft", "term", published.term());
  }

  private static void put(
      Map<String, Map<String, String>> stats, String group, String name, Object value) {
    stats.computeIfAbsent(group, _ -> new TreeMap<>()).put(name, value.toString());
  }

  @Override
  public Definitions definitions() {
    ConfigDirectories.Definitions now = definitions.get();
    SortedMap<String, List<String>> quarantined = new TreeMap<>();
    now.quarantined()
        .forEach((file, problems) ->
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
  public void collect(MetricValues metrics) {
    metrics.add(
        Metric.INFO,
        1,
        Version.CURRENT,
        config.datacenter(),
        config.nodeName(),
        config.server() ? "server" : "client");
    ConfigDirectories.Definitions now = definitions.get();
    metrics.add(Metric.DEFINITIONS, now.inEffect().size(), "in_force");
    metrics.add(Metric.DEFINITIONS, now.quarantined().size(), "quarantined");
  }

  @Override
  public MemberJson self() {
    return members.self();
  }

  @Override
  public List<MemberJson> members() {
    return members.all();
  }
}
