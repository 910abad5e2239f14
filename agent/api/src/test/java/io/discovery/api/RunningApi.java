package io.discovery.api;

import io.discovery.acl.Identity;
import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AccessMode;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.sessions.SessionKeeper;
import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Command;
import io.discovery.catalog.Node;
import io.discovery.catalog.Service;
import io.discovery.catalog.Session;
import io.discovery.catalog.Weights;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.localstate.explanation.ExplanationInput;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.serf.LoneMember;
import io.discovery.snapshots.AutomaticSnapshots;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The real API on a free loopback port, over the real catalog in memory. */
final class RunningApi implements AutoCloseable {
  static final String NODE = "n1.example.lan";
  static final String NODE_ID = "133f49e8-a419-243c-98e1-76d3b060bafb";
  static final String LEADER = "127.0.0.1:28300";

  /** Whether new instances have no catalog, and forward requests to an API that has it. */
  static volatile boolean forwarding;

  /** Short, because tests wait for sweeps. */
  private static final Duration SWEEP = Duration.ofMillis(20);

  /** More connections than any test opens that does not set its own limit. */
  private static final int CONNECTIONS_PER_CLIENT = 4096;

  private static final int READ_TIMEOUT_MILLIS = 50_000;

  static final AccessConfig ACCESS =
      new AccessConfig(
          true,
          Set.of(),
          List.of(),
          Set.of(),
          Set.of(),
          Set.of(),
          AccessConfig.MAX_STALE,
          new AccessConfig.Acl(false, true, false, false, "", Map.of()),
          null);

  final AccessControl access;
  final MemoryCatalog catalog = new MemoryCatalog(LEADER);
  final FakeLocalAgent local = new FakeLocalAgent();
  final RequiredServer lifecycle = new RequiredServer();

  /** Clock for the timeouts of connections, ns; constant unless a test changes it. */
  final AtomicLong clock = new AtomicLong();

  /**
   * Forwards requests to agents of other nodes. By default there is none, and the response is that
   * of a server.
   */
  volatile RequestForwarder remoteAgents =
      _ ->
          CompletableFuture.completedFuture(
              new ForwardedResponse(404, List.of(), ResponsePart.END, ""));

  final ThreeServers servers = new ThreeServers();

  /** Why this server takes no snapshots. */
  volatile String serverProblem = "";

  /** The result of reading the definition files. */
  volatile boolean definitionsLoaded = true;

  volatile AgentInfo.Definitions definitions = new AgentInfo.Definitions(0, new TreeMap<>());

  /** Time of the snapshots, ms since the epoch. */
  final AtomicLong date = new AtomicLong(1_800_000_000_000L);

  final Path kept = Path.of("target", "snapshots-" + UUID.randomUUID());

  final AutomaticSnapshots snapshots =
      new AutomaticSnapshots(
          Duration.ofDays(1),
          7,
          kept,
          catalog,
          () -> new AutomaticSnapshots.Cluster(ThreeServers.CLUSTER, List.of(LEADER)),
          date::get);

  private final HttpClient client = HttpClient.newHttpClient();
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));

  /** Not started, because tests count the registered watches. */
  private final SessionKeeper sessions =
      new SessionKeeper(Scheduler.SYSTEM, catalog, now -> now.leader().equals(LEADER));

  private final Gossip gossip;
  private final HttpApi api;

  /** The API with the catalog: the same as {@link #api}, or the one that it forwards to. */
  final HttpApi answering;

  private final int port;

  private final int connectionsPerClient;

  RunningApi() {
    this(CONNECTIONS_PER_CLIENT);
  }

  /**
   * @param connectionsPerClient most connections of one client address
   */
  RunningApi(int connectionsPerClient) {
    this(LoneMember.named(NODE, Path.of("target", "nothing"), ""), connectionsPerClient, ACCESS);
  }

  /**
   * @param gossip started or not
   */
  RunningApi(Gossip gossip) {
    this(gossip, CONNECTIONS_PER_CLIENT, ACCESS);
  }

  RunningApi(AccessConfig config) {
    this(LoneMember.named(NODE, Path.of("target", "nothing"), ""), CONNECTIONS_PER_CLIENT, config);
  }

  private RunningApi(Gossip gossip, int connectionsPerClient, AccessConfig config) {
    access = accessControl(config, catalog);
    this.gossip = gossip;
    this.connectionsPerClient = connectionsPerClient;
    answering = new HttpApi(vertx, dependencies(null), clock::get, SWEEP, connectionsPerClient);
    api =
        forwarding
            ? new HttpApi(vertx, dependencies(answering), clock::get, SWEEP, connectionsPerClient)
            : answering;
    catalog.submit(ownNode());
    port =
        api.start(List.of(SocketAddress.inetSocketAddress(0, "127.0.0.1")), null)
            .toCompletionStage()
            .toCompletableFuture()
            .orTimeout(50, TimeUnit.SECONDS)
            .join()
            .get(0)
            .port();
  }

  private static AccessControl accessControl(AccessConfig config, MemoryCatalog catalog) {
    Path data = Path.of("target");
    try {
      AgentTokens tokens = new AgentTokens(config.acl(), data);
      return new AccessControl(
          config,
          new ServerIdentities(
              catalog, "home", config, new AccessMode(config.enforcing(), data), tokens),
          tokens,
          new AuditLog(config.audit(), data));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  HttpApi api() {
    return api;
  }

  int port() {
    return port;
  }

  /** A second API over the same catalog, not started. */
  HttpApi another() {
    return new HttpApi(vertx, dependencies(null), connectionsPerClient);
  }

  List<Route> rows() {
    return Routes.table(
        dependencies(null), () -> new HistoryRecorder(catalog, date::get, () -> 0, () -> 0));
  }

  private HttpApi.Dependencies dependencies(@Nullable RequestForwarder forwarder) {
    return new HttpApi.Dependencies(
        "home",
        forwarder == null ? catalog : new RemoteOnlyCatalog(catalog),
        Datacenters.NONE,
        local,
        new SelfInfo(),
        lifecycle,
        new ServiceExplainer(
            new ExplanationInput.LocalNode(NODE, "127.0.0.1", "home", false),
            List.of("consul."),
            catalog,
            local,
            TreeMap::new,
            new ServiceExplainer.ServerProblem("consul", () -> serverProblem)),
        new OneMember(),
        servers,
        gossip,
        sessions,
        Session.MIN_TTL,
        false,
        forwarder,
        request -> remoteAgents.ask(request),
        snapshots,
        null,
        null,
        Path.of("/nonexistent"),
        new MetricsCollector(),
        access,
        Set.of(NODE, "*.consul"),
        new PageSettings(true, false, false));
  }

  @Override
  public void close() {
    api.close().toCompletionStage().toCompletableFuture().orTimeout(50, TimeUnit.SECONDS).join();
    client.close();
    vertx.close().toCompletionStage().toCompletableFuture().orTimeout(50, TimeUnit.SECONDS).join();
  }

  HttpResponse<String> get(String target) {
    return send("GET", target, "");
  }

  HttpResponse<String> put(String target, String body) {
    return send("PUT", target, body);
  }

  HttpResponse<String> send(String method, String target, String body, String... headers) {
    return sendAsync(method, target, body, headers).orTimeout(50, TimeUnit.SECONDS).join();
  }

  CompletableFuture<HttpResponse<String>> sendAsync(
      String method, String target, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
            .version(HttpClient.Version.HTTP_1_1)
            .method(
                method,
                body.isEmpty()
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** A plain connection, for requests that an HTTP client would not send. */
  Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    return socket;
  }

  /** Sends the text unchanged, and reads until the server closes the connection. */
  String exchange(String text) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static Command ownNode() {
    SortedMap<String, String> addresses =
        sorted(
            Map.of(
                "lan", "127.0.0.1",
                "lan_ipv4", "127.0.0.1",
                "wan", "127.0.0.1",
                "wan_ipv4", "127.0.0.1"));
    Node node =
        new Node(
            NODE, NODE_ID, "127.0.0.1", addresses, sorted(Map.of("consul-network-segment", "")));
    SortedMap<String, String> meta =
        sorted(
            Map.of(
                "non_voter", "false",
                "raft_version", "3",
                "serf_protocol_current", "2",
                "serf_protocol_max", "5",
                "serf_protocol_min", "1",
                "version", "1.8.7"));
    Service service =
        new Service(
            "consul",
            "consul",
            List.of(),
            "",
            28300,
            new TreeMap<>(),
            meta,
            Weights.DEFAULT,
            false);
    Check alive =
        new Check(
            Check.SERF_HEALTH,
            "Serf Health Status",
            CheckStatus.PASSING,
            "",
            "Agent alive and reachable",
            "",
            "",
            List.of(),
            "",
            0);
    return new Command.Register(node, false, List.of(service), List.of(alive));
  }

  private static SortedMap<String, String> sorted(Map<String, String> map) {
    return new TreeMap<>(map);
  }

  private final class SelfInfo implements AgentInfo {
    @Override
    public boolean definitionsLoaded() {
      return definitionsLoaded;
    }

    @Override
    public Definitions definitions() {
      return definitions;
    }

    @Override
    public Identity identity() {
      return new Identity(
          "home", NODE, NODE_ID, true, "abc", "0.1.0", sorted(Map.of("rack", "r9")));
    }

    @Override
    public SortedMap<String, Setting> settings() {
      SortedMap<String, Setting> settings = new TreeMap<>();
      settings.put("ClientAddrs", new Setting.Texts(List.of("127.0.0.1")));
      settings.put("DNSPort", new Setting.Int(8600));
      settings.put("EnableDebug", new Setting.Flag(false));
      settings.put("NodeName", new Setting.Text(NODE));
      return settings;
    }

    @Override
    public SortedMap<String, SortedMap<String, String>> stats() {
      SortedMap<String, SortedMap<String, String>> stats = new TreeMap<>();
      stats.put("agent", sorted(Map.of("checks", "0", "services", "0")));
      stats.put("raft", sorted(Map.of("state", "Leader", "term", "2")));
      return stats;
    }

    @Override
    public List<String> serverPeers() {
      return List.of(LEADER);
    }
  }
}
