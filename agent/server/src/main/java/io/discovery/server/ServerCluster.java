package io.discovery.server;

import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.catalog.Parts;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.log.DataDirectory;
import io.discovery.rpc.PeerConnections;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.replica.Applier;
import io.discovery.server.replica.RecordingApplier;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.telemetry.metrics.MetricValues;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates, starts and closes the parts of a server. Each part gets those that it needs in its
 * constructor, and none knows this class. Any thread.
 */
public final class ServerCluster implements MetricValues.Source, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  private final ClusterSettings settings;
  private final DataDirectory directory;
  private final LocalServer local;
  private final ConnectionPolicy policy;
  private final PeerConnections connections;
  private final LeaderProxy leader;
  private final ReplicatedCatalog catalog;
  private final AppliedEntries applied = new AppliedEntries();
  private final EarlierStates earlier = new EarlierStates();
  private final ServerPort port;
  private final ConnectedAgents agents;
  private final ContactExchange contacts;
  private final NodeNames names;
  private final OldAgents oldAgents = new OldAgents();
  private final ClusterMembership membership;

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
      Parts parts,
      StateSizeLimit sizeLimit,
      Supplier<Vertx> rpc,
      Supplier<Vertx> raft,
      Consumer<String> fatal)
      throws IOException {
    this.directory = directory;
    this.settings = settings;
    CopiedServer.requireNotRefused(directory);
    BootstrapState found = BootstrapLoop.readState(directory);
    Scheduler scheduler = Scheduler.SYSTEM;
    local =
        new LocalServer(
            scheduler, found.self(), found.cluster(), settings.datacenter(), settings.nodeName());
    policy = new ConnectionPolicy(scheduler, settings.addresses());
    connections =
        new PeerConnections(raft, settings.bindAddress(), local::identity, settings.tls());
    connections.servers().keepIn(directory.path());
    connections.servers().acceptAt(this::mayBeServer);
    ClusterPeers peers = new ClusterPeers(found.self(), connections, policy, settings.timing());
    leader = new LeaderProxy(scheduler, local, settings.address(), peers);
    Applier applier =
        new RecordingApplier(
            parts, applied, earlier, scheduler::millis, () -> catalog().isConfirmed());
    catalog = new ReplicatedCatalog(scheduler, leader::address, leader, sizeLimit, applier);
    port = new ServerPort(rpc, settings, local, connections);
    agents = new ConnectedAgents(settings, connections, port::server);
    contacts =
        new ContactExchange(
            scheduler,
            local,
            catalog,
            connections,
            connections::lastContactMillis,
            settings.timing());
    names = new NodeNames(scheduler::nanos);
    membership =
        new ClusterMembership(
            scheduler,
            directory,
            found,
            settings,
            local,
            connections,
            peers,
            leader,
            catalog,
            fatal);
  }

  /**
   * Whether any certificate makes a server at this address. An empty server takes its peers from
   * all machines that want to be one. The members count until each has recorded its certname.
   */
  private boolean mayBeServer(String dialed, InetAddress address) {
    return local.cluster() == null
        || settings.addresses().contains(dialed)
        || policy.isConfigured(address)
        || (policy.isMember(address)
            && connections.servers().all().size() < connections.addresses().size());
  }

  /**
   * Starts the server. When this method returns, a server that needs no others is the leader or
   * about to become it; other servers search for their cluster. Blocks.
   */
  public void start() throws IOException {
    membership.start();
  }

  /** Listens for other servers and for client agents; completes with the port. */
  public Future<Integer> listen(int number, RpcServices services) {
    policy.resolve();
    ClientAuthorization authorization = services.clients().authorization();
    membership.listening();
    CallDispatcher calls =
        new CallDispatcher(
            local,
            catalog,
            leader,
            contacts,
            names,
            oldAgents,
            membership::exchangeBootstrapStatus,
            services);
    ServerRpcHandler handler =
        new ServerRpcHandler(
            local,
            catalog,
            policy,
            connections,
            authorization,
            services.gossip(),
            settings.tls(),
            calls);
    return port.listen(number, handler, services.datacenters());
  }

  /**
   * Passes the leadership and the callers on to other servers before this one stops. Blocks for a
   * moment.
   */
  public void handOver() {
    leader.handOver();
    port.drain().join();
  }

  /**
   * See {@link LeaderProxy#leaveCluster}. The callers go first: a removed server has no leader to
   * which it could forward their writes.
   */
  public CompletionStage<@Nullable Void> leave(boolean force) {
    return port.drain()
        .thenCompose(_ -> leader.leaveCluster(force))
        .whenComplete((_, failure) -> {
          if (failure != null) {
            port.resume();
          }
        });
  }

  /** Returns the identity of this server and the state of its log. */
  public LocalServer local() {
    return local;
  }

  /** Returns the catalog. The caller closes it, and with it the log, before this object. */
  public ReplicatedCatalog catalog() {
    return catalog;
  }

  /** Returns the entries that the catalog has applied. */
  public AppliedEntries applied() {
    return applied;
  }

  /** The states before the steps that only a snapshot can undo. */
  public EarlierStates earlier() {
    return earlier;
  }

  /** Returns this server's membership of its cluster. */
  public ClusterMembership membership() {
    return membership;
  }

  /** Returns the access to the leader. */
  public LeaderProxy leader() {
    return leader;
  }

  /** Returns the connections to other servers. */
  public PeerConnections connections() {
    return connections;
  }

  /** Returns the access to agents that are connected to this server or to another one. */
  public ConnectedAgents agents() {
    return agents;
  }

  /** Returns the agents that talk to the servers. */
  public ContactExchange contacts() {
    return contacts;
  }

  /** Returns which machine has which node name. */
  public NodeNames names() {
    return names;
  }

  /** Returns the members that are too old for this version. */
  public OldAgents oldAgents() {
    return oldAgents;
  }

  /** Returns the Vert.x instance of the server port. */
  public Vertx rpcVertx() {
    return port.vertx();
  }

  @Override
  public void collect(MetricValues values) {
    connections.collect(values);
    port.collect(values);
    Consensus<?> opened = local.log();
    if (opened != null) {
      ClusterMetrics.collect(opened, values);
    }
  }

  @Override
  public void close() {
    membership.close();
    port.close();
    connections.close();
    try {
      if (local.log() == null) {
        directory.close();
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "lock file not closed", e);
    }
  }
}
