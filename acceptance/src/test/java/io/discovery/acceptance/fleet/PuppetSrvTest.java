package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code discovery::puppet_srv} with a Puppet server in each of two datacenters. The test kills the
 * Puppet server of its fleet, so no other class of its JVM may use {@link Fleet#server}.
 */
@Tag("container")
@Tag("own-fleet")
@Tag("release")
class PuppetSrvTest {
  private static final String ENVIRONMENT = "srv";
  private static final String SRV = "_x-puppet._tcp.query.discovery.";
  private static final String NEAR = "1 1 8140 puppet.example.test.";
  private static final String HOSTNAME =
      "discovery::puppet_srv::hostname: elsewhere.example.test\n";

  private static final String SITE =
      """
      $host = $trusted['hostname']
      $wan = { 'puppet' => 'far.example.test', 'far' => 'puppet.example.test' }[$host]
      class { 'discovery':
        datacenter       => $host ? { 'far' => 'paris', default => 'rome' },
        server           => $wan != undef,
        bootstrap_expect => if $wan { 1 },
        retry_join       => if $wan { [] } else { ['puppet.example.test'] },
        config_hash      => if $wan { { 'retry_join_wan' => [$wan] } } else { {} },
      }
      class { 'discovery::puppet_srv': server => $wan != undef, check_interval => '2s' }
      unless $wan { include discovery::forwarder }
      exec { "/bin/echo compiled by ${server_facts['servername']}": refreshonly => true }
      """;

  /**
   * dnsmasq answers the site's names itself. The container's name server leaves a query for an
   * unknown name unanswered, and each Puppet run would wait a minute for those of its search
   * domain.
   */
  private static final String DNSMASQ =
      """
      printf '%s\\n' no-resolv local=/example.test/ listen-address=127.0.0.1 bind-interfaces \\
        > /etc/dnsmasq.d/site.conf
      for name in puppet.example.test far.example.test; do
        echo "host-record=$name,$(getent hosts "$name" | cut -d' ' -f1)"
      done >> /etc/dnsmasq.d/site.conf
      systemctl enable -q --now dnsmasq
      echo 'nameserver 127.0.0.1' > /etc/resolv.conf
      """;

  private static final String FILES = "find /etc -type f -exec sha256sum {} + | sort";

  private final Fleet fleet = Fleet.shared();

  @Test
  void theNextRunUsesTheOtherDatacenterWhenTheNearServerHasDied() {
    PuppetServer near = fleet.server();
    PuppetServer far = fleet.secondServer("far");
    Environment environment = environment(near);
    var _ = environment(far);
    try (Node paris = far.node();
        Node node = fleet.resolverNode("agent", environment)) {
      Node rome = near.node();
      environment.data("far", HOSTNAME);
      String refusal = paris.puppet("--environment", ENVIRONMENT).output();
      assertContains(refusal, "its certificate covers only far.example.test");
      environment.data("far", "{}");
      for (Node server : List.of(rome, paris)) {
        assertTrue(server.puppet("--environment", ENVIRONMENT).changed());
      }
      node.shell(DNSMASQ).requireSuccess();
      assertTrue(node.puppet().changed());
      node.dig(SRV, "SRV", "both", List.of(NEAR, "2 1 8140 far.example.test.")::equals);
      assertEquals("puppet.example.test", serverOfNextRun(node));
      String before = node.shell(FILES).requireSuccess().out();

      rome.shell("systemctl kill -s KILL puppetserver; systemctl stop puppetserver || true")
          .requireSuccess();
      assertEquals("far.example.test", serverOfNextRun(node));
      assertFalse(node.dig(SRV, "SRV", "the far one", found -> found.size() == 1).contains(NEAR));
      assertEquals(before, node.shell(FILES).requireSuccess().out());

      rome.run("systemctl", "start", "puppetserver").requireSuccess();
      node.dig(SRV, "SRV", "the near one again", found -> found.contains(NEAR));
      assertEquals("puppet.example.test", serverOfNextRun(node));
    }
  }

  private static Environment environment(PuppetServer server) {
    Environment environment = server.environment(ENVIRONMENT).withoutLookups();
    environment.write("manifests/site.pp", SITE);
    environment.write("data/common.yaml", "{}");
    environment.data("puppet", "{}");
    return environment;
  }

  /** The run must succeed and change nothing. Its catalog names the server that compiled it. */
  private static String serverOfNextRun(Node node) {
    PuppetRun run = node.puppet();
    assertEquals(0, run.status(), run::output);
    String catalogs = "\"$(puppet config print client_datadir)\"/catalog/*.json";
    return node.shell("grep -ohP 'compiled by \\K[a-z.]+' " + catalogs + " | sort -u")
        .requireSuccess()
        .out()
        .strip();
  }
}
