package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;

/** The report processor {@code discovery_expected} in the Puppet server, whose host is the node. */
final class ExpectedServices {
  private ExpectedServices() {}

  static void stayAfterARunThatChangesAnotherResource(PuppetServer server) {
    Node host = server.node();
    Environment environment = server.environment("expected");
    environment.replace(
        "site-modules/profile/manifests/puppetserver.pp",
        "class profile::puppetserver {",
        "class profile::puppetserver { notify { 'another resource': }");
    assertTrue(host.puppet("--environment", environment.name()).changed());
    String report = host.read("/var/cache/puppet/state/last_run_report.yaml");
    assertFalse(report.contains("service_puppet.json"), "the report omits unchanged resources");
    String stored =
        host.run("discovery", "kv", "get", "discovery/expected/" + host.fqdn()).output();
    assertEquals(List.of("puppet", "puppet-agent"), stored.strip().lines().toList());
  }
}
