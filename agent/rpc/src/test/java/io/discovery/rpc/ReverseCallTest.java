package io.discovery.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.fixtures.Await;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import java.net.InetAddress;
import java.net.Socket;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests calls of a server to a client agent over the connection that the agent has opened. */
class ReverseCallTest extends PortFixture {

  private static final PeerIdentity AGENT =
      new PeerIdentity(new UUID(2, 2), null, "dc1", "Web1", true);
  private static final Call IDENTIFY = new Call(Call.Method.FORWARD_HTTP, "", 30_000, new byte[0]);

  private final PeerConnections connections =
      new PeerConnections(() -> vertx, "", () -> AGENT, null);

  private final RpcServer server = server(null);
  private final int port = listen(server);

  private static CallFailure failure(CompletionStage<Reply> answer) {
    return Await.failure(CallFailure.class, answer);
  }

  @Test
  void aConnectedAgentCanBeCalledByItsNodeName() throws Exception {
    assertEquals("it is not connected", failure(server.call("web1", IDENTIFY)).getMessage());
    connections.answerBy(call ->
        CompletableFuture.completedStage(Reply.of(Reply.Status.DONE, "for " + call.method())));
    Object _ = Await.result(connections.call("127.0.0.1:" + port, IDENTIFY));
    assertEquals("for FORWARD_HTTP", Await.result(server.call("web1", IDENTIFY)).text());
    assertEquals("it is not connected", failure(server.call("web2", IDENTIFY)).getMessage());
  }

  @Test
  void aCallFailsWhenTheAgentDisconnects() throws Exception {
    CompletableFuture<Call> asked = new CompletableFuture<>();
    connections.answerBy(call -> {
      asked.complete(call);
      return new CompletableFuture<>();
    });
    Object _ = Await.result(connections.call("127.0.0.1:" + port, IDENTIFY));
    CompletionStage<Reply> answer = server.call("web1", IDENTIFY);
    Object _ = Await.result(asked);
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
