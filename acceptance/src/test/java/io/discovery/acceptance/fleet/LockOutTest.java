package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One commit of each kind that would cut a machine off from Puppet; see {@link WrongParameterTest}.
 */
@Tag("container")
@Tag("release")
class LockOutTest {
  /** Kills Puppet as soon as its change has taken effect. */
  private static final String KILLED_RUN =
      """
      puppet agent -t > /tmp/run 2>&1 &
      puppet=$!
      while [ -e /etc/dnsmasq.d/discovery.conf ] || getent hosts web.service.consul; do
        kill -0 $puppet || { cat /tmp/run >&2; exit 1; }
        read -r -t 0.1 <> <(:) || true
      done
      kill -KILL $puppet
      test ! -e /etc/dnsmasq.d/discovery.conf
      """;

  @Test
  void badChangesAreUndoneAndGoodOnesStay() {
    try (LockOutSite site = new LockOutSite("lockout", 1)) {
      Node node = site.client;
      refused(site, "datacenter: hmoe", "datacenter, the agent reached no server");
      Eventually.await(
          "the servers know of it",
          () -> site.servers.getFirst().http("/v1/health/checks/discovery-risks").toString(),
          checks -> checks.contains("after the change of datacenter"));

      String cause = "domain, the machine did not resolve the domain of its Puppet server";
      refused(site, "domain: consol", cause);
      List<String> before = starts(node);
      refused(site, "domain: consol", cause);
      assertEquals(before, starts(node), "a later run interrupts nothing");

      refused(site, "forwarder::resolver: unbound", "the DNS forwarding, the machine's resolver");

      // Neither the agent's part nor the forwarder's works without the other.
      site.commit(List.of(node), "ports: {dns: 8653}; alt_domain: lan");
      assertTrue(node.puppet().changed());
      assertEquals(0, node.run("getent", "hosts", "web.service.lan").status());
      assertLacks(node.run("discovery", "info").requireSuccess().out(), "in_force");
    }
  }

  @Test
  void killedRunsLaterAttemptsAndTheSwitch() {
    try (LockOutSite site = new LockOutSite("attempts", 1)) {
      Node node = site.client;
      site.commit(List.of(node), "forwarder::ensure: absent");
      node.shell(KILLED_RUN).requireSuccess();
      site.awaitHealth();

      site.commit(List.of(node), "ensure: absent");
      String removal = node.puppet().output();
      assertTrue(removal.matches("(?s).*absent is refused.*Applied catalog.*"), removal);
      site.awaitHealth();

      refused(site, "datacenter: away", "datacenter");
      List<String> before = starts(node);
      node.run("touch", "-d", "-2 hours", "/var/lib/discovery/configuration-refused")
          .requireSuccess();
      refused(site, "datacenter: away", "datacenter");
      assertNotEquals(before, starts(node), "it was tried again");

      site.commit(List.of(node), "datacenter: away; config_fallback: false");
      var _ = node.puppet();
      assertEquals("away", node.http("/v1/agent/self").get("Config").get("Datacenter").text());
    }
  }

  private static void refused(LockOutSite site, String change, String cause) {
    site.commit(List.of(site.client), change);
    PuppetRun run = site.client.puppet();
    assertEquals(4, run.status() & 4, run::output);
    assertContains(run.output(), "is in effect: after the change of " + cause);
    assertLacks(run.output(), "Could not send report");
    site.awaitHealth();
  }

  private static List<String> starts(Node node) {
    return List.of(
        node.http("/v1/agent/self").get("Stats").get("runtime").get("started").text(),
        node.property("dnsmasq", "MainPID"));
  }
}
