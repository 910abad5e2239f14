package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.raft.Message;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests calls of a server to a client agent over the connection that the agent has opened. */
class ReverseCallTest {
  private static final UUID CLUSTER = new UUID(0, 1);
  private static final PeerIdentity SERVER =
      new PeerIdentity(new UUID(1, 1), CLUSTER, "dc1", "server");
  private static final PeerIdentity AGENT =
      new PeerIdentity(new UUID(2, 2), null, "dc1", "Web1", true);
  private static final Call IDENTIFY = new Call(Call.Method.FORWARD_HTTP, "", 30_000, new byte[0]);

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final PeerConnections connections =
      new PeerConnections(() -> vertx, "", () -> AGENT, null);

  private final RpcHandler handler =
      new RpcHandler() {
        @Override
        public boolean admits(InetAddress address) {
          return true;
        }

        @Override
        public void received(Message message) {}

        @Override
        public CompletionStage<Reply> called(PeerIdentity from, Call call) {
          return CompletableFuture.completedStage(Reply.of(Reply.Status.DONE, ""));
        }
      };

  private final RpcServer server =
      new RpcServer(vertx, () -> SERVER, handler, null, 100, Duration.ofSeconds(10));
  private int port;

  @BeforeEach
  void listen() throws Exception {
    port =
        server
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .toCompletionStage()
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
  }

  @AfterEach
  void close() throws Exception {
    Object _ = vertx.close().toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  private static <T> T get(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  private CallFailure failure(CompletionStage<Reply> answer) {
    ExecutionException thrown = assertThrows(ExecutionException.class, () -> get(answer));
    return assertInstanceOf(CallFailure.class, thrown.getCause());
  }

  @Test
  void aConnectedAgentCanBeCalledByItsNodeName() throws Exception {
    assertEquals("it is not connected", failure(server.call("web1", IDENTIFY)).getMessage());
    connections.answerBy(
        call ->
            CompletableFuture.completedStage(Reply.of(Reply.Status.DONE, "for " + call.method())));
    Object _ = get(connections.call("127.0.0.1:" + port, IDENTIFY));
    assertEquals("for FORWARD_HTTP", get(server.call("web1", IDENTIFY)).text());
    assertEquals("it is not connected", failure(server.call("web2", IDENTIFY)).getMessage());
  }

  @Test
  void aCallFailsWhenTheAgentDisconnects() throws Exception {
    CompletableFuture<Call> asked = new CompletableFuture<>();
    connections.answerBy(
        call -> {
          asked.complete(call);
          return new CompletableFuture<>();
        });
    Object _ = get(connections.call("127.0.0.1:" + port, IDENTIFY));
    CompletionStage<Reply> answer = server.call("web1", IDENTIFY);
    Object _ = get(asked);
    connections.close();
    assertEquals("the connection to that agent has ended", failure(answer).getMessage());
  }

  /** An older version would treat the call as an error and close the connection. */
  @Test
  void anAgentOfAnOlderVersionIsNotCalled() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Hello hello = AGENT.hello(ConnectionPurpose.CALLS).toBuilder().clearAnswersFor().build();
      socket
          .getOutputStream()
          .write(FrameReader.buffer(Frame.newBuilder().setHello(hello).build()).getBytes());
      assertEquals(0, socket.getInputStream().read(), "the reply begins with its length");
      assertEquals("it is not connected", failure(server.call("web1", IDENTIFY)).getMessage());
    }
  }
}
