package io.discovery.catalog;

import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.registry.ServiceAddress;
import io.discovery.catalog.sessions.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Entries and commands for tests, with usual values for all that a test does not name. */
public final class Samples {
  private Samples() {}

  /** An instance on port 80 whose id is its name. */
  public static Service service(String name, String... tags) {
    return Service.of(name, name, 80, tags);
  }

  public static Service at(String address, Service s) {
    return with(s, address, s.taggedAddresses(), s.meta());
  }

  public static Service tagged(Map<String, ServiceAddress> addresses, Service s) {
    return with(s, s.address(), addresses, s.meta());
  }

  public static Service withMeta(Map<String, String> meta, Service s) {
    return with(s, s.address(), s.taggedAddresses(), meta);
  }

  /** The service with a protect threshold, percent. */
  public static Service protectedAt(int threshold, Service s) {
    return withMeta(Map.of(InstanceSelection.THRESHOLD, "" + threshold), s);
  }

  private static Service with(
      Service s, String address, Map<String, ServiceAddress> tagged, Map<String, String> meta) {
    return new Service(
        s.id(),
        s.name(),
        s.tags(),
        address,
        s.port(),
        new TreeMap<>(tagged),
        new TreeMap<>(meta),
        s.weights(),
        s.enableTagOverride());
  }

  /** A check without texts whose name is its id, of a service whose name is its id. */
  public static Check check(String id, String service, String type, CheckStatus status) {
    return new Check(id, id, status, "", "", service, service, List.of(), type, 0);
  }

  /** The check of a machine that is alive. */
  public static Check alive() {
    return new Check(Check.SERF_HEALTH, "", CheckStatus.PASSING, "", "", "", "", List.of(), "", 0);
  }

  /** A session without a lock delay and a TTL. */
  public static Session session(String id, String node, String... nodeChecks) {
    return session(id, node, List.of(nodeChecks), Duration.ZERO, Duration.ZERO);
  }

  public static Session session(
      String id, String node, List<String> nodeChecks, Duration lockDelay, Duration ttl) {
    String text = ttl.isZero() ? "" : ttl.toSeconds() + "s";
    List<String> none = List.of();
    return new Session(
        id, "", node, nodeChecks, none, none, lockDelay, Session.Behavior.RELEASE, text, ttl);
  }

  /** Registers a node without an id, and services without checks. */
  public static Command.Register register(String node, String address, Service... services) {
    Node machine = new Node(node, "", address, new TreeMap<>(), new TreeMap<>());
    return new Command.Register(machine, false, List.of(services), List.of());
  }

  /** The state after the commands, at the cluster time 0. */
  public static Snapshot after(Snapshot before, Command... commands) {
    Snapshot state = before;
    for (Command each : commands) {
      state = Apply.apply(state, state.index() + 1, 0, each).next();
    }
    return state;
  }
}
