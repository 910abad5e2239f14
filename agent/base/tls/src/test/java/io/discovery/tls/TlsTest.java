package io.discovery.tls;

import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Await;
import io.discovery.os.vertx.NettyChannels;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a TLS port that answers each client with the name in its certificate. */
class TlsTest {
  private static final long TIMEOUT_SECONDS = 60;

  private static final int MAX_ATTEMPTS = 10;

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();

  /** Vert.x closes the connections of a client that the garbage collector finds unreachable. */
  private final NetClient sockets = vertx.createNetClient();

  private final BlockingQueue<String> refused = new LinkedBlockingQueue<>();
  private RsaSigner signer = new RsaSigner(Libcrypto.NAMES);
  private TestAuthority authority;
  private @Nullable CertificateWatch watch;
  private int port;

  @BeforeEach
  void createAuthority() {
    authority = new TestAuthority(directory);
    authority.issue("server.test", RsaSignerTest.KEYS);
  }

  @AfterEach
  void close() throws IOException {
    if (watch != null) {
      watch.close();
    }
    Await.result(vertx.close().toCompletionStage());
  }

  private void listen(TlsSettings settings) throws IOException {
    Tls tls = new Tls("test", settings, signer);
    watch = CertificateWatch.start(List.of(tls));
    port =
        Await.result(
                vertx
                    .createNetServer()
                    .connectHandler(socket -> {
                      var channel = NettyChannels.of(socket);
                      socket.handler(bytes -> socket.write(answer(channel, bytes.toString())));
                      tls.answer(channel, refused::add);
                    })
                    .listen(0, "127.0.0.1")
                    .toCompletionStage())
            .actualPort();
  }

  /** A client and what it received, or why its connection failed. */
  private final class Client {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final NetSocket socket;

    Client(TlsSettings settings) throws IOException {
      this(Tls.read("caller", settings));
    }

    /** Clients with the same {@link Tls} share their sessions. */
    Client(@Nullable Tls tls) {
      CompletableFuture<NetSocket> connected = new CompletableFuture<>();
      sockets
          .connect(port, "127.0.0.1")
          .onSuccess(opened -> {
            opened.handler(bytes -> received.add(bytes.toString()));
            opened.exceptionHandler(_ -> {});
            opened.closeHandler(_ -> received.add("closed"));
            if (tls == null) {
              connected.complete(opened);
              return;
            }
            var channel = NettyChannels.of(opened);
            var _ =
                tls.secureOutgoing(channel, false)
                    .thenAccept(why -> {
                      if (!why.isEmpty()) {
                        received.add(why);
                      }
                      connected.complete(opened);
                    });
          });
      socket = Await.result(connected);
    }

    String send(String what) {
      var _ = socket.write(Buffer.buffer(what));
      return next(received);
    }
  }

  /**
   * Why the server refuses a client. A connection that ends during the handshake, as on a busy
   * machine, says nothing about the certificate, so the client connects again.
   */
  private String refusalOf(TlsSettings settings) throws IOException {
    String reason = "";
    for (int i = 0; i < MAX_ATTEMPTS && (i == 0 || reason.startsWith("the peer closed")); i++) {
      var _ = new Client(settings).send("hello");
      reason = next(refused);
    }
    return reason;
  }

  private static String next(BlockingQueue<String> queue) {
    try {
      return String.valueOf(queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private TlsSettings client(String name, String... names) {
    return CredentialsTest.settings(authority.issue(name), names);
  }

  private TlsSettings server(String... names) {
    return CredentialsTest.settings(authority.files("server.test"), names);
  }

  @Test
  void aClientIsIdentifiedByItsCertificate() throws IOException {
    listen(server());
    assertEquals("you are a.test", new Client(client("a.test")).send("hello"));
  }

  @Test
  @Tag("tools")
  void serversSignWithOpenSslOnBothSidesAlsoAfterARenewal() throws IOException {
    listen(server());
    RsaSigner ofCaller = new RsaSigner(Libcrypto.NAMES);
    Tls caller = new Tls("caller", client("a.test"), ofCaller);
    assertEquals("you are a.test", new Client(caller).send("hello"));
    assertFalse(ofCaller.usesLibrary(), "the JDK signs with an EC key");
    for (KeyPair keys : List.of(RsaSignerTest.KEYS, RsaSignerTest.RENEWED)) {
      assertTrue(caller.renew(authority.issue("a.test", keys).read()));
      assertEquals("you are a.test", new Client(caller).send("hello"));
      assertTrue(signer.usesLibrary() && ofCaller.usesLibrary());
    }
  }

  @Test
  void aServerWorksWithoutOpenSsl() throws IOException {
    signer = new RsaSigner(List.of("libabsent.so"));
    listen(server());
    assertEquals("you are a.test", new Client(client("a.test")).send("hello"));
  }

  @Test
  void theJdkSignsForTls12() throws IOException {
    listen(server());
    TlsFiles files = authority.issue("a.test", RsaSignerTest.KEYS);
    TlsSettings older =
        new TlsSettings(files, true, true, true, Set.of(), List.of("TLSv1.2"), List.of());
    assertEquals("you are a.test", new Client(older).send("hello"));
    assertFalse(signer.usesLibrary());
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefused(@TempDir Path otherDirectory) throws IOException {
    listen(server());
    TlsFiles foreign = new TestAuthority(otherDirectory).issue("a.test");
    TlsFiles files =
        new TlsFiles(
            authority.files("a.test").authorities(), foreign.certificate(), foreign.key(), "");
    assertEquals(
        "the peer's certificate was not issued by an authority in ca_file",
        refusalOf(CredentialsTest.settings(files)));
  }

  /** An authority may choose any name, also that of the trusted one. */
  @ParameterizedTest
  @ValueSource(strings = {"Mail CA", "Puppet CA"})
  void aClientOfAnotherIntermediateOfTheRootIsRefused(String issuer) throws IOException {
    listen(server());
    TlsSettings stranger =
        CredentialsTest.settings(authority.issueByAnotherIntermediate("a.test", issuer, false));
    assertEquals("closed", new Client(stranger).send("hello"));
    assertEquals(unlisted("a.test", issuer), refusalOf(stranger));
  }

  @Test
  void aServerOfAnotherIntermediateOfTheRootIsRefused() throws IOException {
    listen(
        CredentialsTest.settings(
            authority.issueByAnotherIntermediate("server.test", "Mail CA", false)));
    assertEquals(
        unlisted("server.test", "Mail CA"), new Client(client("a.test", "server.test")).send("hi"));
  }

  private static String unlisted(String name, String issuer) {
    return ("the certificate of %s was issued by \"%s\", which is not in ca_file and has"
            + " no revocation list in crl_file; to trust this issuer, add its certificate to"
            + " ca_file or its revocation list to crl_file")
        .formatted(name, issuer);
  }

  @Test
  void anotherIntermediateIsTrustedWhileItHasAList() throws IOException {
    String without = Files.readString(directory.resolve("crl.pem"));
    TlsFiles files = authority.issueByAnotherIntermediate("a.test", "Mail CA", true);
    listen(server());
    Client client = new Client(CredentialsTest.settings(files));
    assertEquals("you are a.test", client.send("hello"));
    authority.write("crl.pem", without);
    assertEquals("closed", next(client.received));
  }

  @Test
  void withoutARevocationFileEveryIntermediateOfTheRootIsTrusted() throws IOException {
    TlsFiles own = authority.files("server.test");
    listen(
        CredentialsTest.settings(
            new TlsFiles(own.authorities(), own.certificate(), own.key(), "")));
    TlsFiles files = authority.issueByAnotherIntermediate("a.test", "Mail CA", false);
    assertEquals("you are a.test", new Client(CredentialsTest.settings(files)).send("hello"));
  }

  @Test
  void aServerWithoutAnExpectedNameIsRefused() throws IOException {
    listen(server("a.test"));
    assertEquals("you are a.test", new Client(client("a.test", "server.test")).send("hello"));
    // A client need not have the name of a server.
    assertEquals("you are web.test", new Client(client("web.test")).send("hello"));
    String why = next(new Client(client("a.test", "other.test")).received);
    assertStartsWith(
        why, "the certificate of server.test matches none of the server names [other.test]");
  }

  @Test
  void aPortMayAcceptClientsWithAndWithoutTls() throws IOException {
    TlsFiles files = authority.files("server.test");
    listen(new TlsSettings(files, false, false, true, Set.of(), TlsSettings.PROTOCOLS, List.of()));
    assertEquals("you are null", new Client((Tls) null).send("hello"));
    assertEquals("you are a.test", new Client(client("a.test")).send("hello"));
  }

  @Test
  void aClientWithoutTlsIsRefusedIfTlsIsRequired() throws IOException {
    listen(server());
    assertEquals("closed", new Client((Tls) null).send("hello"));
    assertTrue(next(refused).startsWith("the peer does not speak TLS"));
  }

  @Test
  void aRevokedClientIsDisconnectedAndRefusedWhileOthersStayConnected() throws IOException {
    listen(server());
    Client stays = new Client(client("b.test"));
    TlsSettings revokedSettings = client("a.test");
    Client revoked = new Client(revokedSettings);
    assertEquals("you are a.test", revoked.send("hello"));
    // A directory with many events is still watched.
    for (int i = 0; i < 100; i++) {
      Files.writeString(directory.resolve("noise" + i), "");
    }
    authority.revokeLast();
    assertEquals("closed", next(revoked.received));
    assertEquals("you are b.test", stays.send("still there?"));
    TlsFiles withoutRevocations =
        new TlsFiles(
            revokedSettings.files().authorities(),
            revokedSettings.files().certificate(),
            revokedSettings.files().key(),
            "");
    assertEquals(
        "the certificate of a.test is revoked",
        refusalOf(CredentialsTest.settings(withoutRevocations)));
  }

  @Test
  void aClientResumesItsSessionUntilItsCertificateIsRevoked() throws IOException {
    listen(server());
    TlsFiles files = authority.issue("a.test");
    Tls tls =
        Tls.read(
            "caller",
            CredentialsTest.settings(
                new TlsFiles(files.authorities(), files.certificate(), files.key(), "")));
    Client first = new Client(tls);
    assertEquals(first.send("since"), new Client(tls).send("since"));
    assertEquals("you are a.test", new Client(tls).send("hello"));
    authority.revokeLast();
    assertEquals("closed", next(first.received));
    assertNotEquals("you are a.test", new Client(tls).send("hello"));
  }

  @Test
  void aSessionIsNotResumedWithAnExpiredCertificate() throws IOException {
    listen(server());
    authority.certifyFor(Duration.ofSeconds(2));
    awaitExpiry(Tls.read("caller", client("a.test")));
  }

  @Test
  void anOpenConnectionOutlastsItsCertificateUnlessThatIsRevoked() throws IOException {
    listen(server());
    authority.certifyFor(Duration.ofSeconds(6));
    Client stays = new Client(client("a.test"));
    assertEquals("you are a.test", stays.send("hello"));
    Tls tls = Tls.read("caller", client("b.test"));
    Client revoked = new Client(tls);
    assertEquals("you are b.test", revoked.send("hello"));
    awaitExpiry(tls);
    authority.revokeLast();
    assertEquals("closed", next(revoked.received));
    assertEquals("you are a.test", stays.send("still there?"));
  }

  private void awaitExpiry(Tls tls) {
    assertTimeoutPreemptively(
        Duration.ofSeconds(TIMEOUT_SECONDS),
        () -> {
          for (Client client = new Client(tls);
              client.send("hello").startsWith("you are");
              client = new Client(tls)) {
            Await.result(client.socket.close().toCompletionStage());
          }
        });
  }

  private static String answer(Channel channel, String request) {
    return request.equals("since")
        ? "since "
            + channel.pipeline().get(SslHandler.class).engine().getSession().getCreationTime()
        : "you are " + certname(channel);
  }

  private static @Nullable String certname(Channel channel) {
    PeerCertificate peer = PeerCertificate.of(channel);
    return peer == null ? null : peer.certname();
  }
}
