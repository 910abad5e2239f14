package io.discovery.agent.risks;

import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.leader.Doubt;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.Instance;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.document.text.Phrases;
import io.discovery.os.HostPort;
import io.discovery.runtime.Scheduler;
import io.discovery.server.ReplicaSources;
import io.discovery.server.ServerCluster;
import io.discovery.server.replica.ReplicatedCatalog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Describes the risks that servers see. Each method returns an empty text if there is none. */
public final class ServerRisks {
  /** Longer than a server takes to receive a snapshot. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(15);

  private static final Duration MAX_UNHEALTHY = Duration.ofSeconds(30);

  private static final int FULL_PERCENT = 80;
  private static final int NAMED = 3;

  private ServerRisks() {}

  /**
   * Returns the sources for a {@link RiskMonitor}.
   *
   * @param limit of the state, bytes
   */
  public static Map<Risk, Supplier<String>> of(
      AgentConfig config,
      ServerCluster cluster,
      ReplicaSources sources,
      ReplicatedCatalog catalog,
      Supplier<SortedMap<String, Doubt>> doubts,
      long limit) {
    Supplier<Snapshot> state = () -> catalog.published().snapshot();
    int port = config.get(NetworkKeys.SERVER_PORT);
    Lasting unhealthy = new Lasting();
    return Map.of(
        Risk.LAG,
        () ->
            replication(
                cluster,
                sources.relayDuration(),
                state.get().registry().instances(config.get(ServerKeys.SERVICE)),
                unhealthy,
                config,
                port),
        Risk.GOSSIP,
        () -> HealthRisks.gossip(state.get().registry(), config.get(NetworkKeys.GOSSIP_PORT)),
        Risk.QUOTA,
        () -> quota(state.get().kv(), catalog.size(), limit, !config.access().acl().enabled()),
        Risk.DUPLICATE,
        () -> duplicate(cluster.names().duplicates()),
        Risk.SILENT,
        () -> HealthRisks.silent(doubts.get(), state.get().registry(), port));
  }

  /** The leader speaks for a server that cannot get its own report through. */
  private static String replication(
      ServerCluster cluster,
      Duration relayed,
      List<Instance> servers,
      Lasting unhealthy,
      AgentConfig config,
      int port) {
    Path data = config.dataDirectory();
    List<String> others =
        unhealthy.step(
            Scheduler.SYSTEM.nanos(), cluster.membership().unhealthy(), MAX_UNHEALTHY.toNanos());
    String own =
        relayed.compareTo(MAX_DELAY) < 0
            ? lag(config.nodeName(), cluster.local().delay(), data)
            : cutOff(data, port);
    return others.isEmpty() || !own.isEmpty()
        ? own
        : ("These servers are running, but do not keep up with the leader: %s. Check"
                + " their disks, and check that packets, including large ones, pass between"
                + " them and the leader.")
            .formatted(named(others.stream().map(each -> nodeAt(each, servers)).toList()));
  }

  /** Raft knows servers only by their addresses. */
  private static String nodeAt(String address, List<Instance> servers) {
    HostPort at = HostPort.of(address);
    return servers.stream()
        .filter(each -> each.service().value().port() == at.port())
        .map(each -> each.node().value())
        .filter(node -> node.address().equals(at.host()))
        .map(node -> node.name() + " (" + address + ")")
        .findFirst()
        .orElse(address);
  }

  private static String cutOff(Path data, int port) {
    return ("This server has no leader, although other servers have one. Check the free"
            + " space in %s, and check that packets, including large ones, pass between"
            + " this server and the leader on port %d.")
        .formatted(data, port);
  }

  private static String duplicate(List<String> nodes) {
    return nodes.isEmpty()
        ? ""
        : ("A second machine uses the node name of %s, so the second machine's"
                + " services are not registered. The agent log on that node shows the addresses of"
                + " both machines. Change node_name on one of the two machines.")
            .formatted(named(nodes));
  }

  static String named(List<String> nodes) {
    return Phrases.list(nodes, NAMED);
  }

  /**
   * See {@link Risk#LAG}.
   *
   * @param delay for how long this server has waited for its disk, or has been behind the others
   */
  private static String lag(String node, Duration delay, Path data) {
    return delay.compareTo(MAX_DELAY) < 0
        ? ""
        : ("The Raft log of %s has been lagging for more than %d s. Check that machine's load and"
                + " the disk that holds %s. The disk hangs if \"top -H\" keeps showing the thread"
                + " raft-log in state D.")
            .formatted(node, MAX_DELAY.toSeconds(), data);
  }

  /**
   * See {@link Risk#QUOTA}.
   *
   * @param namesKeys whether those who read checks may also list all keys
   */
  public static String quota(KvStore keys, StateSize size, long limit, boolean namesKeys) {
    if (percent(size.total(), limit) < FULL_PERCENT) {
      return "";
    }
    return ("The cluster's data takes %d %% of state_max_mb. Keys take %d %%%s; nodes,"
            + " services and checks take %d %%. Delete unused entries, or raise"
            + " state_max_mb on all servers.")
        .formatted(
            percent(size.total(), limit),
            percent(size.keys(), limit),
            namesKeys ? largestPrefixes(keys, limit) : "",
            percent(size.registry(), limit));
  }

  private static String largestPrefixes(KvStore keys, long limit) {
    Map<String, Long> bytes = new TreeMap<>();
    keys.entries()
        .forEach((key, entry) ->
            bytes.merge(key.substring(0, key.indexOf('/') + 1), EntrySize.bytes(entry), Long::sum));
    return bytes.isEmpty()
        ? ""
        : bytes.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(NAMED)
            .map(each ->
                "%s %d %%"
                    .formatted(
                        each.getKey().isEmpty() ? "no prefix" : '"' + each.getKey() + '"',
                        percent(each.getValue(), limit)))
            .collect(Collectors.joining(", ", " (", ")"));
  }

  private static long percent(long part, long whole) {
    return 100 * part / whole;
  }
}
