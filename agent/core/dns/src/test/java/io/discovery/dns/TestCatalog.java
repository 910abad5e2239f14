package io.discovery.dns;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.registry.Weights;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** A catalog for tests, which is changed by commands. */
public final class TestCatalog {
  private Snapshot snapshot = Snapshot.EMPTY;

  public Snapshot snapshot() {
    return snapshot;
  }

  public TestCatalog withAllFeatures() {
    snapshot = Apply.configured(snapshot, snapshot.index() + 1, FeatureLevel.SUPPORTED);
    return this;
  }

  public Registry registry() {
    return snapshot.registry();
  }

  public TestCatalog node(String name, String address) {
    return node(name, address, Map.of());
  }

  public TestCatalog node(String name, String address, Map<String, String> meta) {
    return apply(new Command.Register(nodeOf(name, address, meta), false, List.of(), List.of()));
  }

  public TestCatalog service(String node, Service service) {
    return apply(
        new Command.Register(nodeOf(node, "", Map.of()), true, List.of(service), List.of()));
  }

  /** A node with tagged addresses, written as {@code role=address} with spaces between them. */
  public TestCatalog taggedNode(String name, String address, String tagged) {
    Node node = new Node(name, "", address, roles(tagged), new TreeMap<>());
    return apply(new Command.Register(node, false, List.of(), List.of()));
  }

  /** The same for an instance. Its port is 80, that of its tagged addresses 8080. */
  public TestCatalog taggedService(String node, String name, String address, String tagged) {
    SortedMap<String, ServiceAddress> all = new TreeMap<>();
    roles(tagged).forEach((role, each) -> all.put(role, new ServiceAddress(each, 8080)));
    return service(node, Samples.tagged(all, at(address, name, 80)));
  }

  private static SortedMap<String, String> roles(String tagged) {
    SortedMap<String, String> roles = new TreeMap<>();
    for (String each : tagged.split(" ", -1)) {
      if (!each.isEmpty()) {
        roles.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
      }
    }
    return roles;
  }

  /** A node with one healthy instance on it. */
  public TestCatalog instance(
      String node, String address, String service, int port, String... tags) {
    return node(node, address).service(node, Service.of(service, service, port, tags));
  }

  public TestCatalog check(String node, String serviceId, CheckStatus status) {
    Check check =
        new Check("check:" + serviceId, "", status, "", "", serviceId, "", List.of(), "tcp", 0);
    return apply(new Command.Register(nodeOf(node, "", Map.of()), true, List.of(), List.of(check)));
  }

  public TestCatalog withoutService(String node, String id) {
    return apply(new Command.DeregisterService(node, id));
  }

  public TestCatalog withoutNode(String node) {
    return apply(new Command.DeregisterNode(node));
  }

  public TestCatalog put(String key) {
    return apply(new Command.KvPut(key, new byte[] {1}, 0, OptionalLong.empty()));
  }

  public TestCatalog apply(Command command) {
    snapshot = Samples.after(snapshot, command);
    return this;
  }

  /** An instance with an address of its own. */
  public static Service at(String address, String name, int port) {
    return with(Service.of(name, name, port), name, address, Weights.DEFAULT);
  }

  public static Service weighted(String name, int port, Weights weights) {
    return with(Service.of(name, name, port), name, "", weights);
  }

  public static Service called(String id, Service service) {
    return with(service, id, service.address(), service.weights());
  }

  private static Service with(Service s, String id, String address, Weights weights) {
    return new Service(
        id,
        s.name(),
        s.tags(),
        address,
        s.port(),
        s.taggedAddresses(),
        s.meta(),
        weights,
        s.enableTagOverride());
  }

  private static Node nodeOf(String name, String address, Map<String, String> meta) {
    return new Node(name, "", address, new TreeMap<>(), new TreeMap<>(meta));
  }
}
