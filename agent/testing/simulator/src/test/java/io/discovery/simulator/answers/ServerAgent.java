package io.discovery.simulator.answers;

import io.discovery.agent.dns.LastKnown;
import io.discovery.agent.dns.StoredAnswers;
import io.discovery.agent.members.Reconciler;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.catalog.Command;
import io.discovery.catalog.FeatureLevel;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSizeLimit;
import io.discovery.catalog.Topic;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.raft.Limits;
import io.discovery.raft.Message;
import io.discovery.raft.RaftCore;
import io.discovery.raft.SafetyRules;
import io.discovery.raft.Settings;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.LogSizes;
import io.discovery.raft.log.LogStore;
import io.discovery.raft.log.ServerIdentity;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.server.CallDispatcher;
import io.discovery.server.ConfirmedLeadership;
import io.discovery.server.ContactExchange;
import io.discovery.server.GossipAdmission;
import io.discovery.server.LeaderProxy;
import io.discovery.server.LocalServer;
import io.discovery.server.NodeNames;
import io.discovery.server.ReplicaSources;
import io.discovery.server.RpcServices;
import io.discovery.server.ServerStatusReporter;
import io.discovery.server.consensus.Consensus;
import io.discovery.server.consensus.ConsensusObserver;
import io.discovery.server.consensus.StateMachine;
import io.discovery.server.consensus.Transport;
import io.discovery.server.replica.Applier;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.simulator.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The parts of a server from its log to the calls of client agents, and to its own DNS. */
final class ServerAgent implements AgentProcess, Transport {
  static final String SERVICE = "consul";

  /** Those of {@code raft_multiplier} 2, because heartbeats are most of the events. */
  private static final Timing TIMING = new Timing(1_200 * Site.MILLI, 200 * Site.MILLI);

  private static final LogSizes SIZES = new LogSizes(16 << 10, 1 << 10, 4 << 20, 4 << 10);
  private static final Limits LIMITS = new Limits(30, 24 << 10, 50, 24 << 10, 4 << 10);

  final ReplicatedCatalog catalog;
  private final HostProcess process;
  private final Consensus<Command.Result> log;
  private final CallDispatcher calls;
  private final Reconciler reconciler;
  private final Map<UUID, Long> receivedAt = new HashMap<>();

  ServerAgent(HostProcess process) throws IOException {
    this.process = process;
    Host host = process.host;
    Scheduler scheduler = process.scheduler;
    LocalServer self =
        new LocalServer(scheduler, host.id, process.site.cluster, Host.DATACENTER, host.name);
    LeaderProxy leader = new LeaderProxy(scheduler, self, host.address, process.connections);
    catalog =
        new ReplicatedCatalog(
            scheduler, leader::address, leader, StateSizeLimit.NONE, Applier.STANDARD);
    log = catalog.start(this::open);
    self.opened(log);
    ReplicaSources sources =
        new ReplicaSources(scheduler, process.connections, scheduler.shared(), catalog, MAX_STALE);
    if (!process.site.cluster.equals(host.storedCluster) && process.site.servers.size() > 1) {
      sources.choice().startedEmpty();
    }
    host.storedCluster = process.site.cluster;
    sources.start();
    ContactExchange contacts =
        new ContactExchange(
            scheduler, self, catalog, process.connections, this::silentMillis, TIMING);
    ClientRpcHandler clients =
        clients(
            new ServerStatusReporter(self, catalog, sources, DatacenterService.NONE, SERVICE),
            sources);
    calls =
        new CallDispatcher(
            self,
            catalog,
            leader,
            contacts,
            new NodeNames(scheduler::nanos),
            _ -> unused(),
            new RpcServices(clients, DatacenterService.NONE, _ -> unused(), GossipAdmission.NONE));
    GossipView gossip = new GossipView(process);
    reconciler =
        new Reconciler(
            scheduler,
            catalog,
            new ConfirmedLeadership(catalog, host.address),
            host.node(),
            Host.DATACENTER,
            new HealthTrust(Duration.ofDays(3), SERVICE),
            contacts::everywhere,
            gossip::isIsolated);
    gossip.start(reconciler::found);
    startDns(sources, clients.authorization().identities());
  }

  private Consensus<Command.Result> open(StateMachine<Command.Result> machine) throws IOException {
    Host host = process.host;
    List<Member> voters =
        process.site.servers.stream()
            .map(each -> new Member(each.id, each.address, Member.Suffrage.VOTER))
            .toList();
    Settings settings =
        new Settings(
            host.id,
            new Configuration(voters, FeatureLevel.SUPPORTED),
            process.random().between(0, Long.MAX_VALUE - 1),
            TIMING,
            LIMITS,
            FeatureLevel.SUPPORTED,
            SafetyRules.OF_RAFT);
    LogStore store =
        LogStore.open(host.disk, new ServerIdentity(host.id, process.site.cluster), SIZES);
    RestoredState restored = store.takeRestored();
    return Consensus.start(
        process.scheduler,
        store,
        restored.entries(),
        new RaftCore(settings, restored),
        machine,
        this,
        ConsensusObserver.NONE,
        why ->
            process.after(
                0,
                () -> {
                  throw new Violation("a server stops: " + why);
                }));
  }

  private ClientRpcHandler clients(ServerStatusReporter status, ReplicaSources sources)
      throws IOException {
    AccessConfig config = process.site.access(process.host);
    AgentTokens tokens = new AgentTokens(config.acl(), Path.of(""));
    ServerIdentities identities =
        new ServerIdentities(catalog, Host.DATACENTER, config, process.site.mode, tokens);
    AccessControl access =
        new AccessControl(
            config, identities, tokens, new AuditLog(process.scheduler, null, Path.of("")));
    return new ClientRpcHandler(
        process.scheduler,
        catalog,
        new ClientAuthorization(access, identities, catalog, "consul"),
        status,
        _ -> unused(),
        (_, _) -> unused(),
        _ -> {},
        sources::otherHistorySeen);
  }

  private static <T> CompletableFuture<T> unused() {
    throw new Violation("a call that this simulation does not make");
  }

  private void startDns(ReplicaSources sources, ServerIdentities identities) {
    if (catalog.hasCaughtUp()) {
      process.site.truth.committed(catalog.published().snapshot());
    }
    CompletionStage<?> ready = catalog.caughtUp();
    var _ = ready.thenRun(() -> Site.SERVICES.forEach(each -> watch(new Topic.OfService(each))));
    LocalServices local = new LocalServices(process, catalog, sources::submit, ready);
    new DnsClient(
            process,
            sources,
            identities,
            new StoredAnswers.Host(
                catalog,
                () -> LastKnown.ofServer(process.scheduler, catalog, identities),
                process.host.node(),
                local::view,
                Set.of()))
        .start();
  }

  private void watch(Topic topic) {
    Snapshot state = catalog.published().snapshot();
    process.site.truth.committed(state);
    var _ = catalog.watch(topic, state.indexOf(topic), () -> watch(topic));
  }

  @Override
  public void send(List<Message> messages) {
    for (Message each : messages) {
      Host to = process.site.server(each.to());
      if (to.runs() && process.host.reaches(to) && to.process instanceof ServerAgent other) {
        other.process.after(Site.MILLI / 2, () -> other.received(each));
      }
    }
  }

  private void received(Message message) {
    receivedAt.put(message.from(), process.site.world.now());
    log.received(message);
  }

  private long silentMillis(UUID server) {
    Long at = receivedAt.get(server);
    return at == null ? -1 : (process.site.world.now() - at) / Site.MILLI;
  }

  @Override
  public void statusChanged(Status status) {
    UUID leader = status.leader();
    process.log(
        () ->
            "term="
                + status.term()
                + " leader="
                + (leader == null ? "none" : process.site.server(leader).name));
  }

  CompletionStage<Reply> called(PeerIdentity from, Call call) {
    return calls.called(from, call);
  }

  void disconnected(PeerIdentity other) {
    calls.disconnected(other);
  }

  /** Whether the operator is told that the health of a machine may be outdated. */
  boolean doubts(Host host) {
    return reconciler.doubts().containsKey(host.name);
  }

  @Override
  public HostProcess process() {
    return process;
  }
}
