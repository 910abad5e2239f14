package io.discovery.rpc;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.LogLines;
import io.discovery.raft.Message;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Request;
import io.discovery.tls.TestAuthority;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what a client can reach that uses the protocol correctly and has the address of a member,
 * but no valid certificate.
 */
class ProtectedPortTest extends PortFixture {

  private static final PeerIdentity IMPOSTOR =
      new PeerIdentity(new UUID(2, 2), CLUSTER, "dc1", "pretender");

  @TempDir private Path directory;

  private TestAuthority authority;

  private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
  private int port;

  @BeforeEach
  void protect() throws Exception {
    authority = new TestAuthority(directory);
    port = listen(server(Tls.read("server", settings(authority.issue("server.test")))));
  }

  @Override
  public void refused(String address, String why) {
    refusals.add(why);
  }

  private static TlsSettings settings(TlsFiles files, String... names) {
    return new TlsSettings(
        files, true, true, true, Set.of(names), TlsSettings.PROTOCOLS, List.of());
  }

  /**
   * Returns valid byte sequences of a member: a hello, followed by a consensus message or a call.
   */
  private static List<byte[]> wellFormed() {
    UUID from = IMPOSTOR.server();
    List<Message> messages =
        List.of(
            new Message.TimeoutNow(from, SERVER.server(), 9),
            new Message.Append(from, SERVER.server(), 9, 0, 0, List.of(), 0));
    List<byte[]> all = new ArrayList<>();
    for (Message each : messages) {
      all.add(
          after(
              ConnectionPurpose.RAFT,
              Frame.newBuilder().setRaft(MessageCodec.encode(each)).build()));
    }
    for (Call.Method method : Call.Method.values()) {
      Request request = Request.newBuilder().setId(1).setMethod(method.code).build();
      all.add(after(ConnectionPurpose.CALLS, Frame.newBuilder().setRequest(request).build()));
    }
    return all;
  }

  private static byte[] after(ConnectionPurpose purpose, Frame frame) {
    Frame hello = Frame.newBuilder().setHello(IMPOSTOR.hello(purpose)).build();
    return FrameReader.buffer(hello).appendBuffer(FrameReader.buffer(frame)).getBytes();
  }

  /** Sends bytes and reads until the server closes the connection. */
  private void send(@Nullable SSLContext tls, byte[] bytes) {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (Socket socket =
        tls == null ? new Socket(here, port) : tls.getSocketFactory().createSocket(here, port)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(bytes);
      socket.getInputStream().readAllBytes();
    } catch (IOException e) {
      // The server closed the connection before everything was sent.
    }
  }

  /** Returns a TLS context without a client certificate that accepts every server. */
  private static SSLContext anonymous() throws GeneralSecurityException {
    X509TrustManager trustAll =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trustAll}, null);
    return context;
  }

  @Test
  void aClientWithoutACertificateReachesNothing() throws Exception {
    SSLContext anonymous = anonymous();
    for (byte[] each : wellFormed()) {
      send(null, each);
      send(anonymous, each);
    }
    assertEquals(List.of(), List.copyOf(reached));
  }

  @Test
  void withoutTlsTheSameBytesAreAcceptedFromAKnownAddress() throws Exception {
    int open = listen(server(null));
    for (byte[] each : wellFormed()) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open)) {
        socket.getOutputStream().write(each);
        assertNotNull(reached.poll(30, TimeUnit.SECONDS));
      }
    }
  }

  @Test
  void idleConnectionsExcludeNoServer() throws Exception {
    List<Socket> held = new ArrayList<>();
    try {
      // Each connection sends only the beginning of a handshake.
      for (int i = 0; i < 600; i++) {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        held.add(socket);
        try {
          socket.getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});
        } catch (IOException e) {
          // The server has already closed this connection.
        }
      }
      assertThatAMemberIsServed();
    } finally {
      for (Socket each : held) {
        each.close();
      }
    }
  }

  @Test
  void theCertificateDeterminesThePrincipal() throws Exception {
    assertThatAMemberIsServed();
  }

  @Test
  void aClientCertificateIsNotAcceptedFromAServer() throws Exception {
    port =
        listen(server(Tls.read("server", settings(authority.issue("server.test"), "member.test"))));
    assertThatAMemberIsServed();
    Tls web = Tls.read("web", settings(authority.issue("web.test")));
    PeerIdentity impostor = new PeerIdentity(new UUID(3, 3), CLUSTER, "dc1", "server.test");
    ExecutionException refusal =
        assertThrows(ExecutionException.class, () -> submit(impostor, web));
    String why = String.valueOf(refusal.getMessage());
    assertContains(why, "the certificate of web.test is not that of a server");
    submit(new PeerIdentity(new UUID(4, 4), null, "dc1", "server.test", true), web);
    assertEquals("SUBMIT for web.test", reached.poll(30, TimeUnit.SECONDS));
  }

  @Test
  void consensusMessagesOfAClientAgentAreRefused() throws Exception {
    int open = listen(server(null));
    PeerIdentity client = new PeerIdentity(new UUID(4, 4), CLUSTER, "dc1", "web", true);
    Frame vote =
        Frame.newBuilder()
            .setRaft(
                MessageCodec.encode(new Message.TimeoutNow(client.server(), SERVER.server(), 9)))
            .build();
    Buffer bytes =
        FrameReader.buffer(
                Frame.newBuilder().setHello(client.hello(ConnectionPurpose.RAFT)).build())
            .appendBuffer(FrameReader.buffer(vote));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(bytes.getBytes());
      String reply = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertContains(reply, "a client agent cannot take part in Raft");
    }
    assertEquals(List.of(), List.copyOf(reached));
  }

  @Test
  void aCancelledCallIsCancelledOnTheServer() throws Exception {
    int open = listen(server(null));
    PeerConnections connections = new PeerConnections(() -> vertx, "", () -> IMPOSTOR, null);
    answer = new CompletableFuture<>();
    CompletableFuture<Reply> asked =
        connections
            .call("127.0.0.1:" + open, new Call(Call.Method.POLL_LOCAL, "", 30_000, new byte[0]))
            .toCompletableFuture();
    assertEquals("POLL_LOCAL for pretender", reached.poll(30, TimeUnit.SECONDS));
    asked.cancel(false);
    assertThrows(CancellationException.class, () -> answer.get(30, TimeUnit.SECONDS));
    connections.close();
  }

  @Test
  void anAgentLogsWhyItRefusesTheCertificateOfAServer() throws Exception {
    Tls tls = Tls.read("member", settings(authority.issue("member.test"), "other.test"));
    try (LogLines log = new LogLines("io.discovery.rpc")) {
      assertThrows(ExecutionException.class, () -> submit(IMPOSTOR, tls));
      String expected = ".*:" + port + ": TLS has failed: .*other.test.*";
      assertTrue(log.lines().stream().anyMatch(it -> it.matches(expected)), log.lines()::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "server.test, not accept this agent's certificate",
    "other.test, this agent refuses the server"
  })
  void bothSidesKnowThatACertificateIsRefused(String expected, String words) throws Exception {
    Tls revoked = Tls.read("member", settings(authority.issue("member.test"), expected));
    authority.revokeLast();
    int other = listen(server(Tls.read("server", settings(authority.issue("server.test")))));
    PeerConnections connections = new PeerConnections(() -> vertx, "", () -> IMPOSTOR, revoked);
    String address = "127.0.0.1:" + other;
    var call = connections.call(address, new Call(Call.Method.SUBMIT, "", 30_000, new byte[0]));
    assertThrows(ExecutionException.class, () -> call.toCompletableFuture().get());
    String refusal = String.valueOf(connections.refusal(address));
    connections.close();
    assertContains(refusal, words);
    if (expected.equals("server.test")) {
      assertEquals(
          "the certificate of member.test is revoked", refusals.poll(30, TimeUnit.SECONDS));
    }
  }

  private void assertThatAMemberIsServed() throws Exception {
    submit(IMPOSTOR, Tls.read("member", settings(authority.issue("member.test"))));
    assertEquals("SUBMIT for member.test", reached.poll(30, TimeUnit.SECONDS));
  }

  private void submit(PeerIdentity from, Tls tls) throws Exception {
    PeerConnections connections = new PeerConnections(() -> vertx, "", () -> from, tls);
    Call call = new Call(Call.Method.SUBMIT, "", 30_000, new byte[0]);
    try {
      Object _ =
          connections
              .call("127.0.0.1:" + port, call)
              .toCompletableFuture()
              .get(30, TimeUnit.SECONDS);
    } finally {
      connections.close();
    }
  }
}
