package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.acceptance.Command.Finished;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Compiles catalogs with default options while the agent of a saturated Puppet server restarts. It
 * runs alone, because it takes the processors from the other tests of that server.
 */
@Tag("container")
@Isolated
@Tag("release")
class SaturatedServerTest {
  private static final int RESTARTS = Integer.getInteger("agent.restarts", 2);
  private static final int CATALOGS_PER_RESTART = 20;

  private static final String BUSY_UNIT = "busy";
  private static final String EXPECTED = "stored 1 8140 8140";

  private final Node host;
  private final Environment environment;
  private final List<String> failures = new ArrayList<>();
  private int catalogs;
  private long slowestMillis;

  SaturatedServerTest() {
    PuppetServer server = Fleet.shared().server();
    host = server.node();
    environment = server.environment("restarts");
    environment.write(
        "hiera.yaml",
        """
        version: 5
        hierarchy:
          - name: discovery
            lookup_key: discovery_hiera
            uri: kv:puppet/common
            options: { services: { servers: { service: consul }, puppets: { service: puppet } } }
        """);
    // The function comes first in every other catalog, so that both meet an agent that is down.
    environment.write(
        "manifests/site.pp",
        """
        if Timestamp().strftime('%L') =~ /[02468]$/ { discovery::endpoints('puppet') }
        $found = [
          lookup('probe::word'),
          lookup('servers').size,
          lookup('puppets.0.port'),
          discovery::endpoints('puppet')[0]['port'],
        ]
        notify { $found.join(' '): }
        """);
  }

  @Test
  void noCatalogFailsWhileTheAgentRestarts() {
    AgentOfPuppetServer.install(host);
    compile();
    assertEquals(List.of(), failures, "before the first restart");
    String loops = "for _ in $(seq $((2 * $(nproc)))); do while :; do :; done & done; wait";
    host.write("/root/busy", loops);
    host.run("systemd-run", "--collect", "--unit=" + BUSY_UNIT, "bash", "/root/busy")
        .requireSuccess();
    try {
      for (int i = 0; i < RESTARTS; i++) {
        compileDuringARestart();
      }
      assertEquals("active", host.systemctl("is-active", BUSY_UNIT));
    } finally {
      host.systemctl("stop", BUSY_UNIT);
    }
    System.out.printf(
        "restarts=%d catalogs=%d failed=%d slowest_ms=%d%n",
        RESTARTS, catalogs, failures.size(), slowestMillis);
    assertEquals(List.of(), failures);
  }

  /** Restarts the agent with the command of the class {@code discovery}. */
  private void compileDuringARestart() {
    String before = host.property("discovery", "InvocationID");
    CompletableFuture<Finished> restart =
        CompletableFuture.supplyAsync(
            () -> host.run("discovery", "restart", "-safe", "-wait=1m", "-unit=discovery"),
            task -> Thread.ofVirtual().start(task));
    for (int i = 0; i < CATALOGS_PER_RESTART || !restart.isDone(); i++) {
      compile();
    }
    restart.join().requireSuccess();
    assertNotEquals(before, host.property("discovery", "InvocationID"));
  }

  /** Asks as the Puppet agent does, whose own start would take much longer than the catalog. */
  private void compile() {
    long begun = System.nanoTime();
    String catalog =
        host.shell(
                """
                cd /var/lib/puppet/ssl
                curl -sS --cacert certs/ca.pem --cert certs/%1$s.pem --key private_keys/%1$s.pem \\
                  -H 'Accept: application/json' 'https://%1$s:8140/puppet/v3/catalog/%1$s?environment=%2$s'
                """
                    .formatted(host.fqdn(), environment.name()))
            .output();
    long millis = (System.nanoTime() - begun) / 1_000_000;
    slowestMillis = Math.max(slowestMillis, millis);
    catalogs++;
    if (!catalog.contains("\"title\":\"" + EXPECTED + "\"")) {
      failures.add("catalog %d after %d ms: %s".formatted(catalogs, millis, catalog));
    }
  }
}
