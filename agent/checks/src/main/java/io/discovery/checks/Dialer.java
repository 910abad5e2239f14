package io.discovery.checks;

import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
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
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a host by trying all its addresses, IPv4 and IPv6, in the system's order. If all of
 * them fail, the failure of the first one is reported, as by Go's dialer. Each address gets a share
 * of the remaining time, so an address that drops packets does not use up all of it.
 */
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
    Future<?> to(SocketAddress address, int timeoutMillis);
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
                .connect(new ConnectOptions(options).setRemoteAddress(address).setTimeout(timeout))
                .onSuccess(connected));
  }

  /**
   * Opens a connection with an unsent request. The connection is closed when the probe ends.
   *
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
            client(http)
                .request(new RequestOptions(options).setServer(address).setConnectTimeout(timeout))
                .onSuccess(
                    request -> {
                      probe.closeAtEnd(request);
                      connected.handle(request);
                    }));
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
    request(probe, Http.V2, to, options, CheckResult::critical, connected);
  }

  private <R> void dial(
      NetworkProbe<R> probe, HostPort to, Function<String, R> failed, Connect connect) {
    Consumer<String> fail = why -> probe.end(failed.apply(why));
    probe.onTimeout(() -> failed.apply(DialFailure.resolvingLate(to.host())));
    lookup
        .resolve(probe.context(), to.host())
        .onFailure(e -> fail.accept(DialFailure.resolving(to.host(), e)))
        .onSuccess(
            all -> {
              probe.onTimeout(() -> failed.apply(DialFailure.timeout(all.getFirst(), to.port())));
              tryFirst(probe, all, to.port(), connect, fail);
            });
  }

  private static void tryFirst(
      NetworkProbe<?> probe,
      List<InetAddress> addresses,
      int port,
      Connect connect,
      Consumer<String> fail) {
    InetAddress address = addresses.getFirst();
    List<InetAddress> others = addresses.subList(1, addresses.size());
    int share = Math.max(1, probe.remaining() / addresses.size());
    connect
        .to(SocketAddress.inetSocketAddress(new InetSocketAddress(address, port)), share)
        .onFailure(
            e -> {
              String why = DialFailure.connecting(address, port, e);
              if (others.isEmpty() || probe.over()) {
                fail.accept(why);
              } else {
                tryFirst(probe, others, port, connect, _ -> fail.accept(why));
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
