package io.discovery.agent;

import io.discovery.agent.dns.DiskCopy;
import io.discovery.agent.dns.LastKnown;
import io.discovery.agent.info.RemoteServerInfo;
import io.discovery.agent.members.KeyFollower;
import io.discovery.api.HttpApi;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.LocalAgentHandler;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.sessions.Renewals;
import io.discovery.backend.topics.AnswerSources;
import io.discovery.catalog.registry.Node;
import io.discovery.client.RemoteCatalog;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.DnsKeys;
import io.discovery.config.keys.MemberKeys;
import io.discovery.config.schema.FollowedValues;
import io.discovery.datacenters.ClientDatacenters;
import io.discovery.localstate.definition.Declaration;
import io.discovery.raft.log.DataDirectory;
import io.discovery.rpc.ContextExecutor;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.ServerCertnames;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import io.discovery.serf.Gossip;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The backend of a client agent: connections to the servers and a cache of their responses. */
final class ClientBackend implements AgentBackend {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** File in the data directory with the id of the agent, as in Consul. */
  private static final String ID_FILE = "node-id";

  /**
   * How long a leaving agent waits for the servers, s. The leader also learns from the other
   * members that the agent has left.
   */
  private static final long LEAVE_SECONDS = 1;

  private static final double MILLIS = 1e3;

  private final UUID id;
  private final String node;
  private final PeerConnections connections;
  private final RemoteCatalog catalog;
  private final RemoteServerInfo servers;
  private final KnownServers directory;
  private final AccessControl access;
  private final ClientDatacenters datacenters;
  private final DiskCopy dnsCache;
  private final WarnOnChange serverKeys = new WarnOnChange(LOG);

  /** Opens the data directory and starts to connect to servers. */
  ClientBackend(AgentConfig config, Path data, ListenerTls tls, ShutdownStack parts, Vertx vertx)
      throws IOException {
    List<String> named = config.get(MemberKeys.SERVERS);
    AccessFiles files = AccessFiles.open(config.access(), data, parts);
    lock(data, parts);
    id = NodeIdFile.readOrCreate(data.resolve(ID_FILE));
    PeerIdentity self = new PeerIdentity(id, null, config.datacenter(), config.nodeName(), true);
    connections =
        new PeerConnections(() -> vertx, BindAddress.ofRpc(config), () -> self, tls.servers());
    parts.started(connections::close);
    ServerCertnames certnames = connections.servers();
    certnames.keepIn(data);
    certnames.acceptAt((dialed, _) -> certnames.all().isEmpty() || named.contains(dialed));
    directory = new KnownServers(named, config.datacenter());
    catalog =
        new RemoteCatalog(
            Scheduler.SYSTEM,
            ContextExecutor.of(vertx),
            connections,
            directory,
            config.nodeName(),
            config.get(DnsKeys.MAX_STALE),
            new RemoteCatalog.Access(
                config.access().settings(true),
                config.access().enforcing(),
                files.tokens(),
                certnames::replace));
    parts.started(catalog::close);
    datacenters = new ClientDatacenters(catalog::callAnyServer, config.get(DnsKeys.MAX_STALE));
    parts.started(datacenters::close);
    catalog.contact().onDatacenters(datacenters::reported);
    node = config.nodeName();
    servers = new RemoteServerInfo(catalog);
    access = files.control(catalog.identities(), tls.servers());
    dnsCache =
        new DiskCopy(
            Scheduler.SYSTEM,
            DiskCopy.in(data),
            config.datacenter(),
            config.get(DnsKeys.KEEP_SERVICES),
            catalog);
    if (config.get(DnsKeys.PORT) >= 0) {
      parts.started(dnsCache::close);
      dnsCache.start();
    }
  }

  /**
   * The machine needs DNS even after a disk error. A second agent would still fail at the ports.
   */
  private static void lock(Path data, ShutdownStack parts) throws IOException {
    try {
      parts.started(DataDirectory.take(data)::close);
    } catch (FileSystemException e) {
      // Mistakes in the setup, such as wrong permissions, have types of their own.
      if (e.getClass() != FileSystemException.class || !Files.exists(data.resolve(ID_FILE))) {
        throw e;
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "the data directory cannot be written ("
              + e.getMessage()
              + "), so the agent stores nothing; repair the file system, and restart the agent");
    }
  }

  @Override
  public CatalogAccess catalog() {
    return catalog;
  }

  @Override
  public Datacenters datacenters() {
    return datacenters;
  }

  @Override
  public AccessControl access() {
    return access;
  }

  @Override
  public AnswerSources sources() {
    return catalog;
  }

  @Override
  public @Nullable LastKnown lastKnown() {
    return dnsCache.lastKnown();
  }

  @Override
  public CompletionStage<?> ready() {
    return catalog.ready();
  }

  @Override
  public String id() {
    return id.toString();
  }

  @Override
  public ServerView servers() {
    return servers;
  }

  /**
   * Removes this agent's node from the catalog with its services and checks. A client agent has no
   * vote, so it may always leave, as in Consul, even if no server knows it yet.
   */
  @Override
  public CompletionStage<?> leave(boolean force) {
    return completeSoon(catalog.leave(node));
  }

  /** Completes after {@link #LEAVE_SECONDS} at the latest, and never fails. */
  static CompletionStage<?> completeSoon(CompletionStage<?> removed) {
    return removed
        .handle((_, _) -> true)
        .toCompletableFuture()
        .completeOnTimeout(false, LEAVE_SECONDS, TimeUnit.SECONDS);
  }

  /** Never used: a client agent forwards session requests to a server. */
  @Override
  public Renewals renewals() {
    return _ ->
        CompletableFuture.failedStage(
            new CommandFailure(CommandFailure.Kind.REFUSED, "only servers renew sessions"));
  }

  @Override
  public void addTo(MetricsCollector metrics) {
    metrics.add(connections);
    metrics.add(values ->
        catalog
            .ageMillis()
            .ifPresent(age ->
                values.add(Metric.CATALOG_AGE, Math.max(age, catalog.stallingMillis()) / MILLIS)));
  }

  @Override
  public RequestForwarder serverForwarder() {
    return catalog;
  }

  /** Servers forward these requests to the other agent. */
  @Override
  public RequestForwarder agentForwarder() {
    return catalog;
  }

  @Override
  public Feature.@Nullable Server server() {
    return null;
  }

  @Override
  public void use(FollowedValues keys) {
    if (keys.hasEntries()) {
      serverKeys.warn(StartChecks.SERVER_KEYS_ON_CLIENT);
    }
  }

  @Override
  public Declaration ownServices() {
    return new Declaration(List.of(), List.of());
  }

  /** The leader registers this agent's node, so the members only serve to find servers. */
  @Override
  public DatacenterMembership.MemberListener memberListener(Node self) {
    return directory;
  }

  @Override
  public void listen(HttpApi api, Gossip members) {
    // Only servers send requests to a client agent.
    connections.answerBy(new LocalAgentHandler(node, api)::called);
    directory.onReached(members::connectionRestored);
  }

  @Override
  public PeerConnections connections() {
    return connections;
  }

  @Override
  public void followKeys(Gossip members, Tls tls, Path data, ShutdownStack parts)
      throws IOException {
    KeyFollower follower =
        new KeyFollower(Scheduler.SYSTEM, members.encryption(), catalog::callAnyServer);
    parts.started(follower::close);
    follower.follow();
  }
}
