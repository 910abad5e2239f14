package io.discovery.rpc;

import io.discovery.os.ConnectAttempts;
import io.discovery.os.HostPort;
import io.discovery.os.Resolver;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.tls.Tls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects to servers: resolves the host, opens the connection, and adds TLS if configured. It uses
 * no resources until the first connection.
 */
final class Connector {
  /** Timeout for each address of a host, ms. */
  private static final int CONNECT_MILLIS = 2_000;

  private final Supplier<Vertx> vertx;
  private final NetClientOptions options =
      new NetClientOptions()
          .setTcpNoDelay(true)
          .setTcpKeepAlive(true)
          .setConnectTimeout(CONNECT_MILLIS);
  private final @Nullable Tls tls;
  private final BooleanSupplier isClient;
  private final Resolver names = new Resolver("server-names");
  private @Nullable Client client;

  /** For hosts without an address of the family of the local address. */
  private @Nullable NetClient unbound;

  private volatile boolean closed;

  /** Receives a connection, or the reason why there is none. */
  interface Callback {
    void accept(@Nullable NetSocket socket, String why);
  }

  private record Client(Context loop, NetClient sockets) {}

  /**
   * @param vertx called at most once
   * @param bindAddress local IP address of the connections; if empty or a wildcard, the system
   *     chooses it
   * @param tls null if connections are not encrypted
   * @param isClient whether this is a client agent
   */
  Connector(
      Supplier<Vertx> vertx, String bindAddress, @Nullable Tls tls, BooleanSupplier isClient) {
    this.isClient = isClient;
    this.vertx = vertx;
    this.tls = tls;
    if (!bindAddress.isEmpty() && !InetAddress.ofLiteral(bindAddress).isAnyLocalAddress()) {
      options.setLocalAddress(bindAddress);
    }
  }

  private synchronized Client client() {
    Client known = client;
    if (known == null) {
      Vertx owner = vertx.get();
      known = new Client(owner.getOrCreateContext(), owner.createNetClient(options));
      client = known;
    }
    return known;
  }

  synchronized boolean isUsed() {
    return client != null;
  }

  /** Returns the event loop on which all connections run. */
  Context loop() {
    return client().loop;
  }

  /**
   * Connects to a server. Called on the event loop, which it does not block; the result arrives
   * there too.
   *
   * @param securing gets the connection before its handshake, which closing it ends
   */
  void connect(String address, Consumer<NetSocket> securing, Callback callback) {
    if (closed) {
      callback.accept(null, "this agent is stopping");
      return;
    }
    HostPort server = HostPort.of(address);
    Client current = client();
    // The Vert.x client would resolve the host on this loop and delay the heartbeats to all other
    // servers.
    names
        .resolve(current.loop, server.host())
        .compose(all -> open(current, all, server.port()))
        .onComplete(done -> {
          if (done.failed()) {
            callback.accept(null, String.valueOf(done.cause().getMessage()));
          } else if (tls == null || !(tls.settings().negotiate() || tls.settings().outgoing())) {
            callback.accept(done.result(), "");
          } else {
            securing.accept(done.result());
            secure(tls, done.result(), callback);
          }
        });
  }

  /** Servers admit this agent by its local address, so a host's addresses of that family count. */
  private Future<NetSocket> open(Client current, List<InetAddress> all, int port) {
    String local = options.getLocalAddress();
    List<InetAddress> usable = new ArrayList<>();
    for (InetAddress each : all) {
      if (local == null
          || InetAddress.ofLiteral(local).getAddress().length == each.getAddress().length) {
        usable.add(each);
      }
    }
    List<InetAddress> tried = usable.isEmpty() ? all : usable;
    return attempt(
        usable.isEmpty() ? unbound(current) : current.sockets,
        new ConnectAttempts<>(tried, port, CONNECT_MILLIS * tried.size()));
  }

  private synchronized NetClient unbound(Client current) {
    if (unbound == null) {
      unbound =
          current.loop.owner().createNetClient(new NetClientOptions(options).setLocalAddress(null));
    }
    return unbound;
  }

  private Future<NetSocket> attempt(NetClient sockets, ConnectAttempts<Throwable> attempts) {
    if (closed) {
      return Future.failedFuture("this agent is stopping");
    }
    return sockets
        .connect(SocketAddress.inetSocketAddress(attempts.address()))
        .recover(e -> {
          Throwable failure = attempts.failed(e);
          return failure == null ? attempt(sockets, attempts) : Future.failedFuture(failure);
        });
  }

  private void secure(Tls tls, NetSocket socket, Callback callback) {
    // The result of the handshake is reported below.
    socket.exceptionHandler(_ -> {});
    var _ =
        tls.secureOutgoing(NettyChannels.of(socket), isClient.getAsBoolean())
            .thenAccept(why -> callback.accept(why.isEmpty() ? socket : null, why));
  }

  /** Also ends connections that are being opened. Any thread. */
  synchronized void close() {
    closed = true;
    names.close();
    if (unbound != null) {
      var _ = unbound.close();
    }
    if (client != null) {
      var _ = client.sockets.close();
    }
  }
}
