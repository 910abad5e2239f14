package io.discovery.server;

import io.discovery.acl.Caller;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.clientrpc.ClientAuthorization;
import io.discovery.backend.clientrpc.ClientRpcHandler;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.apply.StateSizeLimit;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.values.Versioned;
import io.discovery.client.RemoteCatalog;
import io.discovery.federation.Reachability;
import io.discovery.fixtures.Await;
import io.discovery.freeports.Ports;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.log.DataDirectory;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.server.replica.ReplicatedCatalog;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Servers of one cluster in one process, each with its own directory and its own port on 127.0.0.1.
 */
final class Fleet implements AutoCloseable {
  /** Longer than an election takes on a machine with many other tasks. */
  private static final long TIMEOUT_SECONDS = 60;

  /** A learner becomes a voter as soon as it has the log. */
  private static final AutopilotSettings WITHOUT_STABILIZATION =
      new AutopilotSettings(true, Duration.ofSeconds(1), 250, 0, Duration.ZERO);

  private static final Timing QUICK = new Timing(400_000_000L, 50_000_000L);

  private static final RequestForwarder NO_HTTP =
      _ -> CompletableFuture.failedFuture(new IllegalStateException("no HTTP here"));

  static final AccessConfig ACCESS =
      new AccessConfig(
          true,
          Set.of(),
          false,
          List.of(),
          Set.of(),
          Set.of(),
          Set.of(),
          AccessConfig.MAX_STALE,
          new AccessConfig.Acl(false, true, false, false, "", Map.of(), false),
          null);

  /** One server. */
  static final class Server implements AutoCloseable {
    final ServerCluster cluster;
    final ReplicatedCatalog catalog;

    Server(Path directory, int port, int expect, List<String> addresses, Fleet fleet)
        throws IOException {
      Tls tls = fleet.certificates.apply("s" + port);
      ClusterSettings settings =
          new ClusterSettings(
              "127.0.0.1:" + port,
              "127.0.0.1",
              "s" + port,
              "dc1",
              expect,
              addresses,
              fleet.timing,
              WITHOUT_STABILIZATION,
              tls,
              100,
              Duration.ofSeconds(10));
      cluster =
          new ServerCluster(
              DataDirectory.take(directory),
              settings,
              Parts.NONE,
              StateSizeLimit.NONE,
              () -> fleet.vertx,
              () -> fleet.raft,
              fleet.fatal::add);
      catalog = cluster.catalog();
      AgentTokens tokens = new AgentTokens(fleet.access.acl(), directory);
      ServerIdentities identities = new ServerIdentities(catalog, "dc1", fleet.access, tokens);
      AccessControl access =
          new AccessControl(
              fleet.access, identities, tokens, new AuditLog(Scheduler.SYSTEM, null, directory));
      ClientRpcHandler clients =
          new ClientRpcHandler(
              Scheduler.SYSTEM,
              catalog,
              new ClientAuthorization(access, identities, catalog, "consul"),
              status(),
              request -> fleet.http.ask(request),
              cluster.agents()::answer,
              _ -> {},
              () -> {});
      cluster.start();
      var _ = catalog.caughtUp();
      RpcServices services =
          new RpcServices(
              clients,
              new NoDatacenters(),
              _ -> CompletableFuture.failedStage(CommandFailure.noLeader()),
              GossipAdmission.NONE);
      Object _ = Await.result(cluster.listen(port, services).toCompletionStage());
    }

    private ServerStatusReporter status() {
      ReplicaSources sources =
          new ReplicaSources(
              Scheduler.SYSTEM, cluster.connections(), Runnable::run, catalog, Duration.ofDays(1));
      return new ServerStatusReporter(
          cluster.local(), catalog, sources, new NoDatacenters(), "consul");
    }

    void put(String key, String value) {
      byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
      Command.KvPut put = new Command.KvPut(key, bytes, 0, OptionalLong.empty());
      CatalogAccess.Applied done = retry(() -> catalog.submit(put));
      if (!(done.result() instanceof Command.Result.Done)) {
        throw new AssertionError(done);
      }
    }

    /** Returns the value after a linearizable read. */
    @Nullable String read(String key, ReadConsistency guarantee) {
      Object _ = retry(() -> catalog.current(guarantee));
      return published(key);
    }

    @Nullable String published(String key) {
      return catalog
          .published()
          .snapshot()
          .kv()
          .get(key)
          .map(Versioned<KvEntry>::value)
          .map(entry -> new String(entry.value(), StandardCharsets.UTF_8))
          .orElse(null);
    }

    boolean leads() {
      Status now = cluster.local().status();
      return now != null && now.leads();
    }

    @Override
    public void close() {
      catalog.close();
      cluster.close();
    }
  }

  final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  final Vertx raft = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  final ConcurrentLinkedQueue<String> fatal = new ConcurrentLinkedQueue<>();
  final List<Integer> ports = new ArrayList<>();
  final List<String> addresses = new ArrayList<>();
  private final List<@Nullable Server> servers = new ArrayList<>();
  private final Path root;

  /** Applies to servers that are started later. */
  AccessConfig access = ACCESS;

  Timing timing = QUICK;

  /** Returns the TLS settings of a server by its name, or null. */
  Function<String, @Nullable Tls> certificates = _ -> null;

  /** Answers the HTTP requests that client agents forward to these servers. */
  volatile RequestForwarder http = NO_HTTP;

  private final int expect;

  /**
   * @param places maximum number of servers
   * @param expect number of servers with which the cluster begins
   */
  Fleet(Path root, int places, int expect) {
    this.root = root;
    this.expect = expect;
    for (int i = 0; i < places; i++) {
      int port = Ports.free();
      ports.add(port);
      addresses.add("127.0.0.1:" + port);
      servers.add(null);
    }
  }

  /** Starts the servers with which the cluster begins. */
  void startAll() throws IOException {
    for (int i = 0; i < expect; i++) {
      start(i);
    }
  }

  void stopAll() {
    IntStream.range(0, servers.size()).forEach(this::stop);
  }

  Server start(int place) throws IOException {
    return start(place, root.resolve("s" + place));
  }

  /** Starts a server with another directory: a new server at the same address. */
  Server start(int place, Path directory) throws IOException {
    Server started = new Server(directory, ports.get(place), expect, addresses, this);
    servers.set(place, started);
    return started;
  }

  void stop(int place) {
    Server running = servers.set(place, null);
    if (running != null) {
      running.close();
    }
  }

  /** Returns a running server. */
  Server server(int place) {
    return Objects.requireNonNull(servers.get(place), "the server is not running");
  }

  /** Returns the leader once there is one. */
  Server leader() {
    return server(leaderSlot());
  }

  int leaderSlot() {
    return Await.value(this::slotOfLeader, OptionalInt::isPresent).getAsInt();
  }

  private OptionalInt slotOfLeader() {
    return IntStream.range(0, servers.size())
        .filter(i -> Optional.ofNullable(servers.get(i)).filter(Server::leads).isPresent())
        .findFirst();
  }

  /** Waits until a condition holds. */
  void await(String what, BooleanSupplier holds) {
    Await.until(() -> what + "; " + fatal, holds);
  }

  /**
   * Repeats a request until a leader has answered it. On a machine with many other tasks an
   * election takes longer than the product retries. The request may be executed twice.
   */
  static <T extends @Nullable Object> T retry(Supplier<CompletionStage<T>> request) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (true) {
      try {
        return request.get().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        boolean isTemporary =
            e.getCause() instanceof CommandFailure failure
                && (failure.kind() == CommandFailure.Kind.NO_LEADER
                    || failure.kind() == CommandFailure.Kind.NO_SERVER
                    || failure.kind() == CommandFailure.Kind.INDETERMINATE);
        if (!isTemporary || System.nanoTime() > end) {
          throw new AssertionError(e);
        }
      } catch (InterruptedException | TimeoutException e) {
        throw new AssertionError(e);
      }
    }
  }

  @Override
  public void close() {
    stopAll();
    Await.result(vertx.close().toCompletionStage());
    Await.result(raft.close().toCompletionStage());
  }

  /** The access settings of a client agent. */
  RemoteCatalog.Access clientAccess() {
    try {
      return new RemoteCatalog.Access(
          access.settings(true), true, new AgentTokens(access.acl(), root), _ -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class NoDatacenters implements DatacenterService {
    @Override
    public void accept(NetSocket socket, Supplier<Caller> caller) {
      var _ = socket.close();
    }

    @Override
    public CompletionStage<Reply> called(PeerIdentity from, Call call) {
      return Reply.refused("no other datacenter is known").now();
    }

    @Override
    public List<Reachability> reach() {
      return List.of();
    }
  }
}
