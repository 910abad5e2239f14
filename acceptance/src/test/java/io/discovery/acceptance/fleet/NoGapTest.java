package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No order of Puppet's changes causes an outage or a wrong answer. */
@Tag("container")
class NoGapTest {
  private static final String WEB = "web.service.discovery.";
  private static final String PROFILE = "site-modules/profile/manifests/web.pp";

  private static final String MOVED =
      """
        exec { '/bin/sleep 3':
          require => File['/etc/discovery/puppet.d'],
        }
        -> file { '/etc/discovery/puppet.d/moved_web.json':
          owner  => 'root',
          group  => 'discovery',
          mode   => '0640',
          source => 'puppet:///modules/profile/web.json',
        }
      """;

  private final Fleet fleet = Fleet.shared();

  @Test
  void aServiceIsInDnsFromItsFirstRunOnAndWhileItsDefinitionMoves() {
    Environment environment = fleet.server().environment("no_gap").withoutLookups();
    try (Node node = fleet.node("mover", environment)) {
      assertNoEarlyAnswerOnFirstRun(environment, node);
      assertNoGapWhileDefinitionMoves(environment, node);
    }
  }

  private static void assertNoEarlyAnswerOnFirstRun(Environment environment, Node node) {
    environment.webServer("mover");
    DnsLoop loop = node.ask("web", 80);
    assertTrue(node.puppet().changed());
    answered(node);
    List<DnsLoop.Answer> result = loop.end();
    assertEquals("refused", result.getFirst().result());
    assertEquals(List.of(), result.stream().filter(DnsLoop.Answer::wrong).toList());
  }

  private static void assertNoGapWhileDefinitionMoves(Environment environment, Node node) {
    DnsLoop loop = node.ask("web", 80);
    environment.replace(
        PROFILE,
        "discovery::service { 'web':",
        "discovery::service { 'website':\n    id => 'web',\n    service_name => 'web',");
    node.puppet().requireSuccess();

    // The new title has another file name: Puppet purges the old file and writes the new one
    // seconds later.
    String definition = "/etc/discovery/puppet.d/service_web.json";
    environment.write("site-modules/profile/files/web.json", node.read(definition));
    String profile = environment.read(PROFILE);
    int begin = profile.indexOf("  discovery::service {");
    int end = profile.indexOf("  discovery::check {");
    environment.write(PROFILE, profile.substring(0, begin) + MOVED + profile.substring(end));
    assertTrue(node.puppet().changed());
    assertNotEquals(0, node.run("test", "-e", definition).status());
    int moved = loop.result().size();
    Eventually.awaitTrue("the loop goes on for a second", () -> loop.result().size() > moved + 200);
    List<DnsLoop.Answer> result = loop.end();
    assertEquals(List.of(), result.stream().filter(answer -> !answer.answered()).toList());
    assertEquals(List.of(), result.stream().filter(DnsLoop.Answer::wrong).toList());
  }

  @Test
  void aServiceDefinedBeforeItsPackageIsInstalledIsNotInDnsBeforeItListens() {
    Environment environment = fleet.server().environment("early").withoutLookups();
    environment.data("early", "role: role::machine\n");
    try (Node node = fleet.node("early", environment)) {
      assertTrue(node.puppet().changed());
      assertNoEarlyAnswerWithLatePackage(environment, node);
    }
  }

  private static void assertNoEarlyAnswerWithLatePackage(Environment environment, Node node) {
    DnsLoop loop = node.ask("web", 80);
    // The worst order, without a check that would delay the announcement.
    environment.write(
        PROFILE,
        """
        class profile::web {
          discovery::service { 'web': port => 80 }
          -> package { 'nginx': ensure => installed }
          -> service { 'nginx': ensure => running, enable => true }
        }
        """);
    environment.webServer("early");
    assertTrue(node.puppet().changed());
    answered(node);
    List<DnsLoop.Answer> result = loop.end();
    assertEquals(List.of(), result.stream().filter(DnsLoop.Answer::wrong).toList());
    assertTrue(result.stream().anyMatch(answer -> answer.port().equals("open")));
  }

  private static void answered(Node node) {
    node.dig(WEB, "SRV", "answered", answer -> !answer.isEmpty());
  }
}
