package io.discovery.acceptance.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.PuppetAuthority;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Old appliances offer only RSA key exchange, which the JDK disables by default. */
class RsaKeyExchangeTest {
  private static final String SUITE = "AES128-GCM-SHA256";

  @Test
  void aCheckAcceptsItButTheAgentDoesNotOfferIt() throws IOException {
    Path home = Distribution.directory("rsa-key-exchange");
    PuppetAuthority authority = new PuppetAuthority(home);
    authority.issue("localhost");
    int old = Ports.free();
    int own = Ports.free();
    String configuration =
        """
        {%s, "ports": {"https": %d}, "check": {"name": "old", "interval": "1s",
         "http": "https://127.0.0.1:%d/", "tls_skip_verify": true}}
        """
            .formatted(authority.configuration("localhost"), own, old);
    Path file = Files.writeString(home.resolve("agent.json"), configuration);
    String line =
        "openssl s_server -quiet -www -tls1_2 -cipher %s -accept 127.0.0.1:%d -cert localhost.pem -key localhost.key"
            .formatted(SUITE, old);
    Process server = new ProcessBuilder(line.split(" ")).directory(home.toFile()).start();
    try (Agent agent = Agent.server(home, "-config-file=" + file).ready()) {
      Eventually.await(
          "the check passes",
          () -> agent.http().json("/v1/agent/checks").toString(),
          checks -> checks.contains("passing"));
      assertEquals(0, handshake(own, "ECDHE-RSA-" + SUITE));
      assertNotEquals(0, handshake(own, SUITE));
    } finally {
      server.destroyForcibly();
    }
  }

  private static int handshake(int port, String suite) {
    String client = "openssl s_client -tls1_2 -cipher $0 -connect 127.0.0.1:$1 </dev/null";
    return Command.of("sh", "-c", client, suite, "" + port).run().status();
  }
}
