package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.tls.TestAuthority;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pings the HTTP/2 server of gRPC, and servers without HTTP/2. */
class H2PingChecksTest {
  private static final CheckKind.Tls UNVERIFIED = new CheckKind.Tls(true, "", Duration.ZERO);

  @AutoClose private final CheckRunFixture run = new CheckRunFixture();

  private static CheckKind.H2Ping ping(int port, boolean useTls, CheckKind.Tls tls) {
    return new CheckKind.H2Ping("127.0.0.1", port, useTls, tls);
  }

  @Test
  void aServerWithoutTlsPassesUntilItStops() throws Exception {
    Server server =
        Grpc.newServerBuilderForPort(0, InsecureServerCredentials.create()).build().start();
    int port = server.getPort();
    try {
      for (int i = 0; i < 3; i++) {
        assertEquals(
            new CheckResult(CheckStatus.PASSING, "HTTP2 ping 127.0.0.1:" + port + ": success"),
            run.of(ping(port, false, UNVERIFIED)));
      }
      assertEquals(CheckStatus.CRITICAL, run.of(ping(port, true, UNVERIFIED)).status());
    } finally {
      server.shutdownNow().awaitTermination();
    }
    assertEquals(CheckStatus.CRITICAL, run.of(ping(port, false, UNVERIFIED)).status());
  }

  @Test
  void theCertificateIsVerifiedUnlessTheCheckSkipsThat(@TempDir Path directory) throws Exception {
    new TestAuthority(directory).issue("localhost");
    Server server =
        Grpc.newServerBuilderForPort(
                0,
                TlsServerCredentials.create(
                    directory.resolve("localhost.pem").toFile(),
                    directory.resolve("localhost.key").toFile()))
            .build()
            .start();
    try {
      assertEquals(CheckStatus.PASSING, run.of(ping(server.getPort(), true, UNVERIFIED)).status());
      assertEquals(
          CheckStatus.CRITICAL,
          run.of(ping(server.getPort(), true, CheckKind.Tls.DEFAULT)).status());
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }

  @Test
  void aServerWithOnlyHttp1IsCritical(@TempDir Path directory) throws Exception {
    new TestAuthority(directory).issue("localhost");
    PemKeyCertOptions certificate =
        new PemKeyCertOptions()
            .setCertPath(directory.resolve("localhost.pem").toString())
            .setKeyPath(directory.resolve("localhost.key").toString());
    Vertx vertx = Vertx.vertx();
    try {
      int port =
          vertx
              .createHttpServer(
                  new HttpServerOptions()
                      .setSsl(true)
                      .setUseAlpn(false)
                      .setKeyCertOptions(certificate))
              .requestHandler(request -> {
                var _ = request.response().end();
              })
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      String output = run.of(ping(port, true, UNVERIFIED)).output();
      assertTrue(output.endsWith("the server does not offer HTTP/2"), output);
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void aServerThatOnlyAcceptsConnectionsIsCriticalAfterTheTimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      CheckResult late =
          run.of(ping(silent.getLocalPort(), false, UNVERIFIED), Duration.ofMillis(300));
      assertEquals(CheckStatus.CRITICAL, late.status());
    }
  }
}
