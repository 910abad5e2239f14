package io.discovery.agent;

import io.discovery.agent.dns.LastKnown;
import io.discovery.agent.info.PeerInfo;
import io.discovery.agent.info.SelfInfo;
import io.discovery.agent.members.GossipSample;
import io.discovery.agent.members.KeyDistributor;
import io.discovery.agent.members.KeyRotationLoop;
import io.discovery.agent.members.Reconciler;
import io.discovery.agent.risks.ServerRisks;
import io.discovery.api.HttpApi;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.LeaderRetry;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.PublishedState;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.InitialManagementToken;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.sessions.Renewals;
import io.discovery.backend.sessions.SessionKeeper;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.leader.Doubt;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.config.keys.ServerKeys;
import io.discovery.config.schema.FollowedValues;
import io.discovery.datacenters.DatacenterKeys;
import io.discovery.datacenters.ServerDatacenters;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.rpc.PeerConnections;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.server.ConfirmedLeadership;
import io.discovery.server.ConnectedAgents;
import io.discovery.server.ReplicaSources;
import io.discovery.server.RpcServices;
import io.discovery.server.ServerCluster;
import io.discovery.server.ServerMember;
import io.discovery.server.ServerStatusReporter;
import io.discovery.server.SessionRenewals;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The backend of a server: its replicated log and the connections to the other servers. */
final class ServerBackend implements AgentBackend {
  /** A new server asks to join once a second. */
  private static final Duration CERTNAMES_STEP = Duration.ofMillis(500);

  private final AgentConfig config;
  private final ShutdownStack parts;
  private final ServerCluster cluster;
  private final ReplicatedCatalog catalog;
  private final ConfirmedLeadership leadership;
  private final ReplicaSources sources;
  private final PeerInfo peers;
  private final ClientAuthorization authorization;
  private final ServerDatacenters datacenters;
  private final SessionKeeper sessions;
  private final Renewals renewals;
  private final @Nullable Tls serverTls;

  /** Whether no reachable server has a lower address. */
  private volatile boolean firstReachable = true;

  private @Nullable KeyDistributor distributor;
  private volatile Supplier<CompletableFuture<Boolean>> gossipIsolated =
      () -> CompletableFuture.completedFuture(false);
  private volatile Supplier<SortedMap<String, Doubt>> doubts = Collections::emptySortedMap;

  private ServerBackend(
      AgentConfig config,
      ShutdownStack parts,
      ServerCluster cluster,
      AccessFiles access,
      ListenerTls tls,
      Path data) {
    this.config = config;
    this.parts = parts;
    this.cluster = cluster;
    serverTls = tls.servers();
    catalog = cluster.catalog();
    sources =
        new ReplicaSources(
            Scheduler.SYSTEM,
            cluster.connections(),
            Scheduler.SYSTEM.thread("leader-topics"),
            catalog,
            config.get(DnsKeys.MAX_STALE));
    leadership = new ConfirmedLeadership(catalog, SelfInfo.serverAddress(config));
    peers = new PeerInfo(cluster, catalog);
    ServerIdentities identities =
        new ServerIdentities(catalog, config.datacenter(), config.access(), access.tokens());
    authorization =
        new ClientAuthorization(
            access.control(identities, serverTls),
            identities,
            catalog,
            config.get(ServerKeys.SERVICE));
    datacenters =
        new ServerDatacenters(
            ServerSetup.datacenterSettings(config, tls, data),
            cluster::rpcVertx,
            cluster.local()::identity,
            cluster.connections(),
            catalog,
            authorization.access());
    sessions = new SessionKeeper(Scheduler.SYSTEM, catalog, leadership);
    renewals =
        new SessionRenewals(cluster.leader(), catalog, sessions, new LeaderRetry(Scheduler.SYSTEM));
  }

  /**
   * Opens the log, or searches for the cluster if there is none. Blocks.
   *
   * @param fatal called with the reason and the remedy if the process must stop
   */
  static ServerBackend open(
      AgentConfig config,
      Parts replicated,
      Path data,
      ListenerTls tls,
      ShutdownStack parts,
      Consumer<String> fatal)
      throws IOException {
    AccessFiles access = AccessFiles.open(config.access(), data, parts);
    ServerCluster cluster = ServerSetup.cluster(config, replicated, data, tls, parts, fatal);
    ServerBackend opened = new ServerBackend(config, parts, cluster, access, tls, data);
    parts.started(opened.catalog::close);
    parts.started(cluster::handOver);

    parts.started(opened.datacenters::close);
    cluster.start();
    parts.started(opened.sources::close);
    if (opened.catalog.log() == null && config.get(ServerKeys.EXPECT) != 1) {
      opened.sources.choice().startedEmpty();
    }
    opened.sources.start();
    opened.sessions.start();
    parts.started(() -> ShutdownStack.await(opened.sessions.stop()));
    AccessConfig.Acl acl = config.access().acl();
    if (acl.enabled() && !acl.initialManagement().isEmpty()) {
      LeaderTask token =
          InitialManagementToken.task(opened.catalog, opened.leadership, acl.initialManagement());
      parts.started(token::close);
      token.wake();
    }
    Tls certificate = tls.servers();
    if (certificate != null && config.access().certnames()) {
      Loop loop = Scheduler.SYSTEM.loop("certnames", () -> opened.followCertnames(certificate));
      parts.started(loop::close);
      loop.wake();
    }
    return opened;
  }

  /** Records this server's certname, and adopts those of the others. */
  private Duration followCertnames(Tls certificate) {
    PublishedState published = catalog.published();
    if (published.knownLeader() && catalog.caughtUp().toCompletableFuture().isDone()) {
      cluster.connections().servers().replace(published.snapshot().owners().servers());
      authorization.identities().owners().server(config.nodeName(), certificate.certname());
    }
    return CERTNAMES_STEP;
  }

  @Override
  public CatalogAccess catalog() {
    return catalog;
  }

  @Override
  public ServerDatacenters datacenters() {
    return datacenters;
  }

  @Override
  public AccessControl access() {
    return authorization.access();
  }

  @Override
  public AnswerSources sources() {
    return sources;
  }

  @Override
  public LastKnown lastKnown() {
    return LastKnown.ofServer(
        Scheduler.SYSTEM, catalog, sources.choice(), authorization.identities());
  }

  @Override
  public CompletionStage<?> ready() {
    return catalog.caughtUp();
  }

  @Override
  public String id() {
    return cluster.local().self().toString();
  }

  @Override
  public ServerView servers() {
    return peers;
  }

  @Override
  public CompletionStage<?> leave(boolean force) {
    return cluster.leave(force);
  }

  @Override
  public Renewals renewals() {
    return renewals;
  }

  @Override
  public Map<String, Watchdog.Probe> probes() {
    return Map.of(
        "rpc",
        () -> EventLoops.probe(cluster.rpcVertx()),
        "raft",
        () -> CompletableFuture.runAsync(() -> {}, cluster.connections().eventLoop()));
  }

  @Override
  public Map<Risk, Supplier<String>> risks() {
    return ServerRisks.of(
        config,
        cluster,
        sources,
        catalog,
        () -> doubts.get(),
        ServerSetup.stateLimit(config).bytes());
  }

  @Override
  public CompletionStage<CatalogAccess.Applied> submitOwn(Command command) {
    return sources.submit(command);
  }

  @Override
  public void awaitOwnStatuses(CompletionStage<?> written) {
    sources.awaitOwnStatuses(written);
  }

  @Override
  public void acceptServers(Set<String> certnames) throws IOException {
    if (serverTls != null) {
      authorization.identities().acceptServers(certnames);
      serverTls.acceptServers(certnames);
    }
  }

  @Override
  public void addTo(MetricsCollector metrics) {
    metrics.add(cluster);
    metrics.add(catalog);
    metrics.add(datacenters);
  }

  @Override
  public @Nullable RequestForwarder serverForwarder() {
    return null;
  }

  @Override
  public RequestForwarder agentForwarder() {
    return cluster.agents();
  }

  @Override
  public Feature.Server server() {
    return new Feature.Server(
        leadership,
        () -> firstReachable,
        cluster.local()::isStalled,
        cluster.applied(),
        cluster.earlier());
  }

  @Override
  public void use(FollowedValues keys) {

    datacenters.declare(keys.get(DatacenterKeys.DECLARED).all());
  }

  /** A server registers itself as a service, so that clients find it through DNS. */
  @Override
  public Declaration ownServices() {
    Service service =
        Service.of(
            config.get(ServerKeys.SERVICE),
            config.get(ServerKeys.SERVICE),
            config.get(NetworkKeys.SERVER_PORT));
    return new Declaration(List.of(new ServiceDefinition(service, List.of())), List.of());
  }

  /** While this server leads, it updates the catalog to the status of the members. */
  @Override
  public DatacenterMembership.MemberListener memberListener(Node self) throws IOException {
    Reconciler reconciler =
        new Reconciler(
            Scheduler.SYSTEM,
            catalog,
            leadership,
            self,
            config.datacenter(),
            new HealthTrust(
                config.get(MemberKeys.RECONNECT_TIMEOUT), config.get(ServerKeys.SERVICE)),
            cluster.contacts()::everywhere,
            () -> gossipIsolated.get());
    parts.started(reconciler::close);
    doubts = reconciler::doubts;
    reconciler.start(peers);
    return members -> {
      List<ServerMember> servers = DatacenterMembership.servers(members, config.datacenter());
      cluster.membership().found(servers, DatacenterMembership.addresses(members));
      firstReachable =
          servers.stream()
              .noneMatch(each ->
                  each.memberStatus() == MemberStatus.ALIVE
                      && each.address().compareTo(SelfInfo.serverAddress(config)) < 0);
      cluster.names().found(DatacenterMembership.living(members));
      cluster.oldAgents().found(DatacenterMembership.versions(members));
      reconciler.found(members);
    };
  }

  @Override
  public void listen(HttpApi api, Gossip members) throws IOException {
    gossipIsolated =
        () -> GossipSample.isIsolated(members, config.nodeName(), Scheduler.SYSTEM.random());
    ConnectedAgents agents = cluster.agents();
    agents.answerBy(api);
    ServerStatusReporter status =
        new ServerStatusReporter(
            cluster.local(), catalog, sources, datacenters, config.get(ServerKeys.SERVICE));
    ClientRpcHandler clients =
        new ClientRpcHandler(
            Scheduler.SYSTEM,
            catalog,
            authorization,
            status,
            api,
            agents::answer,
            members::connectionLost,
            sources::otherHistorySeen);
    distributor = new KeyDistributor(catalog, members);
    datacenters.start(clients);
    ClientListeners.servers(
        cluster, new RpcServices(clients, datacenters, sessions, distributor), config);
  }

  @Override
  public PeerConnections connections() {
    return cluster.connections();
  }

  @Override
  public CompletionStage<Boolean> isOfAnotherCluster(String address) {
    return cluster.membership().isOfAnotherCluster(address);
  }

  @Override
  public void followKeys(Gossip members, Tls tls, Path data, ShutdownStack parts)
      throws IOException {
    KeyRotationLoop loop =
        new KeyRotationLoop(
            leadership,
            members,
            Objects.requireNonNull(distributor),
            access(),
            tls::revokedDigest,
            data);
    parts.started(loop::close);
    loop.start();
  }
}
