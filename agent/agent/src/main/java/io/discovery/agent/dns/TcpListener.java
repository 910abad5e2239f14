package io.discovery.agent.dns;

import io.discovery.dns.DnsResponder;
import io.discovery.dns.Transport;
import io.discovery.os.AcceptLimit;
import io.discovery.os.ConnectionLimit;
import io.discovery.os.OpenFiles;
import io.discovery.os.RefusalLog;
import io.discovery.os.vertx.NettyChannels;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serves TCP connections at one address, all on one event loop (RFC 7766).
 *
 * <p>One rule closes the connections of clients that are idle, that send incomplete queries or that
 * do not read: a connection stays open only through complete queries whose responses the client
 * reads.
 */
final class TcpListener extends VerticleBase implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.dns");

  /**
   * Maximum number of connections, and at most a sixteenth of the files that the agent may open.
   * Above it, the client with the most connections loses the one that has been idle longest (RFC
   * 7766 §6.2.3).
   */
  static final int MAX_CONNECTIONS = OpenFiles.bound(256, 16);

  /** Idle timeout: time without a complete query, in milliseconds. */
  static final long IDLE_MILLIS = 10_000;

  /** Number of checks for idle connections within the timeout. */
  private static final int IDLE_CHECKS = 10;

  /** Includes the loading of classes, which takes many seconds on an overloaded host. */
  private static final long BIND_MILLIS = 60_000;

  private static final long CLOSE_MILLIS = 5_000;

  private final InetSocketAddress at;
  private final ListenerContext shared;
  private final DnsResponder responder;
  private final long idleMillis;
  private final ByteBuffer answer = ByteBuffer.allocate(DnsResponder.MAX_TCP);

  /** Sorted by their last complete query, longest idle first. */
  private final LinkedHashSet<TcpConnection> connections = new LinkedHashSet<>();

  private final ConnectionLimit<TcpConnection> limit =
      new ConnectionLimit<>(MAX_CONNECTIONS, MAX_CONNECTIONS);
  private final RefusalLog closed = new RefusalLog(LOG, "idle dns connection closed");

  /** Timer that closes idle connections; -1 without connections. */
  private long timer = -1;

  private long seed = System.nanoTime();
  private volatile int port;

  private TcpListener(InetSocketAddress at, ListenerContext shared, long idleMillis) {

    this.at = at;
    this.shared = shared;
    this.responder = shared.newResponder();
    this.idleMillis = idleMillis;
  }

  static TcpListener bind(
      Vertx vertx, InetSocketAddress at, ListenerContext shared, long idleMillis)
      throws IOException {
    TcpListener listener = new TcpListener(at, shared, idleMillis);

    try {
      await(vertx.deployVerticle(listener), BIND_MILLIS);
    } catch (ExecutionException e) {
      throw ListenFailure.of("tcp", at, e.getCause() == null ? e : e.getCause());
    } catch (TimeoutException e) {
      throw ListenFailure.of("tcp", at, e);
    }
    return listener;
  }

  @Override
  public Future<?> start() {
    NetServer opened =
        vertx.createNetServer(new NetServerOptions().setTcpNoDelay(true).setReuseAddress(true));
    opened.connectHandler(this::accept);
    return opened
        .listen(SocketAddress.inetSocketAddress(at))
        .onSuccess(bound -> port = bound.actualPort());
  }

  /** Closes all connections, for which Vert.x would otherwise wait; it then closes the server. */
  @Override
  public Future<?> stop() {
    List.copyOf(connections).forEach(TcpConnection::abort);
    return Future.succeededFuture();
  }

  InetSocketAddress address() {
    return new InetSocketAddress(at.getAddress(), port);
  }

  private void accept(NetSocket socket) {
    AcceptLimit.keep(NettyChannels.of(socket), context);
    TcpConnection connection = new TcpConnection(socket, this);
    String client = socket.remoteAddress().hostAddress();
    TcpConnection evicted = limit.opened(client, connection);
    if (evicted != null) {
      closed.add(
          client,
          MAX_CONNECTIONS
              + " connections are open, which is the limit; check which client opens so many");
      connections.remove(evicted);
      evicted.abort();
    }
    connections.add(connection);
    socket.closeHandler(_ -> {
      connections.remove(connection);
      limit.closed(connection);
    });
    if (timer < 0) {
      timer = vertx.setPeriodic(idleMillis / IDLE_CHECKS, _ -> closeIdle());
    }
  }

  private void closeIdle() {
    long oldest = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(idleMillis);
    Iterator<TcpConnection> longestIdleFirst = connections.iterator();
    while (longestIdleFirst.hasNext()) {
      TcpConnection connection = longestIdleFirst.next();
      if (connection.lastComplete() - oldest > 0) {
        break;
      }
      longestIdleFirst.remove();
      connection.abort();
    }
    if (connections.isEmpty()) {
      vertx.cancelTimer(timer);
      timer = -1;
    }
  }

  /**
   * Returns the response after its length; null if there is none, and an empty buffer if the
   * response is sent to the connection later.
   */
  @Nullable Buffer respond(ByteBuffer query, TcpConnection connection) {
    ZoneTransfers transfers = shared.transfers();
    if (transfers != null && transfers.answer(query, connection.client(), transfer(connection))) {
      return Buffer.buffer();
    }
    int begin = query.position();
    answer.clear();
    int length =
        responder.respond(
            shared.catalog(), query, answer, Transport.TCP, seed++, connection.client());
    if (length < 0) {

      shared
          .deferred()
          .add(
              query.position(begin),
              length,
              responder,
              connection.client(),
              Transport.TCP,
              response -> {
                Buffer framed = framed(response.array(), response.limit());
                context.runOnContext(_ -> connection.send(framed));
              });
      return Buffer.buffer();
    }
    if (length == 0) {
      shared.counters().dropped(Transport.TCP);
      return null;
    }
    shared.counters().answered(Transport.TCP, answer);
    return framed(answer.array(), length);
  }

  /** Sends the messages of a zone transfer, from any thread. */
  private Function<byte[], CompletableFuture<?>> transfer(TcpConnection connection) {
    return message -> {
      shared.counters().answered(Transport.TCP, ByteBuffer.wrap(message));
      Buffer framed = framed(message, message.length);
      Promise<Void> written = Promise.promise();
      context.runOnContext(_ -> connection.send(framed).onComplete(written));
      return written.future().toCompletionStage().toCompletableFuture();
    };
  }

  private static Buffer framed(byte[] message, int length) {
    return Buffer.buffer(Short.BYTES + length)
        .appendUnsignedShort(length)
        .appendBytes(message, 0, length);
  }

  /** Notes that the connection has just completed a query. */
  void completed(TcpConnection connection) {
    if (connections.remove(connection)) {
      connections.add(connection);
      limit.used(connection, ConnectionLimit.Use.IDLE);
    }
  }

  @Override
  public void close() {

    try {
      await(vertx.undeploy(deploymentID()), CLOSE_MILLIS);
    } catch (IOException | ExecutionException | TimeoutException e) {
      LOG.log(System.Logger.Level.WARNING, "cannot close the TCP socket for DNS on " + at, e);
    }
  }

  private static void await(Future<?> future, long millis)
      throws InterruptedIOException, ExecutionException, TimeoutException {
    try {
      Object _ =
          future.toCompletionStage().toCompletableFuture().get(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a dns socket");
    }
  }
}
