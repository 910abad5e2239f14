package io.discovery.api;

import io.discovery.api.http.Route;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.Datacenters;
import io.discovery.backend.RecentLookups;
import io.discovery.backend.access.AccessConfig;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.access.AgentTokens;
import io.discovery.backend.access.AuditLog;
import io.discovery.backend.access.ServerIdentities;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.backend.sessions.Renewals;
import io.discovery.backend.sessions.SessionKeeper;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.config.keys.HttpConfig;
import io.discovery.document.FileFormat;
import io.discovery.federation.Reachability;
import io.discovery.fixtures.Await;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.localstate.explanation.ExplanationInput;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.serf.LoneMember;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The real API on a free loopback port, over the real catalog in memory. */
public final class RunningApi implements AutoCloseable {
  /** For an agent that knows no other datacenter. */
  public static final Datacenters NO_DATACENTERS =
      new Datacenters() {
        @Override
        public List<KnownDatacenter> nearestFirst() {
          return List.of();
        }

        @Override
        public @Nullable Reachability reach(String datacenter) {
          return null;
        }

        @Override
        public @Nullable CatalogAccess catalog(String datacenter) {
          return null;
        }
      };

  public static final String NODE = "n1.example.lan";
  static final String NODE_ID = "133f49e8-a419-243c-98e1-76d3b060bafb";
  public static final String LEADER = "127.0.0.1:28300";

  /** Whether new instances have no catalog, and forward requests to an API that has it. */
  public static volatile boolean forwarding;

  /** Short, because tests wait for sweeps. */
  private static final Duration SWEEP = Duration.ofMillis(20);

  /** More connections than any test opens that does not set its own limit. */
  private static final int CONNECTIONS_PER_CLIENT = 4096;

  private static final int READ_TIMEOUT_MILLIS = 50_000;

  public static final AccessConfig ACCESS =
      access(true, new AccessConfig.Acl(false, true, false, false, "", Map.of(), false));

  /** With ACLs that deny by default. */
  public static final AccessConfig DENYING =
      access(true, new AccessConfig.Acl(true, false, false, false, "", Map.of(), false));

  public final AccessControl access;
  public final MemoryCatalog catalog = new MemoryCatalog(LEADER);
  final FakeLocalAgent local = new FakeLocalAgent();
  final OneServerInfo info = new OneServerInfo();
  final RequiredServer lifecycle = new RequiredServer();

  /** Clock for the timeouts of connections, ns; constant unless a test changes it. */
  public final AtomicLong clock = new AtomicLong();

  /**
   * Forwards requests to agents of other nodes. By default there is none, and the response is that
   * of a server.
   */
  public volatile RequestForwarder remoteAgents =
      _ ->
          CompletableFuture.completedFuture(
              new ForwardedResponse(404, List.of(), ResponsePart.END, ""));

  /** Whether agents are still registering with this server. */
  final AtomicBoolean rebuilt = new AtomicBoolean();

  public final ThreeServers servers = new ThreeServers();

  private final HttpClient client = HttpClient.newHttpClient();
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));

  /** Not started, because tests count the registered watches. */
  private final SessionKeeper sessions =
      new SessionKeeper(Scheduler.SYSTEM, catalog, now -> now.leader().equals(LEADER));

  private final Gossip gossip;
  private final HttpApi api;

  /** The API with the catalog: the same as {@link #api}, or the one that it forwards to. */
  final HttpApi answering;

  private final Features features;
  private final int port;

  private final int connectionsPerClient;

  /** Opens the features that the API has besides its own routes. */
  public interface Features {
    List<Feature.Running> open(AgentParts parts, Vertx vertx);
  }

  public RunningApi() {
    this(CONNECTIONS_PER_CLIENT);
  }

  /**
   * @param connectionsPerClient most connections of one client address
   */
  public RunningApi(int connectionsPerClient) {
    this(
        LoneMember.named(NODE, Path.of("target", "nothing"), ""),
        connectionsPerClient,
        ACCESS,
        (_, _) -> List.of());
  }

  /**
   * @param gossip started or not
   */
  public RunningApi(Gossip gossip) {
    this(gossip, CONNECTIONS_PER_CLIENT, ACCESS, (_, _) -> List.of());
  }

  public RunningApi(AccessConfig config) {
    this(config, (_, _) -> List.of());
  }

  public RunningApi(AccessConfig config, Features features) {
    this(
        LoneMember.named(NODE, Path.of("target", "nothing"), ""),
        CONNECTIONS_PER_CLIENT,
        config,
        features);
  }

  private RunningApi(
      Gossip gossip, int connectionsPerClient, AccessConfig config, Features features) {
    this.features = features;
    access = accessControl(config, catalog);
    this.gossip = gossip;
    this.connectionsPerClient = connectionsPerClient;
    answering = create(null);
    api = forwarding ? create(answering) : answering;
    catalog.submit(ownNode());
    List<SocketAddress> any = List.of(SocketAddress.inetSocketAddress(0, "127.0.0.1"));
    port = Await.result(api.start(any, null).toCompletionStage()).getFirst().port();
  }

  private static AccessControl accessControl(AccessConfig config, MemoryCatalog catalog) {
    Path data = Path.of("target");
    try {
      AgentTokens tokens = new AgentTokens(config.acl(), data);
      return new AccessControl(
          config,
          new ServerIdentities(catalog, "home", config, tokens),
          tokens,
          new AuditLog(Scheduler.SYSTEM, config.audit(), data));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static AccessConfig access(boolean enforcing, AccessConfig.Acl acl) {
    return new AccessConfig(
        enforcing,
        Set.of(),
        false,
        List.of(),
        Set.of(),
        Set.of(),
        Set.of(),
        AccessConfig.MAX_STALE,
        acl,
        null);
  }

  public HttpApi api() {
    return api;
  }

  public int port() {
    return port;
  }

  /** A second API over the same catalog, not started. */
  HttpApi another() {
    return create(null);
  }

  public List<Route> rows() {
    return answering.routes();
  }

  private HttpApi create(@Nullable RequestForwarder forwarder) {
    AgentParts parts = parts(forwarder);
    return new HttpApi(
        vertx, parts, features.open(parts, vertx), clock::get, SWEEP, connectionsPerClient);
  }

  private record Backend(
      CatalogAccess catalog,
      Datacenters datacenters,
      AccessControl access,
      ServerView servers,
      Renewals renewals,
      @Nullable RequestForwarder serverForwarder,
      RequestForwarder agentForwarder,
      AtomicBoolean rebuilt)
      implements AgentParts.Backend {
    @Override
    public CompletionStage<?> ready() {
      return CompletableFuture.completedStage(true);
    }

    @Override
    public boolean awaitsRegistrations() {
      return rebuilt.get();
    }
  }

  private AgentParts parts(@Nullable RequestForwarder forwarder) {
    return new AgentParts(
        new AgentParts.Settings(
            Session.MIN_TTL,
            false,
            Path.of("/nonexistent"),
            Set.of(NODE, "*.consul"),
            HttpConfig.NONE,
            "consul",
            false,
            new AgentParts.Page(true, false, false)),
        new Backend(
            forwarder == null ? catalog : new RemoteOnlyCatalog(catalog),
            NO_DATACENTERS,
            access,
            servers,
            sessions,
            forwarder,
            request -> remoteAgents.ask(request),
            rebuilt),
        info,
        gossip,
        local,
        new ServiceExplainer(
            new ExplanationInput.LocalNode(NODE, "127.0.0.1", "home", false),
            List.of("consul."),
            /* recursors= */ false,
            catalog,
            local,
            TreeMap::new,
            FileFormat.BY_NAME,
            "consul",
            _ -> false,
            _ -> CompletableFuture.failedFuture(CommandFailure.noLeader())),
        lifecycle,
        new MetricsCollector(),
        new RecentLookups());
  }

  @Override
  public void close() {
    Await.result(api.close().toCompletionStage());
    client.close();
    Await.result(vertx.close().toCompletionStage());
  }

  public HttpResponse<String> get(String target) {
    return send("GET", target, "");
  }

  public HttpResponse<String> put(String target, String body) {
    return send("PUT", target, body);
  }

  public HttpResponse<String> send(String method, String target, String body, String... headers) {
    return sendAsync(method, target, body, headers).orTimeout(50, TimeUnit.SECONDS).join();
  }

  public CompletableFuture<HttpResponse<String>> sendAsync(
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
  public Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    return socket;
  }

  /** Sends the text unchanged, and reads until the server closes the connection. */
  public String exchange(String text) throws IOException {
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
    Service service = Samples.withMeta(meta, Service.of("consul", "consul", 28300));
    return new Command.Register(node, false, List.of(service), List.of(SerfHealth.ALIVE.check()));
  }

  private static SortedMap<String, String> sorted(Map<String, String> map) {
    return new TreeMap<>(map);
  }
}
