package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.raft.Message;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests long bodies, which are written without a copy, between buffered frames. */
class LongRepliesTest {
  /** Replies with the body of the call. */
  private static final RpcHandler ECHO =
      new RpcHandler() {
        @Override
        public boolean admits(InetAddress address) {
          return true;
        }

        @Override
        public void received(Message message) {
          throw new IllegalStateException("unexpected consensus message");
        }

        @Override
        public CompletionStage<Reply> called(PeerIdentity from, Call call) {
          return CompletableFuture.completedStage(new Reply(Reply.Status.DONE, call.body()));
        }
      };

  @Test
  void repliesOfAllLengthsAreCompleteAndReachTheirCalls() throws Exception {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    PeerIdentity identity = new PeerIdentity(new UUID(1, 1), new UUID(0, 1), "dc1", "server");
    int port =
        new RpcServer(vertx, () -> identity, ECHO, null, 100, Duration.ofSeconds(10))
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .await(30, TimeUnit.SECONDS);
    PeerConnections connections = new PeerConnections(() -> vertx, "", () -> identity, null);
    Random random = new Random(3);
    List<byte[]> sent = new ArrayList<>();
    List<CompletableFuture<Reply>> answers = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      byte[] body = new byte[i % 10 == 0 ? 500_000 : random.nextInt(70_000)];
      random.nextBytes(body);
      sent.add(body);
      Call call = new Call(Call.Method.POLL_LOCAL, "", 60_000, body);
      answers.add(connections.call("127.0.0.1:" + port, call).toCompletableFuture());
    }
    for (int i = 0; i < sent.size(); i++) {
      Reply reply = answers.get(i).get(60, TimeUnit.SECONDS);
      assertEquals(Reply.Status.DONE, reply.status());
      assertArrayEquals(sent.get(i), reply.body());
    }
    connections.close();
    vertx.close().await(30, TimeUnit.SECONDS);
  }
}
