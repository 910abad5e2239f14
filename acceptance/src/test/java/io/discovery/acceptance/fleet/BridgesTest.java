package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Catalogs that query the agent on the Puppet server's host, in every state of that agent. */
@Tag("container")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BridgesTest {
  /** Timeout of the level and of the function in the tests of failures, each, s. */
  private static final double DEADLINE = 1.0;

  /** Variation of a catalog's compile time for other reasons, s. */
  private static final double NOISE = 1.5;

  /** Maximum number of catalogs to request until one is compiled without much interference. */
  private static final int CATALOGS = 4;

  /** Compile times depend on the load, so only {@code ./test long} limits them. */
  private static final boolean TIMED = Boolean.getBoolean("bridges.timed");

  private final Fleet fleet = Fleet.shared();
  private final Node host = fleet.server().node();

  @BeforeAll
  void theServersHostHasAnAgent() {
    AgentOfPuppetServer.install(host);
  }

  @Test
  void theCatalogHasTheAgentsDataOrTheDefaultsWithinTheDeadline() {
    Environment environment = probing("bridges", "default", "'default' => []");
    try (Node node = fleet.node("probe", environment)) {
      knows(node);
      assertEquals(0, node.puppet().status());
      double usual = fleet.server().compiled(node);

      stall(true);
      node.puppet().requireSuccess();
      assertEquals("nothing [] []", node.read("/etc/probe"));
      assertTrue(fleet.server().compiled(node) > DEADLINE, "it was stalled");
      compilesWithin(usual + 2 * DEADLINE + NOISE, node);
      stall(false);
      knows(node);

      host.run("systemctl", "stop", "discovery").requireSuccess();
      node.puppet().requireSuccess();
      assertEquals("nothing [] []", node.read("/etc/probe"));
      compilesWithin(usual + NOISE, node);

      start();
      DefaultClusters.aClientAgentJoins(fleet, node, host);
    } finally {
      start();
    }
  }

  @Test
  @Tag("release")
  void theCatalogFailsWithoutTheAgentIfThePolicyRequiresIt() {
    Environment level = probing("level_fails", "fail", "'default' => []");
    Environment function = probing("function_fails", "default", "");
    Environment web = fleet.server().environment("backends_stay");
    web.data("strict", "role: role::web\n");
    try (Node node = fleet.node("strict", level)) {
      knows(node);
      stall(true);
      refused(node.puppet(), "did not answer within");
      refused(node.puppet("--environment", function.name()), "did not answer within");
      stall(false);
      host.run("systemctl", "stop", "discovery").requireSuccess();
      refused(node.puppet(), "did not answer");
      refused(node.puppet("--environment", function.name()), "did not answer");
      refused(node.puppet("--environment", web.name()), "did not answer");
      start();
      knows(node);
    } finally {
      start();
    }
  }

  @Test
  void oneRunAnnouncesAService_theNextKnowsThatItJoined_andAnotherNodeFindsItInHiera() {
    Environment environment = fleet.server().environment("joined");
    environment.write(
        "site-modules/role/manifests/app.pp",
        """
        class role::app {
          include profile::discovery
          discovery::service { 'app': port => 8301 }
          $own = $facts.get('discovery', {})
          $seen = [$own['joined'], $own['servers'], $own['datacenters'], $own['services']]
          file { '/etc/probe': content => "${seen} ${facts.get('discovery_status.leader')}" }
        }
        """);
    environment.data(
        "app",
        """
        role: role::app
        discovery::server: false
        discovery::bootstrap_expect: 0
        discovery::retry_join: [%s]
        discovery::status_fact: true
        """
            .formatted(host.fqdn()));
    environment.data(
        "proxy",
        """
        role: role::web
        profile::web::backends: "%{alias('discovery::host_ports::app?min=1')}"
        """);
    try (Node app = fleet.node("app", environment);
        Node proxy = fleet.node("proxy", environment)) {
      refused(proxy.puppet(), "has 0 healthy endpoints, fewer than its minimum of 1");

      assertTrue(app.puppet().changed());
      for (Node asked : List.of(app, host)) {
        asked.dig("app.service.discovery.", "A", "answered", List.of(app.address())::equals);
      }
      app.puppet().requireSuccess();
      assertEquals(
          "[true, [%1$s], [home], [app, puppet-agent]] %1$s".formatted(host.fqdn()),
          app.read("/etc/probe"));

      proxy.puppet().requireSuccess();
      String site = proxy.read("/etc/nginx/sites-available/default");
      assertContains(site, "server " + app.address() + ":8301;");
      // The default of the profile is the same list.
      environment.data("proxy", "role: role::web\n");
      assertEquals(0, proxy.puppet().status());
      app.run("systemctl", "stop", "discovery").requireSuccess();
    }
  }

  @Test
  void expectedServicesStayAfterARunThatChangesAnotherResource() {
    ExpectedServices.stayAfterARunThatChangesAnotherResource(fleet.server());
  }

  @Test
  @Tag("release")
  void aDeferredCallAndTheFactQueryTheNodesOwnAgent() {
    Environment environment = fleet.server().environment("deferred");
    environment.write(
        "site-modules/role/manifests/deferred.pp",
        """
        class role::deferred {
          include profile::discovery
          $endpoints = Deferred('discovery::endpoints', ['consul', { 'default' => [], 'timeout' => 20 }])
          file { '/etc/probe':
            content => Deferred('inline_epp', ['<%= $it.map |$one| { $one["port"] } %>', { 'it' => $endpoints }]),
          }
        }
        """);
    environment.replace("data/common.yaml", "role::machine", "role::deferred");
    try (Node first = fleet.node("beforehand", environment);
        Node second = fleet.node("inrun", environment)) {
      queriesItsOwnAgent(first, /* before= */ true);
      queriesItsOwnAgent(second, /* before= */ false);
      DefaultClusters.serversAreJoinedByHand(fleet, first, second);
    }
  }

  private static void queriesItsOwnAgent(Node node, boolean before) {
    node.shell("echo 'preprocess_deferred = " + before + "' >> /etc/puppet/puppet.conf")
        .requireSuccess();
    node.puppet().requireSuccess();
    if (before) {
      assertEquals("[]", node.read("/etc/probe"), "there was no agent to ask");
    }
    node.dig("consul.service.discovery.", "SRV", "it answers", answer -> !answer.isEmpty());
    node.puppet().requireSuccess();
    assertEquals("[8300]", node.read("/etc/probe"));
    assertEquals(0, node.puppet().status());

    Json fact =
        Eventually.await(
            "the agent has answered in time",
            () ->
                Json.of(node.run("puppet", "facts", "show", "discovery").requireSuccess().out())
                    .get("discovery"),
            actual -> actual.get("joined").text().equals("true"));
    assertEquals("home", fact.get("datacenter").text());
    assertEquals("server", fact.get("role").text());
    assertEquals(node.fqdn(), fact.get("node").text());
  }

  private Environment probing(String name, String policy, String options) {
    Environment environment = fleet.server().environment(name);
    // Puppet's default, with which each catalog loads the functions again.
    environment.write(
        "environment.conf", environment.read("environment.conf") + "environment_timeout = 0\n");
    environment.replace(
        "hiera.yaml",
        "on_error: default",
        "on_error: %s\n      timeout: %s\n      services:\n        probe::endpoints: { service: puppet }"
            .formatted(policy, DEADLINE));
    environment.write(
        "site-modules/role/manifests/probe.pp",
        """
        class role::probe {
          $word = lookup('probe::word', String, 'first', 'nothing')
          $level = lookup('probe::endpoints', Array, 'first', []).map |$one| { $one['port'] }
          $function = discovery::endpoints('puppet', { timeout => %s, %s }).map |$one| { $one['port'] }
          file { '/etc/probe': content => "${word} ${level} ${function}" }
        }
        """
            .formatted(DEADLINE, options));
    environment.write("data/common.yaml", "---\nrole: role::probe\n");
    return environment;
  }

  /** A busy machine only increases the compile time, so one catalog within the limit is enough. */
  private void compilesWithin(double seconds, Node node) {
    if (!TIMED) {
      return;
    }
    List<Double> taken = new ArrayList<>(List.of(fleet.server().compiled(node)));
    while (taken.getLast() >= seconds && taken.size() < CATALOGS) {
      node.puppet().requireSuccess();
      taken.add(fleet.server().compiled(node));
    }
    assertTrue(taken.getLast() < seconds, () -> taken + " s, none within " + seconds);
  }

  /** On a busy machine the agent may miss the deadline, and the catalog lacks the data or fails. */
  private static void knows(Node node) {
    Eventually.awaitEqual(
        "stored [8140] [8140]",
        () -> {
          PuppetRun run = node.puppet();
          if (run.status() == 1 && run.output().contains("did not answer within")) {
            return run.output();
          }
          run.requireSuccess();
          return node.read("/etc/probe");
        });
  }

  private static void refused(PuppetRun run, String why) {
    assertEquals(1, run.status(), run::output);
    assertContains(run.output(), why);
  }

  /** Suspends the agent with a signal: it accepts connections and does not answer. */
  private void stall(boolean now) {
    String signal = now ? "STOP" : "CONT";
    host.run("systemctl", "kill", "--kill-whom=main", "-s", signal, "discovery").requireSuccess();
  }

  private void start() {
    host.run("systemctl", "kill", "--kill-whom=main", "-s", "CONT", "discovery");
    host.run("systemctl", "start", "discovery").requireSuccess();
    host.check("puppet_tcp", "passing");
  }
}
