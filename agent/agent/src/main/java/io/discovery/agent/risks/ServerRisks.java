package io.discovery.agent.risks;

import io.discovery.catalog.StateSize;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.leader.GossipOutage;
import io.discovery.catalog.registry.Registry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes the risks that servers see. Each method returns an empty text if there is none. */
public final class ServerRisks {
  /** Longer than a server takes to receive a snapshot. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(15);

  private static final int FULL_PERCENT = 80;
  private static final int NAMED = 3;

  private ServerRisks() {}

  /**
   * See {@link Risk#LAG}.
   *
   * @param delay for how long this server has waited for its disk, or has been behind the others
   */
  public static String lag(Duration delay, Path data) {
    return delay.compareTo(MAX_DELAY) < 0
        ? ""
        : "This server's Raft log has been lagging for more than %d s. Check the disk of %s, and the load of the machine."
            .formatted(MAX_DELAY.toSeconds(), data);
  }

  /**
   * See {@link Risk#GOSSIP}.
   *
   * @param port of gossip
   */
  public static String gossip(Registry registry, int port) {
    long kept = registry.nodes().values().stream().filter(GossipOutage::isKept).count();
    return kept == 0
        ? ""
        : ("Gossip does not reach %d of the machines. They still call the servers, so they"
                + " stay in DNS. Open port %d for UDP and TCP between all machines; \"discovery"
                + " members\" on the leader shows the affected machines as failed.")
            .formatted(kept, port);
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
    return ("The state takes %d %% of state_max_mb. Keys take %d %%%s; nodes, services and checks"
            + " take %d %%. Delete unused entries, or raise state_max_mb on all servers.")
        .formatted(
            percent(size.total(), limit),
            percent(size.keys(), limit),
            namesKeys ? largestPrefixes(keys, limit) : "",
            percent(size.registry(), limit));
  }

  private static String largestPrefixes(KvStore keys, long limit) {
    Map<String, Long> bytes = new TreeMap<>();
    keys.entries()
        .forEach(
            (key, entry) ->
                bytes.merge(
                    key.substring(0, key.indexOf('/') + 1), StateSize.bytes(entry), Long::sum));
    return bytes.isEmpty()
        ? ""
        : bytes.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(NAMED)
            .map(
                each ->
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
