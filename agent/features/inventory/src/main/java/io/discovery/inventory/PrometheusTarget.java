package io.discovery.inventory;

import io.discovery.os.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An instance as a target group of Prometheus' {@code http_sd}. */
final class PrometheusTarget {
  private static final String PREFIX = "__meta_discovery_";

  private PrometheusTarget() {}

  /** Empty if the instance cannot be scraped. One invalid label would fail the whole list. */
  static Optional<Map<String, Object>> of(Member of) {
    if (of.port() == 0 || !Member.isHost(of.address())) {
      return Optional.empty();
    }
    Map<String, String> labels = new TreeMap<>(Map.of("node", of.node(), "service", of.service()));
    of.meta().forEach((key, value) -> labels.put(PREFIX + "meta_" + Member.word(key), value));
    of.nodeMeta()
        .forEach((key, value) -> labels.put(PREFIX + "node_meta_" + Member.word(key), value));
    labels.put(PREFIX + "tags", "," + String.join(",", of.tags()) + ",");
    labels.put(PREFIX + "id", of.id());
    labels.put(PREFIX + "datacenter", of.datacenter());
    labels.put(PREFIX + "node_address", of.nodeAddress());
    labels.put(PREFIX + "health", of.health());
    return Optional.of(
        new TreeMap<>(
            Map.of(
                "targets",
                List.of(new HostPort(of.address(), of.port()).toString()),
                "labels",
                labels)));
  }
}
