package io.discovery.rpc;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Await;
import io.discovery.freeports.Ports;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Response;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests how agents detect broken connections. The kernel closes the connections of a killed
 * process; an agent that stops announces it before.
 */
class BrokenConnectionTest extends PortFixture {

  static {
    // As in the agent, the host resolves names, which blocks.
    System.setProperty("vertx.disableDnsResolver", "true");
  }

  private final BlockingQueue<String> disconnectedAgents = new LinkedBlockingQueue<>();

  private final RpcServer server = server(null);
  private final int port = listen(server);
  private final PeerConnections connections =
      new PeerConnections(() -> vertx, "", () -> agent("calls"), null);

  @Override
  public void disconnected(PeerIdentity agent) {
    disconnectedAgents.add(agent.principal());
  }

  private static PeerIdentity agent(String name) {
    return new PeerIdentity(new UUID(2, 2), CLUSTER, "dc1", name);
  }

  /** Sends a hello and disconnects, like a killed process. */
  private void killed(String name) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Frame hello = Frame.newBuilder().setHello(agent(name).hello(ConnectionPurpose.CALLS)).build();
      socket.getOutputStream().write(FrameReader.buffer(hello).getBytes());
      assertEquals(0, socket.getInputStream().read(), "the reply begins with its length");
    }
  }

  @Test
  void callsToAStoppedServerFailSoonAfterManyAttempts() throws Exception {
    int unusedPort = Ports.free();
    // Less than the longest pause between two attempts to connect.
    Call call = new Call(Call.Method.SUBMIT, "", 900, new byte[0]);
    for (int i = 0; i < 8; i++) {
      CompletableFuture<Reply> answer =
          connections.call("127.0.0.1:" + unusedPort, call).toCompletableFuture();
      ExecutionException e =
          assertThrows(ExecutionException.class, () -> answer.get(30, TimeUnit.SECONDS));
      String why = String.valueOf(e.getMessage());
      assertFalse(why.contains("cannot be reached"), "the call timed out: " + why);
    }
    connections.close();
  }

  /** A newer version may send such a reply. */
  @Test
  void anInvalidReplyFailsTheCall() throws Exception {
    Call call = new Call(Call.Method.SUBMIT, "", 60_000, new byte[0]);
    Response odd = Response.newBuilder().setId(1).setStatus(Integer.MAX_VALUE).build();
    try (ServerSocket newerServer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Reply> answer =
          connections.call("127.0.0.1:" + newerServer.getLocalPort(), call).toCompletableFuture();
      try (Socket line = newerServer.accept()) {
        Frame hello = Frame.newBuilder().setHello(SERVER.hello(ConnectionPurpose.CALLS)).build();
        line.getOutputStream().write(FrameReader.buffer(hello).getBytes());
        Frame answered = Frame.newBuilder().setResponse(odd).build();
        line.getOutputStream().write(FrameReader.buffer(answered).getBytes());
        ExecutionException e =
            assertThrows(ExecutionException.class, () -> answer.get(30, TimeUnit.SECONDS));
        assertContains(e.getMessage(), "unknown status");
      }
    }
    connections.close();
  }

  /** The versions up to 0.5.0 would not know whether a call without a reply has taken effect. */
  @Test
  void aStoppingServerRepliesToACallThatItDoesNotHandle() throws Exception {
    server.drain().join();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Frame hello =
          Frame.newBuilder().setHello(agent("old").hello(ConnectionPurpose.CALLS)).build();
      Frame call = new Call(Call.Method.SUBMIT, "", 60_000, new byte[0]).frame(1, "dc1");
      socket.getOutputStream().write(FrameReader.buffer(hello).getBytes());
      socket.getOutputStream().write(FrameReader.buffer(call).getBytes());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      in.skipNBytes(in.readInt());
      Frame second = Frame.parseFrom(in.readNBytes(in.readInt()));
      assertTrue(second.hasResponse() && Reply.of(second.getResponse()).isForAnotherServer());
    }
  }

  @Test
  void aBlockedNameServerDelaysNoOtherConnection() throws Exception {
    Call call = new Call(Call.Method.SUBMIT, "", 30_000, new byte[0]);
    CompletableFuture<Reply> blocked =
        connections.call(BlockedResolver.BLOCKED + ":1", call).toCompletableFuture();
    Await.result(connections.call("127.0.0.1:" + port, call));
    assertFalse(blocked.isDone());
    BlockedResolver.UNBLOCKED.countDown();
    assertThrows(ExecutionException.class, () -> blocked.get(30, TimeUnit.SECONDS));
    connections.close();
  }

  private CompletableFuture<Reply> openCallToTheLeader() throws InterruptedException {
    answer = new CompletableFuture<>();
    connections.members(
        List.of(new Member(SERVER.server(), "127.0.0.1:" + port, Member.Suffrage.VOTER)));
    connections.leads(SERVER.server(), 0);
    Call call = new Call(Call.Method.SUBMIT, "", 60_000, new byte[0]);
    CompletableFuture<Reply> waits = connections.call("127.0.0.1:" + port, call, null);
    assertEquals("SUBMIT for calls", reached.poll(30, TimeUnit.SECONDS));
    return waits;
  }

  @Test
  void aLeaderThatHasRemovedItselfStillAnswers() throws Exception {
    CompletableFuture<Reply> waits = openCallToTheLeader();
    connections.members(List.of());
    answer.complete(Reply.of(Reply.Status.DONE, ""));
    assertEquals(Reply.Status.DONE, Await.result(waits).status());
  }

  @Test
  void callsToASilentLeaderFailWhenAnotherLeads() throws Exception {
    CompletableFuture<Reply> waits = openCallToTheLeader();
    // The leader sent a message a moment ago, so it may still answer.
    connections.leads(new UUID(3, 3), 60_000);
    connections.leads(SERVER.server(), 0);
    connections.leads(new UUID(3, 3), -1);
    ExecutionException e =
        assertThrows(ExecutionException.class, () -> waits.get(30, TimeUnit.SECONDS));
    assertContains(e.getMessage(), "another server has become the leader");
    connections.close();
  }

  @Test
  void onlyAnUnannouncedCloseIsReportedAsDisconnected() throws Exception {
    Call call = new Call(Call.Method.SUBMIT, "", 30_000, new byte[0]);
    Await.result(connections.call("127.0.0.1:" + port, call));
    connections.close();
    killed("first");
    assertEquals("first", disconnectedAgents.poll(30, TimeUnit.SECONDS));
    var inTurn = new PeerConnections(() -> vertx, "", () -> agent("second"), null);
    Await.result(inTurn.call("127.0.0.1:" + port, call));
    inTurn.closeUnannounced();
    inTurn.close();
    assertEquals("second", disconnectedAgents.poll(30, TimeUnit.SECONDS));
  }
}
