package io.discovery.agent.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevocationPollerTest {
  private final Vertx vertx = Vertx.vertx();
  private final Path directory;
  private final TestAuthority authority;
  private final TestAuthority foreign;
  private volatile String served = "";

  RevocationPollerTest(@TempDir Path directory, @TempDir Path other) {
    this.directory = directory;
    authority = new TestAuthority(directory);
    foreign = new TestAuthority(other);
  }

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  /** Returns a port whose lists come from a new server with that certificate. */
  private Tls port(TlsFiles server) throws IOException {
    HttpServerOptions options =
        new HttpServerOptions()
            .setSsl(true)
            .setKeyCertOptions(
                new PemKeyCertOptions().setCertPath(server.certificate()).setKeyPath(server.key()));
    int port =
        vertx
            .createHttpServer(options)
            .requestHandler(request -> request.response().end(served))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    TlsFiles own = authority.issue("agent");
    return Tls.read(
        "server",
        new TlsSettings(
            new TlsFiles(own.authorities(), own.certificate(), own.key(), ""),
            true,
            true,
            true,
            Set.of(),
            TlsSettings.PROTOCOLS,
            List.of(),
            false,
            "https://localhost:" + port + "/crl"));
  }

  private static String lists(TestAuthority of) throws IOException {
    return Files.readString(of.directory().resolve("crl.pem"));
  }

  @Test
  void aRevocationSurvivesBadDownloadsAndARestart() throws IOException {
    Tls port = port(authority.issue("localhost"));
    RevocationPoller poller = new RevocationPoller(List.of(port), directory);
    String none = port.revokedDigest();
    String older = lists(authority);
    served = older;
    poller.poll();
    assertEquals(none, port.revokedDigest());
    authority.revokeLast();
    served = lists(authority);
    poller.poll();
    String revoked = port.revokedDigest();
    assertNotEquals(none, revoked);

    for (String bad :
        List.of(older, lists(foreign), "", "<html>", "x".repeat(TlsFiles.MAX_BYTES + 1))) {
      served = bad;
      assertThrows(IOException.class, poller::poll);
      assertEquals(revoked, port.revokedDigest());
    }

    Tls restarted = Tls.read("server", port.settings());
    RevocationPoller again = new RevocationPoller(List.of(restarted), directory);
    served = older;
    assertThrows(IOException.class, again::poll);
    assertEquals(revoked, restarted.revokedDigest());
  }

  @Test
  void aServerWithAnotherNameOrAuthorityIsRefused() throws IOException {
    served = lists(authority);
    for (TlsFiles server : List.of(authority.issue("web"), foreign.issue("localhost"))) {
      RevocationPoller poller = new RevocationPoller(List.of(port(server)), directory);
      assertThrows(SSLException.class, poller::poll);
    }
  }
}
