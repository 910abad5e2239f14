package io.discovery.acceptance.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.PuppetAuthority;
import io.discovery.acceptance.Servers;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Real agents answer as the OpenAPI description that they serve says. */
class OpenApiAnswersTest {
  /** Only an agent may ask, over its connection to a server; an HTTP client gets 403. */
  private static final Set<String> OPERATIONS_WITHOUT_SUCCESS =
      Set.of("get /v1/external/runner/{node}");

  /** The answer of that operation, and the activity that a server records only after a minute. */
  private static final Set<String> SCHEMAS_NOT_SEEN =
      Set.of(
          "ExternalAssignments",
          "ExternalAssignmentsItem",
          "ExternalAssignmentsKnown",
          "HistoryRecorderInterval");

  private static final String OLD_KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String NEW_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

  @Test
  void everyOperationAnswersAsDescribed() throws IOException {
    Path home = Distribution.directory("openapi");
    Description description;
    try (Agent agent = securedServer(home)) {
      description = new Description(agent.ready().http().text("/v1/agent/openapi"));
      CheckedClient anonymous = new CheckedClient(description, agent, Map.of());
      String secret = UUID.randomUUID().toString();
      anonymous.put("acl/bootstrap", "{'BootstrapSecret': '" + secret + "'}");
      CheckedClient api = anonymous.with("X-Consul-Token", secret);
      api.put("agent/token/agent", "{'Token': '" + secret + "'}");
      new CoreRequests(api).run();
      new FeatureRequests(api, home).run();
    }
    severalServers(description);
    assertEquals(
        OPERATIONS_WITHOUT_SUCCESS,
        description.operationsLeft(),
        "add a request for each new operation");
    description.schemasLeft().removeAll(SCHEMAS_NOT_SEEN);
    assertEquals(
        Set.of(), description.schemasLeft(), "add requests whose bodies or answers have these");
  }

  /** With tokens and a certificate, so that it manages the gossip key; and with a Puppet run. */
  private static Agent securedServer(Path home) throws IOException {
    PuppetAuthority authority = new PuppetAuthority(home);
    authority.issue("nodea");
    Files.copy(
        Path.of("../agent/dist/src/test/resources/io/discovery/dist/summaries/changed-7.23.yaml"),
        home.resolve("last_run_summary.yaml"));
    Files.writeString(home.resolve("changed_resources"), "Service[nginx]\tProfile::Web\n");
    Files.writeString(
        Files.createDirectories(home.resolve("conf.d")).resolve("agent.json"),
        """
        {%s, "verify_incoming": true, "verify_outgoing": true, "server_certnames": ["nodea"],
         "acl": {"enabled": true, "default_policy": "deny"}, "ui": true,
         "verify_server_hostname": true,
         "snapshots": {"every": "5s", "keep": 100}, "puppet_state_dir": "%2$s",
         "template_helper": {"rendered_dir": "%2$s/rendered", "state_dir": "%2$s/state",
                             "socket": "%2$s/helper"},
         "policies": [{"name": "web", "certnames": ["web1"], "rules": "operator = \\"read\\""}]}
        """
            .formatted(authority.configuration("nodea"), home));
    return Agent.server(home);
  }

  private static void severalServers(Description description) throws IOException {
    String keys =
        "\"encrypt\": \"%s\", \"autopilot\": {\"cleanup_dead_servers\": false}".formatted(OLD_KEY);
    try (Servers servers = new Servers("openapi-cluster", 3, 3, _ -> keys).withRaftMultiplier(5)) {
      List.of(servers.start(), servers.start(), servers.start()).forEach(Agent::ready);
      CheckedClient api = new CheckedClient(description, servers.all().getFirst(), Map.of());
      api.put("agent/join/127.0.0.2:" + servers.gossipPort());
      api.await("operator/keyring", "\"NumNodes\":3");
      keyring(api, "POST", NEW_KEY);
      keyring(api, "PUT", NEW_KEY);
      keyring(api, "DELETE", OLD_KEY);
      api.get("operator/probe?node=server2");

      otherDatacenter(api, servers.serverPort());
      api.await("POST", "operator/raft/transfer-leader", "true");
      api.await("PUT", "operator/raft/transfer-leader", "true");
      servers.all().getLast().kill();
      api.await("agent/members", "\"Status\":4");
      api.await("operator/raft/configuration", "\"Leader\":true");
      api.await("DELETE", "operator/raft/peer?address=127.0.0.3:" + servers.serverPort(), "");
      api.put("agent/force-leave/server3?prune");

      new CheckedClient(description, servers.all().get(1), Map.of())
          .await("PUT", "agent/leave?force", "");
      api.put("agent/restart");
      api.agent().kill();
    }
  }

  /** A member of a busy machine may answer too late. */
  private static void keyring(CheckedClient api, String method, String key) {
    Eventually.await(
        "all members change their keys",
        () -> api.exchange(method, "operator/keyring", "{\"Key\": \"" + key + "\"}"),
        reply -> reply.status() == 200);
  }

  private static void otherDatacenter(CheckedClient api, int serverPort) throws IOException {
    Path directory = Distribution.directory("openapi-paris");
    String keys =
        """
        "server": true, "bootstrap_expect": 1, "datacenter": "paris", "node_name": "paris1",
        "bind_addr": "127.0.0.4", "retry_join_wan": ["127.0.0.1"]
        """;
    try (Agent paris = Agent.withKeys(directory, serverPort, Ports.free(), keys)) {
      paris.ready();
      api.await("PUT", "agent/join/127.0.0.4:" + serverPort + "?wan", "");
      api.await("operator/datacenters", "paris1");
      api.await("catalog/nodes?dc=paris&stale", "paris1");
      api.delete("operator/datacenters/paris");
    }
  }

  @Test
  void aWrongDescriptionIsNoticed() throws IOException {
    try (Agent agent = Agent.server("openapi-wrong")) {
      String text = agent.http().get("/v1/agent/openapi").body();
      new CheckedClient(new Description(text), agent, Map.of())
          .await("catalog/nodes?stale", "nodea");
      Map.of(
              "\"Address\"",
              "\"Host\"",
              "\"integer\",\"format\":\"int64\"",
              "\"string\"",
              "X-Consul-Knownleader",
              "X-Leader",
              "\"name\":\"stale\"",
              "\"name\":\"old\"")
          .forEach((right, wrong) -> {
            CheckedClient api =
                new CheckedClient(new Description(text.replace(right, wrong)), agent, Map.of());
            assertThrows(AssertionError.class, () -> api.get("catalog/nodes?stale"), wrong);
          });
    }
  }
}
