package io.discovery.agent;

import io.discovery.tls.TestAuthority;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks over TLS trust the authorities of the host, and follow their changes. */
@Tag("slow")
class HostAuthoritiesTest {
  private final Vertx vertx = Vertx.vertx();

  private static void install(Path bundle, String certificates) throws IOException {
    Path aside = Files.writeString(bundle.resolveSibling("new"), certificates);
    Files.move(aside, bundle, StandardCopyOption.REPLACE_EXISTING);
  }

  private static PemKeyCertOptions certificate(Path of) {
    return new PemKeyCertOptions()
        .setCertPath(of.resolve("localhost.pem").toString())
        .setKeyPath(of.resolve("localhost.key").toString());
  }

  private static void awaitBoth(AgentProcess agent, String status, String output)
      throws IOException {
    for (String check : new String[] {"web", "port"}) {
      agent.awaitAnswer("/v1/health/state/" + status, "\"CheckID\":\"" + check + "\"");
      agent.awaitAnswer("/v1/agent/check/" + check + "/history", output);
    }
  }

  @Test
  void installedAuthoritiesAreTrustedAndRemovedOnesAreNot(
      @TempDir Path ours, @TempDir Path others, @TempDir Path definitions) throws Exception {
    TestAuthority authority = new TestAuthority(ours);
    authority.issue("localhost");
    String foreign = Files.readString(new TestAuthority(others).directory().resolve("ca.pem"));
    String own = Files.readString(ours.resolve("ca.pem"));
    Path bundle = ours.resolve("bundle.crt");
    String damaged = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";
    install(bundle, foreign);
    HttpServer server =
        vertx
            .createHttpServer(
                new HttpServerOptions().setSsl(true).setKeyCertOptions(certificate(ours)))
            .requestHandler(request -> request.response().end("well"))
            .listen(0, "localhost")
            .await(50, TimeUnit.SECONDS);
    Files.writeString(
        definitions.resolve("c.json"),
        """
        {"checks": [
          {"name": "web", "http": "https://localhost:%1$d/", "interval": "1s",
           "tls_expiry_warning": "240h"},
          {"name": "port", "tcp": "localhost:%1$d", "tcp_use_tls": true, "interval": "1s",
           "tls_expiry_warning": "240h"}]}
        """
            .formatted(server.actualPort()));
    try (AgentProcess agent =
        new AgentProcess(definitions, Map.of("SSL_CERT_FILE", bundle.toString()))) {
      agent.awaitLog("agent started");
      awaitBoth(agent, "critical", "tls: ");
      install(bundle, "# Ours\n" + foreign + damaged + own);
      awaitBoth(agent, "warning", "The certificate of CN=localhost expires in 119h");
      authority.certifyFor(Duration.ofDays(90));
      authority.issue("localhost");
      server
          .updateSSLOptions(new ServerSSLOptions().setKeyCertOptions(certificate(ours)), true)
          .await(50, TimeUnit.SECONDS);
      awaitBoth(agent, "passing", "\"Status\":\"passing\"");
      install(bundle, foreign);
      awaitBoth(agent, "critical", "\"Status\":\"critical\"");
    } finally {
      vertx.close().await(50, TimeUnit.SECONDS);
    }
  }
}
