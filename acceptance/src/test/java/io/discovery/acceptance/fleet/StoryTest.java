package io.discovery.acceptance.fleet;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A site as a user of puppet-consul sets it up: three servers that are joined by their addresses,
 * and a client that knows their short names. The manifest says nothing about certificates.
 */
@Tag("container")
@Tag("release")
class StoryTest extends Scenario {
  private static final String SITE =
      """
      node /^story-server/ {
        class { 'discovery':
          config_hash => {
            datacenter       => 'home',
            client_addr      => '0.0.0.0',
            node_name        => $facts['networking']['fqdn'],
            bootstrap_expect => 3,
            server           => true,
            data_dir         => '/opt/consul',
            ui_dir           => '/opt/consul/ui',
            recusors         => ['127.0.0.2'],
          },
        }
      }
      node /^story-master/ {
        class { 'discovery':
          datacenter  => 'home',
          client_addr => '0.0.0.0',
          node_name   => $facts['networking']['fqdn'],
          data_dir    => '/opt/consul',
          retry_join  => ['story-server-a', 'story-server-b', 'story-server-c'],
        }
        discovery::service { 'puppetmaster': port => '8140', tags => ['puppet'] }
        discovery::check { 'puppetmaster_tcp':
          interval   => '60',
          tcp        => 'localhost:8140',
          notes      => 'Puppetmasters listen on port 8140',
          service_id => 'puppetmaster',
        }
      }
      """;
  private static final String NAME = "puppetmaster.service.home.consul.";
  private static final String START =
      "systemd-run --collect --unit=httpd ruby -rsocket"
          + " -e 's = TCPServer.new(8140); loop { s.accept.close }'";

  private List<Node> servers;
  private Node master;

  @BeforeAll
  void boot() {
    Fleet fleet = Fleet.shared();
    Environment environment = fleet.server().environment("story").withoutLookups();
    environment.write("data/common.yaml", "--- {}\n");
    environment.write("manifests/site.pp", SITE);
    servers =
        Stream.of("a", "b", "c")
            .map(name -> closeAtEnd(fleet.node("story-server-" + name, environment)))
            .toList();
    master = closeAtEnd(fleet.node("story-master", environment));
  }

  @Test
  @Order(1)
  @Prerequisite
  void theServersAreJoinedByAddress() {
    for (Node server : servers) {
      PuppetRun run = server.puppet();
      assertTrue(run.changed(), run.output());
      assertContains(run.output(), "recusors");
    }
    List<String> addresses = servers.stream().map(Node::address).toList();
    Node first = servers.getFirst();
    assertContains(
        first.shell("discovery join " + String.join(" ", addresses)).requireSuccess().out(),
        "Successfully joined cluster by contacting 3 nodes.");
    first.dig("consul.service.home.consul.", "ANY", "all", it -> it.containsAll(addresses));
    first.dig("consul.service.home.consul.", "SRV", "all", it -> it.size() == 3);
  }

  @Test
  @Order(2)
  @Prerequisite
  void aRoleIsAllThatAServiceNeeds() {
    master.shell(START).requireSuccess();
    assertTrue(master.puppet().changed());
    awaitHealth("passing", List.of("1 1 8140 " + master.fqdn() + ".node.home.consul."));
    String members = master.run("discovery", "members").requireSuccess().out();
    assertEquals(4, members.lines().filter(line -> line.contains(" alive ")).count(), members);
  }

  @Test
  @Order(3)
  void theMachineUsesNoKey() {
    servers.getLast().awaitWrite("story", 200);
    assertEquals(403, master.status("root", "GET", "/v1/kv/story", ""));
    assertEquals(403, master.status("root", "PUT", "/v1/kv/story", "2"));
  }

  @Test
  @Order(4)
  void aStoppedProgramLeavesDnsAndReturns() {
    master.run("systemctl", "stop", "httpd").requireSuccess();
    awaitHealth("critical", List.of());
    master.shell(START).requireSuccess();
    awaitHealth("passing", List.of("1 1 8140 " + master.fqdn() + ".node.home.consul."));
  }

  private void awaitHealth(String status, List<String> answer) {
    master.check("puppetmaster_tcp", status);
    for (Node each : List.of(master, servers.getLast())) {
      each.dig(NAME, "SRV", "is " + answer, answer::equals);
    }
    Eventually.await(
        "the API has the instance",
        () -> master.http("/v1/health/service/puppetmaster").elements().size(),
        count -> count == 1);
  }
}
