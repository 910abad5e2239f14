package io.discovery.datacenters;

import io.discovery.acl.Caller;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.datacenters.ConnectedDatacenters;
import io.discovery.backend.datacenters.DatacenterReport;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Announcement;
import io.discovery.federation.DatacenterSettings;
import io.discovery.federation.Directory;
import io.discovery.federation.Reachability;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.rpc.DatacenterConnection;
import io.discovery.rpc.DatacenterHandler;
import io.discovery.rpc.DatacenterPort;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The other datacenters of a server. Public methods may be called from any thread and return at
 * once; the state changes on the {@code datacenters}.
 */
public final class ServerDatacenters
    implements ConnectedDatacenters,
        DatacenterService,
        DatacenterHandler,
        MetricValues.Source,
        AutoCloseable {
  private static final long DIAL_MILLIS = 250;
  private static final int ANNOUNCE_MILLIS = 2_000;

  /** An announcement may wait behind a large answer, ms. */
  private static final int ANNOUNCE_TIMEOUT_MILLIS = FollowedCatalog.POLL_MILLIS;

  /** Interval at which host names are looked up and unreadable authorities are read again, ms. */
  private static final long UPDATE_MILLIS = 10_000;

  /**
   * The settings of this server.
   *
   * @param address at which the servers of its cluster reach it
   * @param seeds addresses of {@code retry_join_wan} and {@code start_join_wan}
   * @param domains its DNS domains, in which the certificates of Consul's servers have their names
   */
  public record Settings(
      String datacenter,
      String address,
      String bindAddress,
      List<String> seeds,
      @Nullable Tls tls,
      List<String> domains,
      String serverService,
      Duration maxStale,
      Path dataDirectory) {}

  private final Settings settings;
  private final CatalogAccess catalog;
  private final PeerConnections ownServers;
  private final SerialExecutor thread = new SerialExecutor("datacenters");
  private final KnownDatacenters known = new KnownDatacenters();
  private final Map<String, RemoteDatacenter> byName = new ConcurrentHashMap<>();
  private final Set<DatacenterConnection> open = new HashSet<>();
  private final DirectoryFile file;
  private final DatacenterPolicy policy;
  private final DatacenterPort port;
  private final Dialer dialer;
  private final PollResponder polls;
  private final DatacenterChanges changes;
  private volatile Directory directory;
  private volatile List<DatacenterReport> reports = List.of();
  private volatile List<DatacenterSettings> declared = List.of();
  private volatile @Nullable DatacenterCalls calls;
  private boolean running;

  /**
   * Reads the known datacenters. Blocks.
   *
   * @param vertx the instance of the server port
   * @param ownServers connections to the other servers of this cluster
   */
  public ServerDatacenters(
      Settings settings,
      Supplier<Vertx> vertx,
      Supplier<PeerIdentity> self,
      PeerConnections ownServers,
      CatalogAccess catalog,
      AccessControl access) {
    this.settings = settings;
    this.catalog = catalog;
    this.ownServers = ownServers;
    file = new DirectoryFile(settings.dataDirectory());
    directory =
        file.restore(Directory.of(FoldedNames.fold(settings.datacenter()), settings.seeds()));
    policy = new DatacenterPolicy(settings, access::isTrusted);
    port = new DatacenterPort(vertx, settings.bindAddress(), self, this);
    dialer = new Dialer(thread, port, byName::get);
    polls =
        new PollResponder(
            Scheduler.SYSTEM,
            thread,
            catalog,
            access.identities(),
            (topic, token) -> access.recordDnsRead(topic, token, catalog.published().snapshot()),
            () -> self.get().cluster());
    changes = new DatacenterChanges(ownServers, settings.address(), this);
    // A client agent may ask before use() has run, and drops its copies of unlisted datacenters.
    add(directory.learned().keySet());
  }

  /** Starts to connect and to answer. */
  public void start(ClientRpcHandler clients) {
    calls =
        new DatacenterCalls(
            this,
            polls,
            new PollRelay(Scheduler.SYSTEM, thread, catalog),
            clients,
            catalog,
            settings.serverService());
    if (!directory.targets().isEmpty() || !declared.isEmpty()) {
      thread.execute(() -> use(directory));
    }
  }

  /** Sets the entries of the configuration key {@code datacenters}. Called by one thread. */
  public void declare(List<DatacenterSettings> all) {
    if (!all.equals(declared) || (all.isEmpty() && !directory.learned().isEmpty())) {
      declared = all;
      thread.execute(() -> use(directory.declare(all)));
    }
  }

  /** Puts a directory in effect. */
  private void use(Directory now) {
    Directory before = directory;
    directory = now;
    if (!running || !now.equals(before)) {
      policy.update(now);
      file.save(now);
    }
    for (DatacenterConnection each : List.copyOf(open)) {
      String name = each.peer().datacenter();
      boolean removed = before.names().contains(name) && !now.names().contains(name);
      if (removed || !Objects.equals(before.declared().get(name), now.declared().get(name))) {
        open.remove(each);
        each.close("the datacenter's settings have changed");
      }
    }
    for (RemoteDatacenter each : List.copyOf(byName.values())) {
      if (!now.names().contains(each.name)) {
        byName.remove(each.name);
        each.catalog.close();
      }
    }
    add(now.names());
    if (!running) {
      running = true;
      thread.every(Duration.ofMillis(DIAL_MILLIS), this::dial);
      thread.every(Duration.ofMillis(UPDATE_MILLIS), () -> policy.update(directory));
      polls.confirmPeriodically();
    }
  }

  private void add(Set<String> names) {
    for (String name : names) {
      byName.computeIfAbsent(
          name, _ -> new RemoteDatacenter(name, thread, () -> known.of(name), settings.maxStale()));
    }
    publish();
  }

  private void dial() {
    if (calls != null) {
      dialer.dial(directory.targets());
    }
    publish();
  }

  private void publish() {
    List<DatacenterReport> all = new ArrayList<>();
    for (RemoteDatacenter each : byName.values()) {
      all.add(
          new DatacenterReport(
              each.reach(),
              directory.declared().containsKey(each.name),
              each.roundTripMicros(),
              each.catalog.size(),
              each.catalog.lastContactMillis(),
              directory.servers(each.name),
              each.connections().stream()
                  .map(one -> one.peer().node())
                  .collect(Collectors.toSet())));
    }
    all.sort(DatacenterReport.NEAREST_FIRST);
    reports = List.copyOf(all);
    known.set(all.stream().map(DatacenterReport::reach).toList());
  }

  @Override
  public void connected(DatacenterConnection connection) {
    thread.execute(() -> {
      // The settings may have changed during the handshake.
      String refusal = refusal(connection.peer());
      if (refusal != null) {
        connection.close(refusal);
        return;
      }
      open.add(connection);
      var _ = connection.closed().thenAcceptAsync(why -> disconnected(connection, why), thread);
      askForAnnouncement(connection);
    });
  }

  private void askForAnnouncement(DatacenterConnection connection) {
    long sentAt = System.nanoTime();
    var _ =
        connection
            .call(new Call(Call.Method.ANNOUNCE, "", ANNOUNCE_TIMEOUT_MILLIS, new byte[0]))
            .thenApply(reply -> Map.entry(reply, System.nanoTime() - sentAt))
            .thenAcceptAsync(
                timed -> announced(connection, timed.getKey(), timed.getValue()), thread)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                connection.close(Failures.reason(failure));
              }
            });
  }

  private void announced(DatacenterConnection connection, Reply reply, long roundTripNanos) {
    if (!open.contains(connection)) {
      return;
    }
    if (reply.isDone()) {
      String name = connection.peer().datacenter();
      Announcement announcement = DatacenterCodec.decodeAnnouncement(reply.body());
      // The servers of one datacenter may disagree for a while; a server without a leader is
      // behind.
      if (!announcement.leader().isEmpty() || !byName.containsKey(name)) {
        use(directory.learn(name, announcement));
      }
      RemoteDatacenter remote = byName.get(name);
      if (remote != null) {
        remote.announced(connection, announcement.leader(), roundTripNanos);
        publish();
      }
    }
    var _ = thread.after(Duration.ofMillis(ANNOUNCE_MILLIS), () -> askForAnnouncement(connection));
  }

  private void disconnected(DatacenterConnection connection, String why) {
    open.remove(connection);
    RemoteDatacenter remote = byName.get(connection.peer().datacenter());
    if (remote != null) {
      remote.disconnected(connection, why);
      publish();
    }
  }

  CompletableFuture<?> join(String address) {
    return CompletableFuture.runAsync(() -> use(directory.join(address)), thread);
  }

  /** Completes once there is a connection to the address. */
  CompletableFuture<?> dial(String address) {
    return CompletableFuture.completedFuture(address)
        .thenComposeAsync(dialer::dialNow, thread)
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                new CommandFailure(
                    CommandFailure.Kind.NO_SERVER,
                    "cannot join "
                        + address
                        + " yet ("
                        + Failures.reason(failure)
                        + "); the local servers keep trying")));
  }

  CompletableFuture<?> remove(String datacenter) {
    return CompletableFuture.runAsync(
        () -> {
          RemoteDatacenter remote = byName.get(datacenter);
          if (remote != null) {
            use(directory.remove(datacenter, remote.dialed));
          }
        },
        thread);
  }

  Directory directory() {
    return directory;
  }

  boolean isOwnServer(String address) {
    return address.equals(settings.address()) || ownServers.addresses().contains(address);
  }

  Reachability reachOf(String datacenter) {
    return known.of(datacenter);
  }

  @Override
  public DatacenterChanges changes() {
    return changes;
  }

  @Override
  public List<DatacenterReport> reports() {
    return reports;
  }

  @Override
  public @Nullable RequestForwarder forwarder(String datacenter) {
    RemoteDatacenter remote = byName.get(datacenter);
    return remote == null ? null : remote::forward;
  }

  @Override
  public List<KnownDatacenter> nearestFirst() {
    return known.nearestFirst();
  }

  @Override
  public List<Reachability> reach() {
    return known.reach();
  }

  @Override
  public @Nullable Reachability reach(String datacenter) {
    return known.find(datacenter);
  }

  @Override
  public @Nullable CatalogAccess catalog(String datacenter) {
    return followed(datacenter);
  }

  @Nullable FollowedCatalog followed(String datacenter) {
    RemoteDatacenter remote = byName.get(datacenter);
    return remote == null ? null : remote.catalog;
  }

  @Override
  public void accept(NetSocket socket, Supplier<Caller> caller) {
    port.accept(socket, caller);
  }

  @Override
  public @Nullable Tls tls(String datacenter) {
    return policy.tls(directory, datacenter);
  }

  @Override
  public @Nullable String refusal(Peer peer) {
    return policy.refusal(directory, peer);
  }

  @Override
  public CompletionStage<Reply> called(Peer from, Call call) {
    return Objects.requireNonNull(calls).ofDatacenter(from, call);
  }

  @Override
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    return Objects.requireNonNull(calls).ofAgent(from, call);
  }

  @Override
  public void collect(MetricValues values) {
    reports.forEach(each -> each.collect(values));
  }

  @Override
  public void close() {
    thread.close();
    port.close();
    policy.close();
  }
}
