package io.discovery.server;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.raft.Status;
import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.bootstrap.FormedCluster;
import io.discovery.raft.bootstrap.JoinableCluster;
import io.discovery.raft.bootstrap.PeerStatus;
import io.discovery.raft.bootstrap.Settings;
import io.discovery.raft.log.DataDirectory;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.InitialState;
import io.discovery.server.consensus.Transport;
import io.discovery.server.replica.ReplicatedCatalog;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This server's membership of its cluster: it searches for the cluster, joins it, opens the log,
 * and then has autopilot keep the members current. Any thread.
 */
public final class ClusterMembership implements BootstrapLoop.Events, AutoCloseable {
  /**
   * Highest feature level of this server. Tests of an upgrade set a lower one, so that this version
   * also plays the older one.
   */
  private static final int HIGHEST_LEVEL =
      Integer.getInteger("discovery.test.feature-level", FeatureLevel.SUPPORTED);

  private final DataDirectory directory;
  private final ClusterSettings settings;
  private final LocalServer local;
  private final PeerConnections connections;
  private final ClusterPeers peers;
  private final LeaderProxy leader;
  private final ReplicatedCatalog catalog;
  private final Consumer<String> fatal;
  private final JoinRequest joinRequest;
  private final BootstrapLoop bootstrap;
  private final ServerMembers serverMembers = new ServerMembers();

  private volatile boolean listening;

  /** Null until the log is open. */
  private volatile @Nullable AutopilotLoop autopilot;

  /**
   * @param found the bootstrap state in the directory
   * @param fatal called when the process must stop, with the cause and the remedy
   */
  ClusterMembership(
      Scheduler scheduler,
      DataDirectory directory,
      BootstrapState found,
      ClusterSettings settings,
      LocalServer local,
      PeerConnections connections,
      ClusterPeers peers,
      LeaderProxy leader,
      ReplicatedCatalog catalog,
      Consumer<String> fatal)
      throws IOException {
    this.directory = directory;
    this.settings = settings;
    this.local = local;
    this.connections = connections;
    this.peers = peers;
    this.leader = leader;
    this.catalog = catalog;
    this.fatal = fatal;
    joinRequest =
        new JoinRequest(
            scheduler,
            local,
            leader,
            peers,
            connections,
            settings,
            why -> fatal.accept(CopiedServer.store(directory, why)));
    Settings known =
        new Settings(
            local.self(),
            settings.address(),
            settings.datacenter(),
            settings.expect(),
            settings.addresses(),
            new SecureRandom().nextLong(Long.MAX_VALUE));
    bootstrap = new BootstrapLoop(directory.disk(), found, known, connections, this, fatal);
  }

  /** See {@link ServerCluster#start}. */
  void start() throws IOException {
    bootstrap.begin();
  }

  /** From now on this server asks a cluster to accept it. */
  void listening() {
    listening = true;
  }

  /** Answers the bootstrap query of another server. */
  CompletionStage<Reply> exchangeBootstrapStatus(byte[] body) {
    PeerStatus peerStatus;
    try {
      peerStatus = PeerStatus.decode(body);
    } catch (IllegalArgumentException e) {
      return Reply.refused("invalid bootstrap status: " + e.getMessage()).now();
    }
    return bootstrap
        .answer(peerStatus)
        .handle((reply, failure) ->
            failure == null
                ? Reply.done(reply.encode())
                : Reply.of(Reply.Status.BUSY, "the server is busy"));
  }

  /**
   * Whether the server at an address has another cluster than this one; false if that is unknown.
   */
  public CompletionStage<Boolean> isOfAnotherCluster(String address) {
    UUID own = local.cluster();
    return own == null
        ? CompletableFuture.completedStage(false)
        : bootstrap
            .statusAt(address)
            .thenApply(there ->
                there
                    .filter(each ->
                        each.cluster() != null
                            && !own.equals(each.cluster())
                            // A server of a recovered cluster must find its successor to
                            // learn that it is outdated.
                            && !each.replaces().contains(own))
                    .isPresent())
            .exceptionally(_ -> false);
  }

  /**
   * Sets the servers and members of the datacenter, as gossip reports them.
   *
   * @param servers all known servers, including this one
   * @param members addresses that may connect if there are no certificates
   */
  public void found(List<ServerMember> servers, Set<InetAddress> members) {
    peers.admit(members);
    serverMembers.found(servers);
    peers.found(serverMembers.addresses());
    bootstrap.learned(serverMembers.aliveAddresses());
    AutopilotLoop loop = autopilot;
    if (loop != null && serverMembers.isDuplicated(local.self())) {
      loop.wake();
    }
  }

  /** Returns the gossip status of a server, or null if it is unknown. */
  public @Nullable MemberStatus memberStatus(UUID server) {
    return serverMembers.memberStatus(server);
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

  /** Returns the autopilot settings of the cluster, as far as this server knows them. */
  public AutopilotSettings autopilotSettings() {
    AutopilotLoop loop = autopilot;
    return loop == null ? settings.autopilot() : loop.settings();
  }

  @Override
  public void formed(FormedCluster formed) throws IOException {
    UUID self = local.self();
    local.joined(formed.cluster());
    InitialState initialState =
        new InitialState(
            new ServerIdentity(self, formed.cluster()),
            _ -> formed.initial(),
            settings.timing(),
            Math.min(FeatureLevel.SUPPORTED, HIGHEST_LEVEL));
    Transport transport = new ClusterTransport(connections, this::statusChanged);
    Consensus<Command.Result> opened =
        catalog.start(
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
        new AutopilotLoop(opened, catalog, connections, serverMembers, joinRequest, settings);
    autopilot = loop;
    leader.operateWith(new LeaderOperations(opened, connections, loop, bootstrap));
    local.opened(opened);
    statusChanged(opened.status());
  }

  @Override
  public void joinable(JoinableCluster joinable) {
    // Before it listens, the leader could not reach this server anyway. The call is repeated.
    if (listening) {
      joinRequest.join(joinable, bootstrap::join);
    }
  }

  @Override
  public String replacedBy(UUID successor) {
    return ("cluster %s was rebuilt as %s with \"discovery operator recover\", but"
            + " %s contains the state from before the rebuild; to have this server join, stop its"
            + " agent, move the directory \"raft\" out of its data directory, and start the agent")
        .formatted(local.cluster(), successor, directory.path());
  }

  private void statusChanged(Status status) {
    peers.statusChanged(status);
    AutopilotLoop loop = autopilot;
    if (loop != null) {
      loop.wake();
    }
  }

  @Override
  public void close() {
    bootstrap.close();
    AutopilotLoop loop = autopilot;
    if (loop != null) {
      loop.close();
    }
  }
}
