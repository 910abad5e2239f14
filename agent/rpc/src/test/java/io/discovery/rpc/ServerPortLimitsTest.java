package io.discovery.rpc;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Response;
import io.vertx.core.buffer.Buffer;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the limits of the server port with many connections of client agents. */
@Timeout(120)
class ServerPortLimitsTest extends PortFixture {

  /** Maximum number of connections of one address. */
  private static final int MAX_CONNECTIONS = 64;

  private final List<Socket> open = new ArrayList<>();
  private final int port =
      listen(
          new RpcServer(vertx, () -> SERVER, this, null, MAX_CONNECTIONS, Duration.ofSeconds(60)));

  @AfterEach
  void close() throws Exception {
    for (Socket each : open) {
      each.close();
    }
  }

  /** Sends a hello and returns the reply. */
  private Frame hello(Socket socket) throws IOException {
    open.add(socket);
    PeerIdentity agent =
        new PeerIdentity(UUID.randomUUID(), null, "dc1", "web" + open.size(), true);
    Frame hello = Frame.newBuilder().setHello(agent.hello(ConnectionPurpose.CALLS)).build();
    socket.getOutputStream().write(FrameReader.buffer(hello).getBytes());
    return next(socket);
  }

  private static Frame next(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return Frame.parseFrom(in.readNBytes(in.readInt()));
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), port);
  }

  @Test
  void theConnectionsOfOneAddressAreLimited() throws IOException {
    for (int i = 0; i < MAX_CONNECTIONS; i++) {
      assertTrue(hello(connect()).hasHello());
    }
    String why = hello(connect()).getRefusal().getWhy();
    assertContains(why, "at most 64 from one address", "limits.rpc_max_conns_per_client");
  }

  @Test
  void theMemoryOfWaitingCallsIsLimited() throws IOException {
    answer = new CompletableFuture<>();
    Socket socket = connect();
    assertTrue(hello(socket).hasHello());
    byte[] body = new byte[ConnectionPurpose.CALLS.maxFrameBytes / 2];
    long calls = ConnectionRegistry.MAX_BYTES / body.length + 1;
    for (int id = 1; id <= calls; id++) {
      Call ask = new Call(Call.Method.FORWARD_HTTP, "", 60_000, body);
      socket.getOutputStream().write(FrameReader.buffer(ask.frame(id, "dc1")).getBytes());
    }
    Response busy = next(socket).getResponse();
    assertEquals(calls, busy.getId());
    assertEquals(
        "the requests in progress on the server use too much memory",
        busy.getBody().toStringUtf8());
  }

  @Test
  void theMemoryOfIncompleteFramesIsLimited() throws IOException {
    int half = ConnectionPurpose.CALLS.maxFrameBytes - 1;
    byte[] begin = Buffer.buffer().appendInt(half + 1).appendBytes(new byte[half]).getBytes();
    for (long bytes = 0; bytes <= ConnectionRegistry.MAX_BYTES; bytes += half) {
      Socket socket = connect();
      assertTrue(hello(socket).hasHello());
      socket.getOutputStream().write(begin);
    }
    String why = next(open.getFirst()).getRefusal().getWhy();
    assertEquals(
        "partly received messages use too much memory, so the connection with the oldest such"
            + " message is closed",
        why);
  }
}
