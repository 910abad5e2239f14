package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.os.AcceptLimit;
import io.discovery.os.RefusalLog;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections of other servers and of client agents. Methods may be called from any thread.
 */
public final class RpcServer implements MetricValues.Source {
  private static final System.Logger LOG = System.getLogger("io.discovery.rpc");

  /** Longest wait of {@link #drain} for writes, ms: time for a handover on a busy machine. */
  static final long DRAIN_MILLIS = 1_000;

  private final Context loop;
  private final Supplier<PeerIdentity> self;
  private final RpcHandler handler;
  private final @Nullable Tls tls;
  private final NetServer server;
  private final Duration handshake;
  private final ConnectionRegistry registry;
  private volatile EventLoop consensus;
  private volatile BiConsumer<NetSocket, Supplier<Caller>> datacenters =
      (socket, _) -> socket.close().onComplete(_ -> {});
  private final RefusalLog refusals = new RefusalLog(LOG, "server connection refused");

  /**
   * @param vertx an instance with one event loop that does nothing else
   * @param self returns the current identity of this server
   * @param tls null if no certificates are used
   * @param connectionsPerClient maximum number of connections of one address
   * @param handshake time within which a new connection must send its hello
   */
  public RpcServer(
      Vertx vertx,
      Supplier<PeerIdentity> self,
      RpcHandler handler,
      @Nullable Tls tls,
      int connectionsPerClient,
      Duration handshake) {
    this.handshake = handshake;
    registry = new ConnectionRegistry(connectionsPerClient, tls != null);
    this.self = self;
    this.handler = handler;
    this.tls = tls;
    loop = vertx.getOrCreateContext();
    consensus = NettyChannels.eventLoop(loop);
    server =
        vertx.createNetServer(
            new NetServerOptions().setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true));
    server.connectHandler(this::accept);
  }

  /** Starts to listen; completes with the port. */
  public Future<Integer> listen(InetSocketAddress at) {
    return server.listen(at.getPort(), at.getAddress().getHostAddress()).map(NetServer::actualPort);
  }

  private void accept(NetSocket socket) {
    Channel channel = NettyChannels.of(socket);
    AcceptLimit.keep(channel, loop);
    String from = socket.remoteAddress().hostAddress();
    AcceptedConnection connection =
        new AcceptedConnection(
            socket, tls, loop, self, handler, refusals, registry, handshake, consensus);
    registry.opened(connection);
    channel.closeFuture().addListener(_ -> closed(connection));
    // The connection closes then.
    socket.exceptionHandler(_ -> {});
    channel
        .pipeline()
        .addFirst(
            new DatacenterMarker(
                () -> {
                  registry.closed(connection);
                  connection.handedOver();
                  datacenters.accept(socket, connection::callerByAddress);
                },
                () -> {
                  if (tls != null) {
                    tls.answer(
                        channel, connection.priority(), why -> handshakeFailed(channel, from, why));
                  }
                }));
  }

  private void handshakeFailed(Channel channel, String from, String why) {
    refusals.add(from, why);
    if (Tls.hasRefusedCertificate(channel)) {
      handler.refused(from, why);
    }
  }

  private void closed(AcceptedConnection connection) {
    if (!NettyChannels.eventLoop(loop).isShuttingDown()) {
      loop.runOnContext(_ -> {
        registry.closed(connection);
        connection.closed();
      });
    }
  }

  /** Sets the event loop on which the handler gets entries, heartbeats and votes. */
  public void readConsensusOn(EventLoop other) {
    consensus = other;
  }

  /** Sets what takes the connections of other datacenters, with what their addresses prove. */
  public void acceptDatacenters(BiConsumer<NetSocket, Supplier<Caller>> taker) {
    datacenters = taker;
  }

  /**
   * Calls the agent of a node over the connection that the agent has opened. Completes on any
   * thread. Fails at once with {@link CallFailure} if there is no such connection.
   */
  public CompletableFuture<Reply> call(String node, Call call) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    loop.runOnContext(_ -> {
      AcceptedConnection agent = registry.agent(node);
      if (agent == null) {
        answer.completeExceptionally(new CallFailure(false, "it is not connected"));
      } else {
        agent.call(call, answer);
      }
    });
    return answer.orTimeout(call.timeoutMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void collect(MetricValues values) {
    registry.collect(values);
  }

  /**
   * Answers the writes in progress, and then closes the connections for calls. The callers learn
   * that their further calls were not handled, and send them to another server. Raft goes on.
   */
  public CompletableFuture<@Nullable Void> drain() {
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    loop.runOnContext(_ -> {
      var _ = registry.drain().thenRun(() -> done.complete(null));
    });
    return done.completeOnTimeout(null, 2 * DRAIN_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Handles calls again after {@link #drain}. */
  public void resume() {
    loop.runOnContext(_ -> registry.resume());
  }

  /** Stops listening. */
  public Future<Void> close() {
    return server.close();
  }
}
