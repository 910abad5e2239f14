package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.util.List;

/**
 * Clusters from manifests that do not mention TLS or access. These steps run on machines that
 * another test has finished with, because booting and enrolling a machine takes longer than they
 * do.
 */
final class DefaultClusters {
  private DefaultClusters() {}

  /** As in the module's README. The server's configuration does not name the new machine. */
  static void aClientAgentJoins(Fleet fleet, Node client, Node server) {
    Environment environment = fleet.server().environment("default_client");
    environment.write(
        "manifests/site.pp",
        """
        class { 'discovery': datacenter => 'home', servers => ['%s'] }
        discovery::service { 'web': port => 80 }
        """
            .formatted(server.fqdn()));
    apply(environment, client);
    server.dig("web.service.discovery.", "SRV", "answered", answer -> answer.size() == 1);
    client.awaitWrite("default", 403);
    assertEquals(403, client.status("root", "GET", "/v1/kv/puppet/common", ""));
    assertEquals(403, register(client, "daemon"));
    client.run("usermod", "-aG", "discovery", "daemon").requireSuccess();
    assertEquals(200, register(client, "daemon"));
    client.run("systemctl", "stop", "discovery").requireSuccess();
  }

  /** Servers without {@code retry_join} form their cluster after {@code discovery join}. */
  static void serversAreJoinedByHand(Fleet fleet, Node first, Node second) {
    Environment environment = fleet.server().environment("default_servers");
    environment.write(
        "manifests/site.pp",
        """
        class { 'discovery':
          config_hash => {
            datacenter       => 'home',
            client_addr      => '0.0.0.0',
            node_name        => $facts['networking']['fqdn'],
            bootstrap_expect => 2,
            server           => true,
            data_dir         => '/opt/discovery',
          },
        }
        """);
    for (Node each : List.of(first, second)) {
      each.run("systemctl", "stop", "discovery").requireSuccess();
      // A server that had a leader would return to its last good configuration.
      each.run("find", "/var/lib/discovery", "-mindepth", "1", "-delete").requireSuccess();
      apply(environment, each);
    }
    assertEquals(403, first.status("nobody", "PUT", "/v1/agent/join/" + second.fqdn(), ""));
    first.run("discovery", "join", second.fqdn()).requireSuccess();
    onlyRootUsesKeys(second);
    Eventually.await(
        "another host may not write",
        () -> second.http().put("/v1/kv/default", "").status(),
        status -> status == 403);
  }

  private static void apply(Environment environment, Node node) {
    environment.write("data/common.yaml", "--- {}\n");
    assertTrue(node.puppet("--environment", environment.name()).changed());
    assertTrue(node.read("/etc/discovery/agent.json").contains("\"negotiate\": true"));
  }

  private static void onlyRootUsesKeys(Node node) {
    node.awaitWrite("default", 200);
    assertEquals(403, node.status("nobody", "GET", "/v1/kv/default", ""));
    assertEquals(403, node.status("nobody", "PUT", "/v1/kv/default", ""));
    assertEquals(403, register(node, "nobody"));
  }

  private static int register(Node node, String user) {
    return node.status(user, "PUT", "/v1/agent/service/register", "{\"Name\": \"x\"}");
  }
}
