package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Who gets the zone, and what it contains under access control. */
class ZoneTransferTest {
  private static final String TOKEN = "6f0c1c5e-1d0b-4c7e-9d55-0a7b1f3c2e11";

  @Test
  void transfersAreOffUnlessConfigured() {
    try (Agent agent = Agent.server("no-transfer")) {
      assertContains(zone(agent), "Transfer failed");
    }
  }

  @Test
  void theZoneHasOnlyWhatDnsMayReadAndNewPermissionsRaiseItsSerial() throws IOException {
    Path directory = Distribution.directory("transfer-acl");
    Path file =
        Files.writeString(
            directory.resolve("agent.json"),
            """
            {"acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "%s"}},
             "zone_transfer": {"secondaries": [{"address": "127.0.0.1", "notify": false}]},
             "services": [{"name": "web"}, {"name": "vault"}]}
            """
                .formatted(TOKEN));
    try (Agent agent = Agent.server(directory, "-config-file=" + file).ready()) {
      Eventually.awaitText(
          "both services are registered",
          () -> manage(agent, "catalog", "services").out(),
          "vault",
          "web");
      assertContains(zone(agent), "XFR size: 3 records");

      String rules = "node_prefix \"\" { policy = \"read\" } service \"web\" { policy = \"read\" }";
      manage(agent, "acl", "policy", "create", "-name=web", "-rules=" + rules).requireSuccess();
      long before = serial(agent);
      manage(agent, "acl", "token", "update", "-id=anonymous", "-policy-name=web").requireSuccess();
      assertTrue(serial(agent) > before);
      String zone = zone(agent);
      assertContains(zone, "web.service.discovery.");
      assertLacks(zone, "vault");
    }
  }

  private static Command.Finished manage(Agent agent, String... words) {
    return agent.command(words).with("DISCOVERY_HTTP_TOKEN", TOKEN).run();
  }

  private static long serial(Agent agent) {
    return Long.parseLong(agent.dig().brief("discovery", "SOA").getFirst().split(" ", -1)[2]);
  }

  private static String zone(Agent agent) {
    return Command.of("dig", "@127.0.0.1", "-p", "" + agent.dnsPort(), "discovery", "AXFR")
        .run()
        .output();
  }
}
