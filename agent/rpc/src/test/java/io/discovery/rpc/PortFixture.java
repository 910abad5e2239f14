package io.discovery.rpc;

import io.discovery.fixtures.Await;
import io.discovery.raft.Message;
import io.discovery.tls.Tls;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Base of tests of a server port. It admits every address, and records what reaches it. */
abstract class PortFixture implements RpcHandler {
  static final UUID CLUSTER = new UUID(0, 1);
  static final PeerIdentity SERVER = new PeerIdentity(new UUID(1, 1), CLUSTER, "dc1", "server");

  final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  final BlockingQueue<String> reached = new LinkedBlockingQueue<>();

  /** The answer to every call. */
  volatile CompletableFuture<Reply> answer =
      CompletableFuture.completedFuture(Reply.of(Reply.Status.DONE, ""));

  RpcServer server(@Nullable Tls tls) {
    return new RpcServer(vertx, () -> SERVER, this, tls, 100, Duration.ofSeconds(10));
  }

  /** Returns the port. */
  static int listen(RpcServer server) {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return Await.result(server.listen(any).toCompletionStage());
  }

  @AfterEach
  void closeVertx() throws Exception {
    vertx.close().await(30, TimeUnit.SECONDS);
  }

  @Override
  public boolean admits(InetAddress address) {
    return true;
  }

  @Override
  public void received(Message message) {
    reached.add(message.getClass().getSimpleName());
  }

  @Override
  public CompletionStage<Reply> called(PeerIdentity from, Call call) {
    reached.add(call.method() + " for " + from.principal());
    return answer;
  }
}
