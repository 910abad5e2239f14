package io.discovery.expected;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import io.discovery.command.VerbRun;
import io.discovery.fixtures.Await;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpectedFeatureTest {
  private static final String WEB = "/v1/health/service/web";

  private final ExpectedFeature feature = new ExpectedFeature();

  @TempDir Path data;

  private static void submit(FeatureAgent agent, Command command) {
    Await.result(agent.parts().catalog().submit(command));
  }

  private static void start(FeatureAgent agent, String node, String service) {
    submit(
        agent,
        new Command.Register(
            Node.ofAgent(node, node, "192.0.2.1"),
            false,
            List.of(Service.of(service, service, 80)),
            List.of(Samples.alive())));
    submit(agent, new ExpectedCommands.Declare(node, List.of(service), false));
  }

  private static void startAndShutDown(FeatureAgent agent, String node, String service) {
    start(agent, node, service);
    submit(agent, new Command.DeregisterNode(node));
  }

  private VerbRun run(FeatureAgent agent, String words) {
    return VerbRun.of(feature, words, agent.addressOption());
  }

  @Test
  void anAbsentInstanceIsShownOnRequestUntilItsMachineIsRetired() {
    try (FeatureAgent agent = new FeatureAgent(feature, data)) {
      startAndShutDown(agent, "web1", "web");
      assertEquals("[]", agent.get(WEB).strip());
      assertTrue(agent.get(WEB + "?include-absent").contains("Absent: the machine is shut down"));
      assertEquals("[]", agent.get(WEB + "?include-absent&tag=other").strip());
      assertStatus(400, agent.api.send("GET", WEB + "?include-absent&passing", ""));
      assertEquals(Map.of("web", 1.0), agent.metric(ExpectedFeature.ABSENT));
      assertTrue(run(agent, "retire -list").succeeds().contains("web1"));

      assertEquals("Retired web1.\n", run(agent, "retire web1").succeeds());
      assertEquals("[]", agent.get(WEB + "?include-absent").strip());
      assertEquals("No instance is absent.\n", run(agent, "retire -list").succeeds());
    }
  }

  @Test
  void aRunningOrUnknownMachineIsNotRetired() {
    try (FeatureAgent agent = new FeatureAgent(feature, data)) {
      start(agent, "web1", "web");
      run(agent, "retire web1").fails(1, "its agent is running", "discovery leave");
      run(agent, "retire web2").fails(1, "discovery retire -list");
      run(agent, "retire web1 -list").fails(2, "either node names or -list");
    }
  }

  @Test
  void pruningRetiresAMachineThatGossipHasForgotten() {
    try (FeatureAgent agent = new FeatureAgent(feature, data)) {
      startAndShutDown(agent, "web1", "web");
      agent.put("/v1/agent/force-leave/web1?prune", "");
      assertEquals(Map.of(), agent.metric(ExpectedFeature.ABSENT));
    }
  }

  @Test
  void aListIsMarkedAsFilteredOnlyIfOneOfItsOwnInstancesIsHidden() {
    try (FeatureAgent agent = FeatureAgent.withAcls(feature, data)) {
      String[] token = {
        "X-Consul-Token",
        agent.token("service 'web' { policy = 'read' } node 'web1' { policy = 'read' }")
      };
      startAndShutDown(agent, "web1", "web");
      for (String service : List.of("db", "web")) {
        startAndShutDown(agent, "hidden-" + service, service);
        HttpResponse<String> answer = agent.api.send("GET", WEB + "?include-absent", "", token);
        assertEquals(
            service.equals("web"),
            answer.headers().firstValue("X-Consul-Results-Filtered-By-ACLs").isPresent());
        for (String body :
            List.of(
                answer.body(), agent.api.send("GET", "/v1/expected/absent", "", token).body())) {
          assertTrue(body.contains("web1") && !body.contains("hidden"), body);
        }
      }
      assertStatus(403, agent.api.send("PUT", "/v1/expected/retire/web1", "", token));
    }
  }
}
