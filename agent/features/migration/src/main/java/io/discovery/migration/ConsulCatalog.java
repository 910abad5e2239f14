package io.discovery.migration;

import io.discovery.api.http.PercentEncoding;
import io.discovery.catalog.mirror.ConsulNode;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.command.Response;
import io.discovery.migration.consul.ConsulClient;
import io.discovery.migration.consul.ConsulFailure;
import io.discovery.migration.consul.ConsulJson;
import io.discovery.migration.consul.ConsulJson.CheckEntry;
import io.discovery.migration.consul.ConsulJson.InstanceEntry;
import io.discovery.migration.consul.ConsulJson.NodeEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The catalog behind one Consul agent. Each call asks for the indexes of checks, services and
 * nodes, and reads only the lists that have changed. All reads go through Consul's leader: a server
 * without one may have lost its data. Used by one thread, and discarded after a failure.
 *
 * <p>The three lists are not from the same moment, so their order matters. Checks come first; if a
 * service has changed since, all instances are read together with their checks, so none appears
 * without its failing check. Nodes come last, so a node that leaves meanwhile is seen as having
 * left, and not as having lost its services.
 */
final class ConsulCatalog {
  /** Each name takes one request whenever any service changes. */
  static final int MAX_SERVICES = 10_000;

  /** Most nodes and instances together; the leader holds them in addition to the catalog. */
  static final int MAX_ENTRIES = 200_000;

  /** Selects nothing, so that only the index is sent. */
  private static final String NOTHING = "?node-meta=discovery-mirror:none";

  private static final String CHECKS = "/v1/health/state/any";
  private static final String SERVICES = "/v1/catalog/services";
  private static final String NODES = "/v1/catalog/nodes";

  private final ConsulClient consul;
  private final Map<String, Long> indexes = new HashMap<>();

  /** By the folded name of the node, then by id. */
  private final Map<String, Map<String, Check>> checks = new HashMap<>();

  private final Map<String, Map<String, Service>> services = new HashMap<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private Map<String, ConsulNode> last = Map.of();
  private int instances;

  ConsulCatalog(ConsulClient consul) {
    this.consul = consul;
  }

  String address() {
    return consul.address();
  }

  /** The services that Consul lists, but does not answer for. */
  List<String> skipped() {
    return List.copyOf(skipped);
  }

  /** Returns the nodes by folded name; the same object as before if nothing has changed. */
  Map<String, ConsulNode> read() throws ConsulFailure {
    if (indexes.isEmpty()) {
      consul.requireConsul();
    }
    boolean changed = false;
    if (hasChanged(CHECKS)) {
      checks.clear();
      consul.list(CHECKS, CheckEntry.class).forEach(this::add);
      changed = true;
    }
    if (hasChanged(SERVICES)) {
      readServices();
      changed = true;
    }
    if (hasChanged(NODES)) {
      nodes.clear();
      consul.list(NODES, NodeEntry.class).forEach(each -> nodes.add(each.mirrored()));
      changed = true;
    }
    if (changed) {
      // Another agent may have taken the port between two requests.
      consul.requireConsul();
      last = combined();
    }
    return last;
  }

  private boolean hasChanged(String path) throws ConsulFailure {
    Long index = consul.get(path + NOTHING, Response::index);
    return index == 0 || !index.equals(indexes.put(path, index));
  }

  private void add(CheckEntry check) {
    checksOf(check.node()).put(check.checkId(), check.mirrored());
  }

  private Map<String, Check> checksOf(String node) {
    return checks.computeIfAbsent(FoldedNames.fold(node), _ -> new TreeMap<>());
  }

  private void readServices() throws ConsulFailure {
    Set<String> names = new TreeSet<>(consul.get(SERVICES, ConsulJson::services).keySet());
    requireAtMost(names.size(), MAX_SERVICES, "services");
    services.clear();
    skipped.clear();
    instances = 0;
    for (String name : names) {
      for (InstanceEntry entry : instancesOf(name)) {
        if (entry.service().kind().isEmpty()) {
          String node = entry.node().node();
          Service service = entry.service().mirrored();
          services
              .computeIfAbsent(FoldedNames.fold(node), _ -> new TreeMap<>())
              .put(service.id(), service);
          checksOf(node).values().removeIf(each -> each.serviceId().equals(service.id()));
          entry.checks().forEach(this::add);
          requireAtMost(++instances, MAX_ENTRIES, "instances");
        }
      }
    }
  }

  private List<InstanceEntry> instancesOf(String name) throws ConsulFailure {
    try {
      return consul.list("/v1/health/service/" + PercentEncoding.encode(name), InstanceEntry.class);
    } catch (ConsulFailure e) {
      if (!e.isOfName()) {
        throw e;
      }
      skipped.add(name);
      return List.of();
    }
  }

  private Map<String, ConsulNode> combined() throws ConsulFailure {
    // Consul always has its servers. It filters lists by the token without an error.
    if (nodes.isEmpty() || services.isEmpty()) {
      throw new ConsulFailure(
          ("Consul at %s returns an empty list of nodes or services; use a Consul token that may"
                  + " read all nodes and services")
              .formatted(address()));
    }
    requireAtMost(nodes.size() + instances, MAX_ENTRIES, "nodes and instances");
    Map<String, ConsulNode> all = new HashMap<>();
    for (Node node : nodes) {
      String name = FoldedNames.fold(node.name());
      all.put(
          name,
          new ConsulNode(
              node,
              List.copyOf(services.getOrDefault(name, Map.of()).values()),
              List.copyOf(checks.getOrDefault(name, Map.of()).values())));
    }
    return all;
  }

  private void requireAtMost(int count, int most, String what) throws ConsulFailure {
    if (count > most) {
      throw new ConsulFailure(
          ("Consul at %s has more than %d %s, too many to mirror; use a token"
                  + " that is restricted to a part of the catalog")
              .formatted(address(), most, what));
    }
  }
}
