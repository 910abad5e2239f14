package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.tls.TestAuthority;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs gRPC checks against gRPC's own health service. */
class GrpcChecksTest {
  @AutoClose private final CheckRunFixture run = new CheckRunFixture();
  private final HealthStatusManager health = new HealthStatusManager();

  private Server serve(int port, ServerCredentials credentials) throws Exception {
    return Grpc.newServerBuilderForPort(port, credentials)
        .addService(health.getHealthService())
        .build()
        .start();
  }

  private static CheckKind.Grpc plain(int port, String service) {
    return new CheckKind.Grpc("localhost", port, service, false, CheckKind.Tls.DEFAULT);
  }

  @Test
  void aCheckReadsTheStatusOfTheServerOrOfOneService() throws Exception {
    Server server = serve(0, InsecureServerCredentials.create());
    int port = server.getPort();
    String target = "localhost:" + port;
    try {
      assertEquals(
          new CheckResult(CheckStatus.PASSING, "gRPC check " + target + ": success"),
          run.of(plain(port, "")));
      String longName = "a.very.long.".repeat(20) + "Service";
      health.setStatus(longName, ServingStatus.SERVING);
      assertEquals(CheckStatus.PASSING, run.of(plain(port, longName)).status());

      health.setStatus("web", ServingStatus.NOT_SERVING);
      assertEquals(
          CheckResult.critical("gRPC " + target + "/web serving status: NOT_SERVING"),
          run.of(plain(port, "web")));
      health.setStatus("web", ServingStatus.SERVING);
      assertEquals(CheckStatus.PASSING, run.of(plain(port, "web")).status());

      CheckResult unknown = run.of(plain(port, "unknown"));
      assertEquals(CheckStatus.CRITICAL, unknown.status());
      assertContains(unknown.output(), "rpc error: code 5");
    } finally {
      server.shutdownNow().awaitTermination();
    }
    assertEquals(
        CheckResult.critical("dial tcp 127.0.0.1:" + port + ": connect: connection refused"),
        run.of(new CheckKind.Grpc("127.0.0.1", port, "", false, CheckKind.Tls.DEFAULT)));
  }

  @Test
  void aServerThatDoesNotRespondIsCriticalAfterTheTimeout() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      CheckResult late = run.of(plain(silent.getLocalPort(), ""), Duration.ofMillis(300));
      assertEquals(CheckStatus.CRITICAL, late.status());
    }
  }

  @Test
  void aTlsCheckVerifiesTheCertificateAndWarnsBeforeItExpires(@TempDir Path directory)
      throws Exception {
    TestAuthority authority = new TestAuthority(directory);
    authority.issue("localhost");
    Server server =
        serve(
            0,
            TlsServerCredentials.create(
                directory.resolve("localhost.pem").toFile(),
                directory.resolve("localhost.key").toFile()));
    int port = server.getPort();
    try {
      CheckKind.Tls unverified = new CheckKind.Tls(true, "", Duration.ZERO);
      assertEquals(
          new CheckResult(CheckStatus.PASSING, "gRPC check localhost:" + port + ": success"),
          run.of(new CheckKind.Grpc("localhost", port, "", true, unverified)));
      CheckKind.Tls soon = new CheckKind.Tls(true, "", Duration.ofDays(14));
      CheckResult warns = run.of(new CheckKind.Grpc("localhost", port, "", true, soon));
      assertEquals(CheckStatus.WARNING, warns.status());
      assertStartsWith(warns.output(), "The certificate of CN=localhost expires in ");
      CheckKind.Tls known = CheckKind.Tls.DEFAULT;
      assertEquals(
          CheckStatus.CRITICAL,
          run.of(new CheckKind.Grpc("localhost", port, "", true, known)).status());
    } finally {
      server.shutdownNow().awaitTermination();
    }
  }
}
