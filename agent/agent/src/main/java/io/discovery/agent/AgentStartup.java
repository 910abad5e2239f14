package io.discovery.agent;

import io.discovery.agent.dns.DnsServer;
import io.discovery.agent.dns.UdpSockets;
import io.discovery.agent.fallback.ClusterProbe;
import io.discovery.agent.fallback.ConfigFallback;
import io.discovery.agent.info.SelfInfo;
import io.discovery.agent.risks.AgentFaults;
import io.discovery.api.HttpApi;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.backend.RecentLookups;
import io.discovery.catalog.registry.Node;
import io.discovery.checks.CheckRunners;
import io.discovery.config.AgentConfig;
import io.discovery.config.ConfigFile;
import io.discovery.config.LastGoodDefinitions;
import io.discovery.config.declarations.PolicySync;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.ListenerKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.NodeKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.local.LocalLoop;
import io.discovery.local.RegistrationStore;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.localstate.Settings;
import io.discovery.os.HeapTrimmer;
import io.discovery.os.PidFile;
import io.discovery.os.PrivateFile;
import io.discovery.os.TemporaryDirectory;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.serf.Gossip;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.telemetry.metrics.ProcessMetrics;
import io.discovery.tls.RevocationPoller;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the parts of one agent in order, and stops them in the opposite order. {@link #start} is
 * the overview of an agent: begin reading there.
 *
 * <p>{@link #start} and {@link #close} may be called by different threads. Closing during a start
 * ends the start.
 */
final class AgentStartup implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private final AgentConfig config;
  private final ConfigReload reloading;
  private final ConfigFallback fallback;
  private final ProcessExit exit;
  private final ShutdownStack parts = new ShutdownStack();
  private final MetricsCollector metrics = new MetricsCollector();
  private final RecentLookups lookups = new RecentLookups();
  private final Features features;
  private final UdpSockets dnsSockets = new UdpSockets();
  private final PidFile pid;
  private volatile @Nullable StatusReport report;

  AgentStartup(
      AgentConfig config,
      Features features,
      ConfigReload reloading,
      ConfigFallback fallback,
      ProcessExit exit) {
    this.features = features;
    this.fallback = fallback;
    this.config = config;
    this.reloading = reloading;
    this.exit = exit;
    String pidFile = config.get(NodeKeys.PID_FILE);
    pid = new PidFile(pidFile.isEmpty() ? null : Path.of(pidFile));
  }

  /**
   * Starts the agent. Each part is added to {@link #parts} with the way to stop it.
   *
   * @param beforeReady runs after all parts have started, before the agent reports that
   */
  void start(Consumer<AgentControl> beforeReady) throws IOException {
    logConfigurationProblems();
    parts.start(() -> startParts(beforeReady));
  }

  private void startParts(Consumer<AgentControl> beforeReady) throws IOException {
    // Stopped last: a process that waits until the file is removed finds the ports free.
    parts.started(pid::remove);
    bindDnsEarly();
    ListenerTls tls = ListenerTls.open(config);
    parts.started(tls::close);

    // The catalog: a replicated log on a server, connections to servers on a client agent.
    CompletableFuture<Vertx> loading =
        CompletableFuture.supplyAsync(EventLoops::create, Threads.SHARED);
    Path data = dataDirectory();
    RevocationPoller revocations = tls.revocations(config.server(), data);
    AgentBackend backend = openBackend(data, tls, loading);
    Vertx vertx = loading.join();
    Node node = node(backend);

    // The services and checks of this node, from definition files and from the HTTP API.
    PuppetRuns runs = new PuppetRuns(config.puppetStateDirectory());
    CheckRunners runners =
        new CheckRunners(
            vertx, config.puppetStateDirectory(), config.get(DnsKeys.DOMAIN), node.address());
    RegistrationStore store =
        new RegistrationStore(data, config.get(NodeKeys.SCRIPT_CHECKS_OVER_HTTP));
    LocalLoop local =
        new LocalLoop(vertx, backend.catalog(), runners, runs, store, settings(node, backend));
    CompletableFuture<?> restored = startLocal(local, backend);
    StatusReport status = new StatusReport(backend.catalog(), local, config);
    report = status;
    FirstDefinitions first = new FirstDefinitions(local);
    ConfigDirectories definitions = followDefinitions(backend, first, status, runs, data);

    // The datacenter's members, and the ports for clients and other agents.
    Gossip members = gossip(backend, tls, node, data, local);
    AgentControl control =
        new AgentControl(backend, local, definitions, members, reloading, exit, features, runs);
    DnsHost dns = DnsHost.of(Scheduler.SYSTEM, backend, node, local);
    AgentParts agent = parts(dns, node, local, definitions, first, members, control);
    List<Feature.Running> running =
        features.open(
            new Feature.Host(config, data, agent, backend.server(), vertx, runners), parts);
    HttpApi api = new HttpApi(vertx, agent, running, config.get(ListenerKeys.MAX_CONNECTIONS));
    parts.started(() -> ShutdownStack.await(api.close()));
    metrics.add(api);
    // The first response must contain the services that were registered before the restart.
    restored.join();
    Feature.Serving serving = listen(vertx, dns, api, tls, members);
    first.listening();
    // A second agent fails to bind the ports above, and so leaves the first one's file unchanged.
    pid.write();
    DatacenterMembership.join(members, config, local.statusesWritten());
    followKeysAndRevocations(backend, members, tls.servers(), revocations, data);
    running.forEach(each -> each.start(serving));
    var faults = new AgentFaults(agent, running, definitions, config.get(ServerKeys.EXPECT));
    startMonitors(backend, tls, members, local, runs, control, faults);
    parts.started(this::announceStop);
    beforeReady.accept(control);
    status.serving(first.loaded());
    status.startWatchdog(() -> probes(vertx, backend, members), parts);
    logStart();
  }

  /** For a signal without a handler, by which the agent stops and stays a member. */
  private void announceStop() {
    if (exit.isUndecided()) {
      features.stopping().join();
    }
  }

  private void bindDnsEarly() throws IOException {
    ClientListeners.bindDnsEarly(dnsSockets, config);
    parts.started(dnsSockets::close);
  }

  /** Starts the tasks that watch the agent's risks, its address and its configuration. */
  private void startMonitors(
      AgentBackend backend,
      ListenerTls tls,
      Gossip members,
      LocalLoop local,
      PuppetRuns runs,
      AgentControl control,
      AgentFaults faults)
      throws IOException {
    new AgentRisks(config, backend, tls, members, fallback).start(faults, local, metrics, parts);
    AddressFollower.start(config, members, control, parts);
    ClusterProbe cluster = new ClusterProbe(config, backend, members, local);
    Loop.Step trial = fallback.start(cluster, runs, control::restartInPlace).orElse(null);
    if (trial != null) {
      parts.run("config-trial", trial);
    }
  }

  private void logStart() {
    LOG.log(
        System.Logger.Level.INFO,
        "agent started node=%s datacenter=%s version=%s"
            .formatted(config.nodeName(), config.datacenter(), Version.CURRENT));
  }

  /** Loops that wait for a disk are left out: a restart would not help them, and would end DNS. */
  private static Map<String, Watchdog.Probe> probes(
      Vertx vertx, AgentBackend backend, Gossip members) {
    Map<String, Watchdog.Probe> probes = new TreeMap<>(backend.probes());
    probes.put("http", () -> EventLoops.probe(vertx));
    probes.put("gossip", members::coordinate);
    probes.put("timers", () -> Scheduler.SYSTEM.delay(Duration.ZERO));
    return probes;
  }

  private void logConfigurationProblems() {
    config.notices().forEach(notice -> LOG.log(System.Logger.Level.WARNING, notice.toString()));
    StartChecks.warnings(config)
        .forEach(each -> LOG.log(System.Logger.Level.WARNING, each.toString()));
    config
        .refused()
        .lines()
        .forEach(problem ->
            LOG.log(
                System.Logger.Level.ERROR,
                "configuration refused, the last good one is in effect: "
                    + problem
                    + " (fix the configuration and restart the agent)"));
  }

  /** Opens the catalog while the event loops load: a server reads its log without them. */
  private AgentBackend openBackend(Path data, ListenerTls tls, CompletableFuture<Vertx> loading)
      throws IOException {
    // Closed after the server port, whose calls they handle until the leadership is handed over.
    parts.started(() -> ShutdownStack.await(loading.join().close()));
    ServerBackend server =
        config.server()
            ? ServerBackend.open(config, features.parts(), data, tls, parts, exit::failed)
            : null;
    Vertx vertx = loading.join();
    parts.run("heap", new HeapTrimmer()::trimIfNeeded);
    return server == null ? new ClientBackend(config, data, tls, parts, vertx) : server;
  }

  /** Completes when the services of the last run are restored. */
  private CompletableFuture<?> startLocal(LocalLoop local, AgentBackend backend)
      throws IOException {
    local.submitBy(backend::submitOwn);
    backend.awaitOwnStatuses(local.statusesWritten());
    CompletableFuture<?> restored = local.start().toCompletableFuture();
    var _ = backend.ready().thenRun(local::catalogReady);
    parts.started(() -> ShutdownStack.await(local.stop()));
    return restored;
  }

  /** Reads the definition files and watches them for changes. */
  private ConfigDirectories followDefinitions(
      AgentBackend backend,
      FirstDefinitions local,
      StatusReport status,
      PuppetRuns puppetRuns,
      Path data)
      throws IOException {

    // If the configuration is refused, its last good files also provide definitions and watches.
    List<ConfigFile> lastGood =
        new ArrayList<>(config.refused().isEmpty() ? List.of() : config.files());
    LastGoodDefinitions stored = new LastGoodDefinitions(Scheduler.SYSTEM, data);
    parts.started(stored::close);
    lastGood.addAll(stored.read());
    PolicySync policies = new PolicySync(backend.catalog(), config.nodeName(), config.server());
    parts.started(policies::close);
    var _ = backend.ready().thenRunAsync(policies::caughtUp, Threads.SHARED);

    ConfigDirectories directories =
        ConfigDirectories.start(
            config.sources(),
            config.format(),
            lastGood,
            features.schema(),
            config.get(NodeKeys.SETTLE_REMOVED),
            puppetRuns::live,
            definitions -> {
              local.inEffect(definitions.inEffect(), definitions.incomplete());
              stored.keep(definitions.lastGood());
              features.use(definitions.followed());
              policies.use(definitions.policies());

              backend.use(definitions.followed());
              status.definitionsChanged(definitions.quarantined().size());
            });
    parts.started(directories::close);
    return directories;
  }

  private Gossip gossip(
      AgentBackend backend, ListenerTls tls, Node node, Path data, LocalLoop local)
      throws IOException {
    DatacenterMembership.MemberListener listener = backend.memberListener(node);
    AgentAdmission admission = new AgentAdmission(config, backend, tls.servers());
    Gossip members =
        DatacenterMembership.gossip(
            config,
            node.id(),
            data,
            admission.gossipAccess(),
            local::view,
            all -> {
              listener.changed(all);
              local.members(all.size());
            },
            exit::failed);
    parts.started(members::close);
    admission.attach(members);
    return members;
  }

  /** In this order, so that the first download of revocations can cause a rotation of the key. */
  private void followKeysAndRevocations(
      AgentBackend backend,
      Gossip members,
      @Nullable Tls tls,
      @Nullable RevocationPoller revocations,
      Path data)
      throws IOException {
    if (tls != null && members.encryption().isManaged()) {
      backend.followKeys(members, tls, data, parts);
    }
    if (revocations != null) {
      parts.started(revocations::close);
      revocations.start();
    }
  }

  private AgentParts parts(
      DnsHost dns,
      Node node,
      LocalLoop local,
      ConfigDirectories definitions,
      FirstDefinitions first,
      Gossip members,
      AgentControl control) {
    AgentBackend backend = dns.backend();
    SelfInfo self =
        new SelfInfo(
            config,
            node.id(),
            backend,
            members,
            local,
            definitions::definitions,
            fallback::stats,
            new SelfInfo.Loading(first.loaded(), first.loadedOrOverdue()));
    List.of(new ProcessMetrics(), self, local, members, backend.access()).forEach(metrics::add);
    backend.addTo(metrics);
    return new AgentParts(
        ClientListeners.apiSettings(config),
        backend,
        self,
        members,
        local,
        ServiceExplainer.of(
            config,
            backend.catalog(),
            local,
            () -> definitions.definitions().quarantined(),
            self::hasLeft,
            dns.stored()::withoutServers),
        control,
        metrics,
        lookups);
  }

  private Settings settings(Node node, AgentBackend backend) {
    return new Settings(
        node,
        backend.ownServices(),
        config.get(NodeKeys.SETTLE_NEW),
        config.get(NodeKeys.SETTLE_RUN),
        // Always the same, so that the checks of a node keep their offsets after a restart.
        node.name().hashCode(),
        config.get(NodeKeys.DISCARD_OUTPUT) ? 0 : config.get(NodeKeys.OUTPUT_MAX_SIZE));
  }

  private Feature.Serving listen(
      Vertx vertx, DnsHost host, HttpApi api, ListenerTls tls, Gossip members) throws IOException {
    ClientListeners.http(api, config, tls.https());
    DnsServer dns = ClientListeners.dns(vertx, dnsSockets, host, config, members, metrics, lookups);
    if (dns != null) {
      parts.started(dns::close);
      metrics.add(dns);
    }
    host.backend().listen(api, members);
    AddressFile.OF_HOST.publish(config, parts);
    return new Feature.Serving(api, api.loop(), api::reads, dns == null ? _ -> {} : dns);
  }

  private Path dataDirectory() throws IOException {
    if (!config.temporary()) {
      fallback.requireData();
      // It may contain secrets. An existing directory keeps its mode.
      if (!Files.isDirectory(config.dataDirectory())) {
        PrivateFile.createDirectories(config.dataDirectory());
      }
      return config.dataDirectory();
    }
    Path temporary = TemporaryDirectory.create();
    parts.started(() -> TemporaryDirectory.remove(temporary));
    return temporary;
  }

  private Node node(AgentBackend backend) {
    String nodeId = config.get(NodeKeys.ID).isEmpty() ? backend.id() : config.get(NodeKeys.ID);
    Node plain = Node.ofAgent(config.nodeName(), nodeId, config.advertiseAddress());
    SortedMap<String, String> addresses = new TreeMap<>(plain.taggedAddresses());
    addresses.putAll(config.get(NetworkKeys.TAGGED_ADDRESSES));
    SortedMap<String, String> meta = new TreeMap<>(plain.meta());
    meta.putAll(config.get(NodeKeys.META));
    return new Node(config.nodeName(), nodeId, config.advertiseAddress(), addresses, meta);
  }

  @Override
  public void close() {
    StatusReport status = report;
    // systemd would kill a process that says it stops and then goes on.
    if (status != null && !exit.isRestart()) {
      status.stopping();
    }
    parts.stop();
    LOG.log(System.Logger.Level.INFO, "agent stopped");
  }
}
