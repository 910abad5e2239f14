package io.discovery.generator;

import io.discovery.acl.AccessSettings;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AgentTokens;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.checks.CheckRunners;
import io.discovery.client.RemoteCatalog;
import io.discovery.client.ServerDirectory;
import io.discovery.local.LocalLoop;
import io.discovery.local.RegistrationStore;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.localstate.Settings;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.rpc.ContextExecutor;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.runtime.Scheduler;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The parts of a client agent that talk to servers: its certificate, connections, catalog and local
 * state. It has no gossip and no listeners.
 */
final class GeneratedAgent {
  /**
   * What all agents share.
   *
   * @param certificates has {@code ca.pem}, {@code crl.pem}, {@code agent.key} and {@code NODE.pem}
   * @param servers their addresses with the port
   */
  record Site(Vertx vertx, CheckRunners runners, Path certificates, Path data, List<String> servers)
      implements ServerDirectory {
    @Override
    public void onChange(Runnable changed) {}
  }

  final String name;
  final List<String> services;
  final RemoteCatalog catalog;
  private final LocalLoop local;
  private final Set<String> failing = new HashSet<>();

  GeneratedAgent(Site site, int number, List<String> services) throws IOException {
    this.services = services;
    name = "agent" + number;
    String address = "127.1.%d.%d".formatted(number / 250, 1 + number % 250);
    Path data = Files.createDirectories(site.data().resolve(name));
    UUID id = new UUID(1, number);
    PeerIdentity self = new PeerIdentity(id, null, "dc1", name, true);
    PeerConnections connections = new PeerConnections(site::vertx, address, () -> self, tls(site));
    RemoteCatalog.Access access =
        new RemoteCatalog.Access(
            new AccessSettings(true, true, false, true),
            true,
            new AgentTokens(
                new AccessConfig.Acl(false, true, false, false, "", Map.of(), false), data),
            _ -> {});
    catalog =
        new RemoteCatalog(
            Scheduler.SYSTEM,
            ContextExecutor.of(site.vertx()),
            connections,
            site,
            name,
            Duration.ofDays(1),
            access);
    Settings settings =
        new Settings(
            Node.ofAgent(name, id.toString(), address), Declaration.NONE, Duration.ZERO, number);
    local =
        new LocalLoop(
            site.vertx(),
            catalog,
            site.runners(),
            new PuppetRuns(data),
            new RegistrationStore(data, false),
            settings);
    var _ = local.start();
    Declaration own =
        new Declaration(services.stream().map(GeneratedAgent::definition).toList(), List.of());
    var _ =
        local.definitionsInEffect(
            new TreeMap<>(Map.of("services.json", own)), /* incomplete= */ false);
    var _ = catalog.ready().thenRun(local::catalogReady);
  }

  private Tls tls(Site site) throws IOException {
    UnaryOperator<String> file = each -> site.certificates().resolve(each).toString();
    TlsFiles files =
        new TlsFiles(
            file.apply("ca.pem"),
            file.apply(name + ".pem"),
            file.apply("agent.key"),
            file.apply("crl.pem"));
    return Tls.read(
        "server",
        new TlsSettings(
            files, true, true, true, Set.of("n0", "n1", "n2"), TlsSettings.PROTOCOLS, List.of()));
  }

  private static ServiceDefinition definition(String service) {
    CheckDefinition check =
        new CheckDefinition(
            service,
            service,
            "",
            service,
            CheckStatus.PASSING,
            new CheckKind.Ttl(Duration.ofDays(1)),
            Duration.ZERO,
            Duration.ZERO);
    return new ServiceDefinition(Service.of(service, service, 80, "production"), List.of(check));
  }

  /** Changes the status of a service's check, with the number of the change as its output. */
  void change(String service, long number) {
    boolean fails = failing.add(service) || !failing.remove(service);
    var _ =
        local.report(
            service, fails ? CheckStatus.CRITICAL : CheckStatus.PASSING, Long.toString(number));
  }

  /**
   * Passes the service's registry to the listener now and after each change, as DNS would get it.
   */
  void follow(String service, Consumer<Registry> listener) {
    Topic topic = new Topic.OfService(service);
    PublishedState known = catalog.published(List.of(topic));
    if (known != null) {
      listener.accept(known.snapshot().registry());
    }
    long seen = known == null ? 1 : known.snapshot().indexOf(topic);
    catalog.watch(topic, seen, () -> follow(service, listener));
  }

  /** Whether DNS could answer with instances of the service. */
  boolean answers(String service) {
    Snapshot view = catalog.viewForDns(new Topic.OfService(service));
    return view != null && view.registry().service(service).isPresent();
  }

  boolean isRegistered() {
    return catalog
            .published()
            .snapshot()
            .registry()
            .node(name)
            .map(it -> it.services().size())
            .orElse(0)
        == services.size();
  }
}
