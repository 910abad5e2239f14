package io.discovery.api;

import io.discovery.api.acl.AclReads;
import io.discovery.api.acl.AclWrites;
import io.discovery.api.agent.AgentCheckEndpoints;
import io.discovery.api.agent.AgentEndpoints;
import io.discovery.api.agent.AgentMetricsEndpoint;
import io.discovery.api.agent.AgentServiceEndpoints;
import io.discovery.api.agent.AgentTokenEndpoint;
import io.discovery.api.agent.ClusterSummaryEndpoint;
import io.discovery.api.agent.InterventionEndpoints;
import io.discovery.api.agent.MembershipEndpoints;
import io.discovery.api.agent.MonitorEndpoint;
import io.discovery.api.agent.OpenApiEndpoint;
import io.discovery.api.agent.PuppetRunEndpoint;
import io.discovery.api.agent.WhyEndpoint;
import io.discovery.api.catalog.CatalogListEndpoints;
import io.discovery.api.catalog.CatalogWrites;
import io.discovery.api.catalog.HealthEndpoints;
import io.discovery.api.catalog.KvEndpoints;
import io.discovery.api.catalog.SessionEndpoints;
import io.discovery.api.catalog.TransactionEndpoint;
import io.discovery.api.cluster.AutopilotEndpoints;
import io.discovery.api.cluster.CoordinateEndpoints;
import io.discovery.api.cluster.DatacenterEndpoints;
import io.discovery.api.cluster.EventEndpoints;
import io.discovery.api.cluster.KeyringEndpoint;
import io.discovery.api.cluster.OperatorEndpoints;
import io.discovery.api.cluster.StatusEndpoints;
import io.discovery.api.cluster.UsageEndpoint;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.OwnApi;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.os.vertx.VertxInternals;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Tls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server of an agent. It runs on one event loop: reads are look-ups and copies, so one
 * loop serves more requests than the clients of one machine send.
 */
public final class HttpApi implements RequestForwarder, MetricValues.Source {
  /** Connections that the kernel queues until the agent accepts them. */
  private static final int BACKLOG = 1024;

  /** Most connections of one address to the read-only port: forty browsers behind one proxy. */
  private static final int READ_ONLY_CONNECTIONS = 240;

  private final Context loop;
  private final SentAnswers sentAnswers = new SentAnswers();
  private final AgentParts agent;
  private final List<Route> routes;
  private final RouteMatcher table;
  private final Dispatcher dispatcher;
  private final Connections connections;
  private final HttpCounters counters = new HttpCounters();
  private final List<HttpServer> servers = new ArrayList<>();

  /**
   * What answers on a port.
   *
   * @param scheme its key below {@code ports} and {@code addresses}
   */
  private record Port(
      String scheme,
      @Nullable Tls tls,
      Connections connections,
      Handler<HttpServerRequest> handler) {}

  /**
   * Creates the server; it does not listen yet.
   *
   * @param connectionsPerClient most connections of one client address
   */
  public HttpApi(
      Vertx vertx, AgentParts agent, List<Feature.Running> features, int connectionsPerClient) {
    this(vertx, agent, features, System::nanoTime, HttpLimits.SWEEP, connectionsPerClient);
  }

  /**
   * For tests, with a clock of their own.
   *
   * @param clock nanoseconds, for the timeouts of connections
   * @param sweep interval at which connections are checked
   */
  HttpApi(
      Vertx vertx,
      AgentParts agent,
      List<Feature.Running> features,
      LongSupplier clock,
      Duration sweep,
      int connectionsPerClient) {
    loop = VertxInternals.newContext(vertx);
    this.agent = agent;
    connections = new Connections(loop, clock, sweep, connectionsPerClient, counters);
    routes = routes(features);
    table = new RouteMatcher(routes);
    dispatcher = new Dispatcher(agent, table, connections, counters, loop);
  }

  /** The table of all routes. */
  public List<Route> routes() {
    return routes;
  }

  private List<Route> routes(List<Feature.Running> features) {
    CatalogWrites writes = new CatalogWrites(agent);
    List<Endpoints> groups =
        new ArrayList<>(
            List.of(
                new StatusEndpoints(agent),
                new AgentEndpoints(agent),
                new ClusterSummaryEndpoint(agent, System.nanoTime()),
                new AgentMetricsEndpoint(agent.metrics()),
                new MonitorEndpoint(),
                new OpenApiEndpoint(),
                new AgentTokenEndpoint(),
                new MembershipEndpoints(agent),
                new PuppetRunEndpoint(agent),
                new AgentServiceEndpoints(agent),
                new AgentCheckEndpoints(agent),
                new InterventionEndpoints(agent.local()),
                new WhyEndpoint(agent, features),
                new CatalogListEndpoints(agent.datacenter()),
                writes,
                new HealthEndpoints(
                    agent.datacenter(),
                    agent.settings().page().onlyPassing(),
                    agent.backend()::awaitsRegistrations),
                new KvEndpoints(agent.catalog()),
                new TransactionEndpoint(writes, agent.datacenter()),
                new SessionEndpoints(agent),
                new OperatorEndpoints(agent),
                new AutopilotEndpoints(agent),
                new UsageEndpoint(agent, new OwnApi(this, agent.node())),
                new DatacenterEndpoints(agent),
                new KeyringEndpoint(agent),
                new EventEndpoints(agent.gossip()),
                new CoordinateEndpoints(agent),
                new AclReads(agent.catalog()),
                new AclWrites(agent.catalog()),
                new AbsentEndpoints()));
    groups.addAll(features);
    return Routes.of(groups);
  }

  /** The event loop on which all handlers run. */
  public Context loop() {
    return loop;
  }

  /** Number of GET requests so far. On {@link #loop}. */
  public long reads() {
    return counters.reads();
  }

  /**
   * Listens on the addresses: an IP address with a port (0: any free one), or the path of a Unix
   * socket. Completes with the bound addresses and their actual ports. If an address cannot be
   * bound, fails with an {@link IOException} that names it, and closes all listeners, including
   * those of earlier calls. Any thread.
   *
   * @param tls TLS for HTTPS; null for plain HTTP
   */
  public Future<List<SocketAddress>> start(List<SocketAddress> addresses, @Nullable Tls tls) {
    return listen(
        addresses, new Port(tls == null ? "http" : "https", tls, connections, dispatcher::handle));
  }

  /** Like {@link #start}, for the read-only port of the web page. */
  public Future<List<SocketAddress>> startReadOnly(List<SocketAddress> addresses) {
    Connections own =
        new Connections(loop, System::nanoTime, HttpLimits.SWEEP, READ_ONLY_CONNECTIONS, counters);
    ReadOnlyListener listener = new ReadOnlyListener(table, dispatcher, own, counters, agent);
    return listen(addresses, new Port("ui", null, own, listener::handle));
  }

  private Future<List<SocketAddress>> listen(List<SocketAddress> addresses, Port port) {
    Promise<List<SocketAddress>> started = Promise.promise();
    loop.runOnContext(ignored -> bindNext(addresses, port, new ArrayList<>(), started));
    return started.future();
  }

  private void bindNext(
      List<SocketAddress> addresses,
      Port port,
      List<SocketAddress> bound,
      Promise<List<SocketAddress>> started) {
    if (bound.size() == addresses.size()) {
      started.complete(List.copyOf(bound));
      return;
    }
    SocketAddress address = addresses.get(bound.size());
    HttpServer server =
        loop.owner()
            .createHttpServer(options())
            .connectionHandler(connection -> port.connections().opened(connection, port.tls()))
            .requestHandler(port.handler());
    server
        .listen(address)
        .onComplete(listening -> {
          if (listening.failed()) {
            IOException failure = bindFailure(address, port.scheme(), listening.cause());
            close().onComplete(ignored -> started.fail(failure));
            return;
          }
          servers.add(server);
          bound.add(
              address.isInetSocket()
                  ? SocketAddress.inetSocketAddress(server.actualPort(), address.host())
                  : address);
          bindNext(addresses, port, bound, started);
        });
  }

  private static IOException bindFailure(SocketAddress address, String scheme, Throwable cause) {
    String where =
        address.isInetSocket() ? address.host() + ":" + address.port() : "unix://" + address.path();
    String option = scheme.equals("ui") ? "" : "-" + scheme + "-port, ";
    return new IOException(
        ("%1$s cannot listen on %2$s: %3$s; choose another port or address with %5$sports.%4$s or"
                + " addresses.%4$s")
            .formatted(scheme.toUpperCase(Locale.ROOT), where, cause.getMessage(), scheme, option),
        cause);
  }

  private static HttpServerOptions options() {
    return new HttpServerOptions()
        .setAcceptBacklog(BACKLOG)
        .setMaxInitialLineLength(HttpLimits.REQUEST_LINE)
        .setMaxHeaderSize(HttpLimits.HEADERS)
        .setHttp2ClearTextEnabled(false)
        .setUseAlpn(false)
        // The API has no WebSockets: with these settings no request passes through their handlers.
        .setPerFrameWebSocketCompressionSupported(false)
        .setPerMessageWebSocketCompressionSupported(false)
        .setTcpNoDelay(true)
        .setTcpKeepAlive(true);
  }

  /** Answers a request that a client has sent to another agent. */
  @Override
  public CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    ForwardedExchange exchange = new ForwardedExchange(request, loop, sentAnswers);
    loop.runOnContext(_ -> dispatcher.handle(exchange, () -> {}));
    return exchange.answer();
  }

  @Override
  public void collect(MetricValues metrics) {
    counters.collect(metrics);
  }

  /**
   * Stops listening and closes the connections, including those with blocking queries. Any thread.
   */
  public Future<Void> close() {
    Promise<Void> closed = Promise.promise();
    loop.runOnContext(ignored -> {
      List<Future<Void>> closing = new ArrayList<>();
      for (HttpServer server : servers) {
        closing.add(server.close());
      }
      servers.clear();
      Future.join(closing).onComplete(done -> closed.complete());
    });
    return closed.future();
  }
}
