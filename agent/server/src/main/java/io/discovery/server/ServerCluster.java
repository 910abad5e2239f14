package io.discovery.server;

import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.backend.sessions.Renewals;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.raft.Status;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.FormedCluster;
import io.discovery.raft.bootstrap.JoinableCluster;
import io.discovery.raft.bootstrap.Settings;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.RpcServer;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.IndexLag;
import io.discovery.server.consensus.InitialState;
import io.discovery.server.consensus.LogIndexes;
import io.discovery.server.consensus.Transport;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Tls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A server as a member of a cluster, from bootstrap to shutdown. Public methods may be called from
 * any thread unless stated otherwise.
 */
public final class ServerCluster
    implements BootstrapLoop.Events, MetricValues.Source, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");
  private static final long CLOSE_TIMEOUT_MS = 800;

  /** A server that is so far behind lags, ns. A busy one is behind by milliseconds. */
  private static final long LAG_NANOS = 2_000_000_000L;

  /**
   * Highest feature level of this server. Tests of an upgrade set a lower one, so that this version
   * also plays the older one.
   */
  private static final int HIGHEST_LEVEL =
      Integer.getInteger("discovery.test.feature-level", FeatureLevel.SUPPORTED);

  private final ClusterSettings settings;
  private final DataDirectory directory;
  private final UUID self;
  private final Consumer<String> fatal;
  private final ConnectionPolicy policy;
  private final PeerConnections connections;
  private final BootstrapLoop bootstrap;
  private final Supplier<Vertx> rpc;
  private final ClusterPeers peers;
  private final LeaderProxy leader;
  private final JoinRequest joinRequest;
  private final ConnectedAgents agents;
  private final ServerMembers serverMembers = new ServerMembers();
  private final HeardAgents heard;
  private final IndexLag commitLag = new IndexLag();
  private final RelayServer relay = new RelayServer(this);
  private final NodeNames names = new NodeNames(Scheduler.SYSTEM::nanos);
  private volatile DatacenterService datacenters = DatacenterService.NONE;
  private volatile @Nullable Renewals renewals;
  private volatile @Nullable GossipAdmission admission;
  private volatile @Nullable ServerIdentities identities;
  private volatile @Nullable RpcServer server;
  private volatile @Nullable UUID cluster;
  private volatile @Nullable ReplicatedCatalog catalog;
  private volatile @Nullable Consensus<Command.Result> log;
  private volatile @Nullable AutopilotLoop autopilot;

  /**
   * Reads the id of this server and its bootstrap state. Blocks.
   *
   * @param rpc returns a Vert.x instance with one event loop, for the server port
   * @param raft returns another one, for the consensus and the connections to other servers
   * @param fatal called when the process must stop, with the cause and the remedy
   * @throws IOException if the directory is in use, not accessible, or damaged
   */
  public ServerCluster(
      DataDirectory directory,
      ClusterSettings settings,
      Supplier<Vertx> rpc,
      Supplier<Vertx> raft,
      Consumer<String> fatal)
      throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.fatal = fatal;
    CopiedServer.requireNotRefused(directory);
    BootstrapState found = BootstrapLoop.readState(directory);
    self = found.self();
    cluster = found.cluster();
    policy = new ConnectionPolicy(settings.addresses());
    connections = new PeerConnections(raft, settings.bindAddress(), this::identity, settings.tls());
    peers = new ClusterPeers(self, directory.path(), connections, policy, settings.timing());
    agents = new ConnectedAgents(settings, connections, () -> server);
    heard = new HeardAgents(this, settings.timing());
    this.rpc = rpc;
    leader = new LeaderProxy(Scheduler.SYSTEM, self, settings.address(), peers);
    joinRequest =
        new JoinRequest(
            self,
            leader,
            peers,
            connections,
            settings,
            why -> fatal.accept(CopiedServer.store(directory, why)));
    Settings known =
        new Settings(
            self,
            settings.address(),
            settings.datacenter(),
            settings.expect(),
            settings.addresses(),
            new SecureRandom().nextLong(Long.MAX_VALUE));
    bootstrap = new BootstrapLoop(directory.disk(), found, known, connections, this, fatal);
  }

  /**
   * Starts the server. When this method returns, a server that needs no others is the leader or
   * about to become it; other servers search for their cluster. Blocks.
   *
   * @param with the catalog whose log is opened
   */
  public void start(ReplicatedCatalog with) throws IOException {
    catalog = with;
    bootstrap.begin();
  }

  /**
   * Listens for other servers and for client agents; completes with the port.
   *
   * @param clients answers client agents
   */
  public Future<Integer> listen(int port, ClientRpcHandler clients) {
    policy.resolve();
    identities = clients.authorization().identities();
    ServerRpcHandler handler = new ServerRpcHandler(this, policy, connections, bootstrap, clients);
    RpcServer listening =
        new RpcServer(
            rpc.get(),
            this::identity,
            handler,
            settings.tls(),
            settings.connectionsPerClient(),
            settings.handshake());
    listening.acceptDatacenters(datacenters::accept);
    listening.readConsensusOn(connections.eventLoop());
    server = listening;
    return listening.listen(
        new InetSocketAddress(InetAddress.ofLiteral(settings.bindAddress()), port));
  }

  /** Returns the id of this server, which never changes. */
  public UUID self() {
    return self;
  }

  /** Returns the id of the cluster, or null if the server has none yet. */
  public @Nullable UUID id() {
    return cluster;
  }

  /**
   * Whether the server at an address has another cluster than this one; false if that is unknown.
   */
  public CompletionStage<Boolean> isOfAnotherCluster(String address) {
    UUID own = cluster;
    return own == null
        ? CompletableFuture.completedStage(false)
        : bootstrap
            .statusAt(address)
            .thenApply(
                there ->
                    there
                        .filter(
                            each ->
                                each.cluster() != null
                                    && !own.equals(each.cluster())
                                    // A server of a recovered cluster must find its successor to
                                    // learn that it is outdated.
                                    && !each.replaces().contains(own))
                        .isPresent())
            .exceptionally(_ -> false);
  }

  /** Asks the cluster once to add this server again. Completes with whether it is a member. */
  public CompletionStage<Boolean> rejoin() {
    Status now = status();
    return now == null ? CompletableFuture.completedStage(false) : joinRequest.ask(now);
  }

  /** Returns the time since the last message of a member, ms; -1 if there was none. */
  public long lastContactMillis(UUID member) {
    return connections.lastContactMillis(member);
  }

  /**
   * Sets the servers and members of the datacenter, as gossip reports them.
   *
   * @param servers all known servers, including this one
   * @param members addresses that may connect if there are no certificates
   */
  public void found(List<ServerMember> servers, Set<InetAddress> members) {
    policy.found(members);
    serverMembers.found(servers);
    peers.found(serverMembers.addresses());
    bootstrap.learned(serverMembers.aliveAddresses());
    AutopilotLoop loop = autopilot;
    if (loop != null && serverMembers.isDuplicated(self)) {
      loop.wake();
    }
  }

  /** Returns the gossip status of a server, or null if it is unknown. */
  public @Nullable MemberStatus memberStatus(UUID server) {
    return serverMembers.memberStatus(server);
  }

  /** Sets what renews sessions while this server is the leader. */
  public void renewWith(Renewals sessions) {
    renewals = sessions;
  }

  /** Returns the access to agents that are connected to this server or to another one. */
  public ConnectedAgents agents() {
    return agents;
  }

  /** Returns the agents that talk to the servers. */
  public HeardAgents heard() {
    return heard;
  }

  /** Returns the way around a leader that only this server lacks. */
  public RelayServer relay() {
    return relay;
  }

  /** Returns which machine has which node name. */
  public NodeNames names() {
    return names;
  }

  /** Sets what serves the other datacenters, before this server listens. */
  public void federateWith(DatacenterService others) {
    datacenters = others;
  }

  /** Returns the Vert.x instance of the server port. */
  public Vertx rpcVertx() {
    return rpc.get();
  }

  DatacenterService datacenters() {
    return datacenters;
  }

  /** Sets what admits agents to gossip. */
  public void admitWith(GossipAdmission gossip) {
    admission = gossip;
  }

  /** Returns the connections to other servers. */
  public PeerConnections connections() {
    return connections;
  }

  @Nullable GossipAdmission admission() {
    return admission;
  }

  /** Whether agents are expected to have certificates, so that an address is no proof. */
  boolean negotiatesTls() {
    Tls tls = settings.tls();
    return tls != null && tls.settings().negotiate();
  }

  @Nullable Renewals renewals() {
    return renewals;
  }

  @Nullable ReplicatedCatalog catalog() {
    return catalog;
  }

  @Nullable Consensus<Command.Result> log() {
    return log;
  }

  /** Returns the access to the leader. */
  public LeaderProxy leader() {
    return leader;
  }

  /** Returns the status of this server, or null if it has no cluster yet. */
  public @Nullable Status status() {
    Consensus<Command.Result> opened = log;
    return opened == null ? null : opened.status();
  }

  /** Returns whether other servers have a state that this one should have had by now. */
  public boolean isLagging() {
    Consensus<?> opened = log;
    // With a full disk it does not even learn what the others commit.
    return opened != null
        && (opened.lagNanos() > LAG_NANOS
            || !relay.address().isEmpty()
            || !(opened.status().writable() || opened.status().soleVoter()));
  }

  /** Returns how long this server has waited for its disk, or has been behind the others. */
  public Duration delay() {
    Consensus<?> opened = log;
    return opened == null
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(opened.lagNanos(), opened.diskWaitNanos()));
  }

  /**
   * Returns whether this server leads, but no majority stores its entries. One thread polls this.
   */
  public boolean isStalled() {
    LogIndexes now = indexes();
    commitLag.update(
        Scheduler.SYSTEM.nanos(), now.committed(), self.equals(leader.id()) ? now.last() : 0);
    return commitLag.nanos(Scheduler.SYSTEM::nanos) > LAG_NANOS;
  }

  /** On the leader, returns the addresses of the servers that run, but are unhealthy. */
  public List<String> unhealthy() {
    AutopilotLoop loop = autopilot;
    return loop == null
        ? List.of()
        : loop.health().stream()
            .filter(
                each -> !each.healthy() && memberStatus(each.member().id()) == MemberStatus.ALIVE)
            .map(each -> each.member().address())
            .toList();
  }

  /** Returns how far the log of this server reaches. */
  public LogIndexes indexes() {
    Consensus<Command.Result> opened = log;
    return opened == null ? LogIndexes.NONE : opened.indexes();
  }

  /** Returns what this server tells others about itself. */
  public PeerIdentity identity() {
    return new PeerIdentity(self, cluster, settings.datacenter(), settings.nodeName());
  }

  @Override
  public void formed(FormedCluster formed) throws IOException {
    ReplicatedCatalog opening = catalog;
    if (opening == null) {
      throw new IllegalStateException(
          "internal error: the cluster was formed before start() was called");
    }
    cluster = formed.cluster();
    InitialState initialState =
        new InitialState(
            new ServerIdentity(self, formed.cluster()),
            _ -> formed.initial(),
            settings.timing(),
            Math.min(FeatureLevel.SUPPORTED, HIGHEST_LEVEL));
    Transport transport = new ClusterTransport(connections, this::statusChanged);
    Consensus<Command.Result> opened =
        opening.start(
            machine -> Consensus.open(directory, initialState, machine, transport, fatal));
    if (!opened.identity().equals(initialState.ifNew())) {
      throw new IOException(
          ("data directory %s cannot be used: raft/forming belongs to server %s of cluster %s, but"
                  + " raft/identity belongs to server %s of cluster %s")
              .formatted(
                  directory.path(),
                  self,
                  formed.cluster(),
                  opened.identity().server(),
                  opened.identity().cluster()));
    }
    AutopilotLoop loop =
        new AutopilotLoop(opened, opening, connections, serverMembers, joinRequest, settings);
    autopilot = loop;
    leader.follow(opened);
    leader.operateWith(new LeaderOperations(opened, connections, loop, bootstrap));
    log = opened;
    statusChanged(opened.status());
  }

  @Override
  public void joinable(JoinableCluster joinable) {
    ServerIdentities own = identities;
    // Before it listens, the leader could not reach this server anyway. The call is repeated.
    if (own != null) {
      own.learnMode(call -> connections.call(joinable.address(), call));
      joinRequest.join(joinable, bootstrap::join);
    }
  }

  @Override
  public String replacedBy(UUID successor) {
    return ("cluster %s was rebuilt as %s with \"discovery operator recover\", but"
            + " %s contains the state from before the rebuild; to have this server join, stop its"
            + " agent, move the directory \"raft\" out of its data directory, and start the agent")
        .formatted(cluster, successor, directory.path());
  }

  private void statusChanged(Status status) {
    peers.statusChanged(status);
    relay.statusChanged(status);
    AutopilotLoop loop = autopilot;
    if (loop != null) {
      loop.wake();
    }
  }

  /** Returns the autopilot settings of the cluster, as far as this server knows them. */
  public AutopilotSettings autopilotSettings() {
    AutopilotLoop loop = autopilot;
    return loop == null ? settings.autopilot() : loop.settings();
  }

  @Override
  public void collect(MetricValues values) {
    connections.collect(values);
    RpcServer listening = server;
    if (listening != null) {
      listening.collect(values);
    }
    Consensus<?> opened = log;
    if (opened != null) {
      ClusterMetrics.collect(opened, values);
    }
  }

  @Override
  public void close() {
    bootstrap.close();
    relay.close();
    AutopilotLoop loop = autopilot;
    if (loop != null) {
      loop.close();
    }
    RpcServer listening = server;
    if (listening != null) {
      stopListening(listening);
    }
    connections.close();
    try {
      if (log == null) {
        directory.close();
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "lock file not closed", e);
    }
  }

  /** Waits here, because Vert.x does not wait for a server that has already begun to close. */
  private static void stopListening(RpcServer listening) {
    try {
      var _ = listening.close().await(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the server port did not close within " + CLOSE_TIMEOUT_MS + " ms");
    }
  }
}
