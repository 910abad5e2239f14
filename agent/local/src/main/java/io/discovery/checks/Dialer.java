package io.discovery.checks;

import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.ConnectAttempts;
import io.discovery.os.HostPort;
import io.discovery.os.vertx.NettyChannels;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Opens the connections of checks, watches and channels, by {@link ConnectAttempts}. */
final class Dialer {
  /** The HTTP clients. Every request has a connection of its own, which its probe closes. */
  enum Http {
    V1,
    V2,
    DOCKER
  }

  /** Connections to one address at the same time; the schedule of checks limits them further. */
  private static final int CONNECTIONS = 64;

  /** The same for the Docker engine, whose connections last as long as their programs. */
  private static final int DOCKER_CONNECTIONS = 256;

  /** Resolves a name to addresses, as {@link io.discovery.os.Resolver#resolve} does. */
  interface Lookup {
    Future<List<InetAddress>> resolve(Context context, String host);
  }

  /** One attempt to connect to one address. */
  private interface Connect {
    Future<?> to(InetSocketAddress address, int timeoutMillis);
  }

  private final Vertx vertx;
  private final Lookup lookup;
  private final Map<Http, HttpClient> httpClients = new EnumMap<>(Http.class);
  private @Nullable NetClient netClient;

  /** Creates each client at its first use. */
  Dialer(Vertx vertx, Lookup lookup) {
    this.vertx = vertx;
    this.lookup = lookup;
  }

  /** Opens a TCP connection. A failure ends the probe. */
  void connect(
      NetworkProbe<CheckResult> probe,
      HostPort to,
      ConnectOptions options,
      Handler<NetSocket> connected) {
    dial(
        probe,
        to,
        CheckResult::critical,
        (address, timeout) ->
            netClient()
                .connect(
                    new ConnectOptions(options)
                        .setRemoteAddress(SocketAddress.inetSocketAddress(address))
                        .setTimeout(timeout))
                .compose(Dialer::withOtherEnd)
                .onSuccess(connected));
  }

  /**
   * If nothing listens at a local port, Linux may choose it as the source port, too. The socket is
   * then connected to itself, which Go's dialer also takes for a failure.
   */
  private static Future<NetSocket> withOtherEnd(NetSocket socket) {
    if (!isConnectedToItself(NettyChannels.of(socket))) {
      return Future.succeededFuture(socket);
    }
    var _ = socket.close();
    return Future.failedFuture(new ConnectException("Connection refused"));
  }

  static boolean isConnectedToItself(Channel channel) {
    return channel.localAddress() instanceof InetSocketAddress own
        && own.equals(channel.remoteAddress());
  }

  /**
   * Opens a connection with an unsent request. The connection is closed when the probe ends.
   *
   * @param to the server, or the proxy if the options have one
   * @param failed returns the result of the probe for a {@link DialFailure}
   */
  <R> void request(
      NetworkProbe<R> probe,
      Http http,
      HostPort to,
      RequestOptions options,
      Function<String, R> failed,
      Handler<HttpClientRequest> connected) {
    dial(
        probe,
        to,
        failed,
        (address, timeout) ->
            open(http, new RequestOptions(options).setConnectTimeout(timeout), address)
                .onSuccess(request -> {
                  probe.closeAtEnd(request);
                  connected.handle(request);
                }));
  }

  /** The client reads only the text of a server's address, and as the host of a URL. */
  private Future<HttpClientRequest> open(Http http, RequestOptions options, InetSocketAddress to) {
    if (options.getProxyOptions() != null) {
      ProxyOptions proxy = new ProxyOptions(options.getProxyOptions());
      proxy.setHost(to.getAddress().getHostAddress()).setPort(to.getPort());
      options.setHost(new HostPort(options.getHost(), options.getPort()).urlHost());
      return client(http).request(options.setProxyOptions(proxy));
    }
    String host = new HostPort(to.getAddress().getHostAddress(), to.getPort()).urlHost();
    InetSocketAddress server = InetSocketAddress.createUnresolved(host, to.getPort());
    return client(http).request(options.setServer(SocketAddress.inetSocketAddress(server)));
  }

  /** The same for a check that needs HTTP/2. */
  void requestHttp2(
      NetworkProbe<CheckResult> probe,
      HostPort to,
      boolean useTls,
      CheckKind.Tls tls,
      Handler<HttpClientRequest> connected) {
    RequestOptions options =
        new RequestOptions().setHost(Certificates.name(tls, to.host())).setPort(to.port());
    if (useTls) {
      options.setSsl(true).setSslOptions(Certificates.options(tls));
    }
    HostAndPort authority =
        HostAndPort.create(new HostPort(options.getHost(), to.port()).urlHost(), to.port());
    request(
        probe,
        Http.V2,
        to,
        options,
        CheckResult::critical,
        request -> connected.handle(request.authority(authority)));
  }

  private <R> void dial(
      NetworkProbe<R> probe, HostPort to, Function<String, R> failed, Connect connect) {
    Consumer<String> fail = why -> probe.end(failed.apply(why));
    probe.onTimeout(() -> failed.apply(DialFailure.resolvingLate(to.host())));
    lookup
        .resolve(probe.context(), to.host())
        .onFailure(e -> fail.accept(DialFailure.resolving(to.host(), e)))
        .onSuccess(all -> {
          probe.onTimeout(() -> failed.apply(DialFailure.timeout(all.getFirst(), to.port())));
          attempt(probe, new ConnectAttempts<>(all, to.port(), probe.remaining()), connect, fail);
        });
  }

  private static void attempt(
      NetworkProbe<?> probe,
      ConnectAttempts<String> attempts,
      Connect connect,
      Consumer<String> fail) {
    InetSocketAddress to = attempts.address();
    Future<?> connected;
    try {
      connected = connect.to(to, attempts.timeoutMillis());
    } catch (IllegalArgumentException | IllegalStateException e) {
      // Vert.x refuses the address, or its client was closed during the previous attempt.
      connected = Future.failedFuture(e);
    }
    connected.onFailure(e -> {
      String why = attempts.failed(DialFailure.connecting(to.getAddress(), to.getPort(), e));
      if (why != null) {
        fail.accept(why);
      } else if (!probe.over()) {
        attempt(probe, attempts, connect, fail);
      }
    });
  }

  private synchronized NetClient netClient() {
    if (netClient == null) {
      netClient =
          vertx.createNetClient(new NetClientOptions().setSslEngineOptions(Certificates.ENGINE));
    }
    return netClient;
  }

  synchronized HttpClient client(Http http) {
    return httpClients.computeIfAbsent(http, this::createClient);
  }

  private HttpClient createClient(Http http) {
    HttpClientOptions options = new HttpClientOptions().setSslEngineOptions(Certificates.ENGINE);
    PoolOptions pool = new PoolOptions();
    if (http == Http.V2) {
      options
          .setProtocolVersion(HttpVersion.HTTP_2)
          .setUseAlpn(true)
          .setHttp2ClearTextUpgrade(false)
          .setHttp2MultiplexingLimit(1);
    } else {
      options.setKeepAlive(false);
      pool.setHttp1MaxSize(http == Http.DOCKER ? DOCKER_CONNECTIONS : CONNECTIONS);
    }
    return vertx
        .httpClientBuilder()
        .with(options)
        .with(pool)
        // The result reports the error. Vert.x would log it as well, without naming the request.
        .withConnectHandler(connection -> connection.exceptionHandler(_ -> {}))
        .build();
  }

  synchronized void close() {
    for (HttpClient each : httpClients.values()) {
      var _ = each.close();
    }
    if (netClient != null) {
      var _ = netClient.close();
    }
  }
}
