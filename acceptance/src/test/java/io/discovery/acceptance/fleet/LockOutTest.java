package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One commit of each kind that would cut a machine off from Puppet; see {@link WrongParameterTest}.
 */
@Tag("container")
class LockOutTest {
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
      assertFalse(node.run("discovery", "info").requireSuccess().out().contains("in_force"));
    }
  }

  private static void refused(LockOutSite site, String change, String cause) {
    site.commit(List.of(site.client), change);
    PuppetRun run = site.client.puppet();
    assertEquals(4, run.status() & 4, run::output);
    assertTrue(run.output().contains("is in force: after the change of " + cause), run::output);
    assertFalse(run.output().contains("Could not send report"), run::output);
    site.awaitHealth();
  }

  private static List<String> starts(Node node) {
    return List.of(
        node.http("/v1/agent/self").get("Stats").get("runtime").get("started").text(),
        node.property("dnsmasq", "MainPID"));
  }
}
