package io.discovery.api;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.sessions.Renewals;
import io.discovery.git.GitSync;
import io.discovery.local.LocalAgent;
import io.discovery.local.why.ServiceExplainer;
import io.discovery.notify.Notifications;
import io.discovery.serf.Gossip;
import io.discovery.snapshots.AutomaticSnapshots;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.telemetry.metrics.MetricsCollector;
import io.discovery.tls.Tls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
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

  /** Delay of the first recording, ms, so that it does not slow down the start. */
  private static final long RECORD_AFTER_MILLIS = 10_000;

  /** Most connections of one address to the read-only port: forty browsers behind one proxy. */
  private static final int READ_ONLY_CONNECTIONS = 240;

  private final Context loop;
  private final Dependencies dependencies;
  private final RouteMatcher table;
  private final Dispatcher dispatcher;
  private final Connections connections;
  private final HttpCounters counters = new HttpCounters();
  private final List<HttpServer> servers = new ArrayList<>();
  private @Nullable HistoryRecorder recorder;
  private volatile MetricValues.@Nullable Source dns;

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
   * The components that the API shows and controls.
   *
   * @param datacenter datacenter of this agent
   * @param shortestTtl shortest TTL of a session
   * @param scriptChecks whether checks that are registered over HTTP may run programs
   * @param forwarder answers requests that this agent cannot; null if it has the whole catalog
   * @param agents answers requests that only the agent of another node can
   * @param snapshots the snapshots that this server takes automatically; null if it takes none
   * @param hostNames names under which clients reach this agent, in lower case; {@code *.} stands
   *     for a whole domain
   */
  public record Dependencies(
      String datacenter,
      CatalogAccess catalog,
      Datacenters datacenters,
      LocalAgent local,
      AgentInfo info,
      Lifecycle lifecycle,
      ServiceExplainer explainer,
      MemberView members,
      ServerView servers,
      Gossip gossip,
      Renewals renewals,
      Duration shortestTtl,
      boolean scriptChecks,
      @Nullable RequestForwarder forwarder,
      RequestForwarder agents,
      @Nullable AutomaticSnapshots snapshots,
      @Nullable GitSync git,
      @Nullable Notifications notifications,
      Path puppetState,
      MetricsCollector metrics,
      AccessControl access,
      Set<String> hostNames,
      PageSettings page) {}

  /**
   * Creates the server; it does not listen yet.
   *
   * @param connectionsPerClient most connections of one client address
   */
  public HttpApi(Vertx vertx, Dependencies dependencies, int connectionsPerClient) {
    this(vertx, dependencies, System::nanoTime, HttpLimits.SWEEP, connectionsPerClient);
  }

  /**
   * For tests, with a clock of their own.
   *
   * @param clock nanoseconds, for the timeouts of connections
   * @param sweep interval at which connections are checked
   */
  HttpApi(
      Vertx vertx,
      Dependencies dependencies,
      LongSupplier clock,
      Duration sweep,
      int connectionsPerClient) {
    ContextInternal context = ((VertxInternal) vertx).createEventLoopContext();
    this.loop = context;
    this.connections = new Connections(context, clock, sweep, connectionsPerClient, counters);
    CatalogReadHandler reads =
        new CatalogReadHandler(dependencies.catalog(), context, new Random());
    this.dependencies = dependencies;
    this.table = new RouteMatcher(Routes.table(dependencies, this::recorder));
    RequestForwarder forwarder = dependencies.forwarder();
    String node = dependencies.info().identity().nodeName();
    RequestForwarding forwarding =
        forwarder == null ? null : new RequestForwarding(forwarder, dependencies.catalog(), node);
    this.dispatcher =
        new Dispatcher(
            dependencies.datacenter(),
            table,
            reads,
            new NodeCoordinates(dependencies.gossip(), dependencies.catalog()),
            node,
            forwarding,
            new OtherDatacenters(dependencies, context),
            connections,
            counters,
            context,
            new Authentication(
                dependencies.access(),
                new BrowserGuard(dependencies.access(), dependencies.hostNames()),
                node));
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
    ReadOnlyListener listener =
        new ReadOnlyListener(table, dispatcher, own, counters, dependencies);
    return listen(addresses, new Port("ui", null, own, listener::handle));
  }

  private Future<List<SocketAddress>> listen(List<SocketAddress> addresses, Port port) {
    Promise<List<SocketAddress>> started = Promise.promise();
    loop.runOnContext(ignored -> bindNext(addresses, port, new ArrayList<>(), started));
    return started.future();
  }

  /**
   * Records the activity of this server and the changes of health, beginning a few seconds from
   * now. Any thread.
   *
   * @param dnsMetrics null if DNS is off
   */
  public void startRecording(MetricValues.@Nullable Source dnsMetrics) {
    dns = dnsMetrics;
    loop.runOnContext(_ -> loop.owner().setTimer(RECORD_AFTER_MILLIS, _ -> recorder().start(loop)));
  }

  private HistoryRecorder recorder() {
    if (recorder == null) {
      recorder =
          new HistoryRecorder(
              dependencies.catalog(), System::currentTimeMillis, counters::reads, this::dnsAnswers);
    }
    return recorder;
  }

  private long dnsAnswers() {
    MetricValues values = new MetricValues();
    MetricValues.Source source = dns;
    if (source != null) {
      source.collect(values);
    }
    long sum = 0;
    for (MetricValues.Value each : values.of(Metric.DNS_ANSWERS)) {
      sum += (long) each.value();
    }
    return sum;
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
        .onComplete(
            listening -> {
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
        "%1$s cannot listen on %2$s: %3$s; choose another with %5$sports.%4$s or addresses.%4$s"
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
    ForwardedExchange exchange = new ForwardedExchange(request, loop);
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
    loop.runOnContext(
        ignored -> {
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
