package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@code puppet} check reports real Puppet runs and runs as the agent's own user. */
@Tag("container")
@Tag("release")
class PuppetCheckTest {
  private static final String PROFILE = "site-modules/profile/manifests/discovery.pp";
  private static final String FAILING = "\n  file { '/nowhere/at/all': content => 'x' }\n}\n";
  private static final String REPORT = "/var/cache/puppet/state/last_run_report.yaml";
  private static final Duration RUN_TIMEOUT = Duration.ofMinutes(3);
  private static final String CACHED = "so the cached one was used";

  private final Fleet fleet = Fleet.shared();

  @Test
  void aRunWithAFailedResourceIsCriticalAndTheNextSuccessfulRunPasses() {
    Environment environment = fleet.server().environment("puppet_check").withoutLookups();
    environment.replace(PROFILE, "'10s'", "'1s'");
    environment.webServer("judged");
    String good = environment.read(PROFILE);
    try (Node node = fleet.node("judged", environment)) {
      assertTrue(node.puppet().changed());
      node.check("puppet", "passing");
      node.dig("web.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());
      assertEquals(
          "root:root 640\n",
          node.shell("stat -c '%U:%G %a' \"$(puppet config print lastrunfile)\"")
              .requireSuccess()
              .out(),
          "the agent's user cannot read Puppet's own summary");

      environment.write(PROFILE, good.stripTrailing().replaceAll("}$", "") + FAILING);
      assertEquals(4, node.puppet().status() & 4);
      assertContains(node.check("puppet", "critical"), "1 of ");
      node.dig("puppet-agent.service.discovery.", "SRV", "gone", List::isEmpty);
      assertEquals(
          1, node.dig("web.service.discovery.", "SRV").size(), "healthy services stay in DNS");

      environment.write(PROFILE, good);
      node.puppet().requireSuccess();
      node.check("puppet", "passing");
      node.dig("puppet-agent.service.discovery.", "SRV", "answered", answer -> !answer.isEmpty());

      environment.write(PROFILE, good.replace("include discovery", "include no_such_class"));
      assertEquals(1, node.puppet().status(), "no catalog");
      node.check("puppet", "critical");

      daemonRun(node, "critical", CACHED);
      environment.write(PROFILE, good);
      daemonRun(node, "passing", " changed");
      // The server is shared, so only this node loses it.
      node.run("puppet", "config", "set", "server", "localhost").requireSuccess();
      daemonRun(node, "critical", CACHED);
      assertContains(node.http("/v1/agent/puppet").get("Failure").text(), CACHED);
      node.run("puppet", "config", "set", "use_cached_catalog", "true").requireSuccess();
      daemonRun(node, "passing", "because use_cached_catalog is set");

      node.run("puppet", "agent", "--disable", "the disk is changed").requireSuccess();
      assertContains(node.check("puppet", "warning"), "the disk is changed");
      node.run("puppet", "agent", "--enable").requireSuccess();
      node.check("puppet", "passing");
    }
  }

  /** The daemon runs once at its start. Unlike {@code -t}, it falls back to the cached catalog. */
  private static void daemonRun(Node node, String status, String part) {
    String before = lastRun(node);
    node.run("systemctl", "start", "puppet").requireSuccess();
    Eventually.await(
        "the daemon has run", RUN_TIMEOUT, () -> lastRun(node), ended -> !ended.equals(before));
    node.run("systemctl", "stop", "puppet").requireSuccess();
    node.check(
        "puppet",
        check ->
            check.get("Status").text().equals(status) && check.get("Output").text().contains(part),
        "is " + status + " and says " + part);
  }

  private static String lastRun(Node node) {
    return node.run("stat", "-c", "%y", REPORT).requireSuccess().out();
  }
}
