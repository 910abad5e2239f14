package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Prometheus 3 filters the services on a client agent, also those of another datacenter. */
class RemoteFiltersTest {
  private static final String BY_TAG = "&stale=&filter=%22metrics%22+in+ServiceTags";
  private static final String BY_NODE = "&stale=&filter=NodeMeta.stage+%3D%3D+prod";

  private final List<Agent> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(Agent::kill);
  }

  private Agent agent(String node, String datacenter, int serverPort, int gossipPort, String keys) {
    String all =
        "\"node_name\": \"%s\", \"datacenter\": \"%s\", \"bind_addr\": \"127.0.0.1\", %s"
            .formatted(node, datacenter, keys);
    Agent agent =
        Agent.withKeys(Distribution.directory("filters-" + node), serverPort, gossipPort, all);
    started.add(agent);
    return agent;
  }

  private static String serverWith(int otherPort) {
    return "\"server\": true, \"bootstrap_expect\": 1, \"retry_join_wan\": [\"127.0.0.1:%d\"]"
        .formatted(otherPort);
  }

  private static void register(Agent server, String stage, String service, String tag)
      throws IOException {
    server
        .http()
        .put(
            "/v1/catalog/register",
            """
            {"Node": "external", "Address": "192.0.2.1", "NodeMeta": {"stage": "%s"},
             "Service": {"Service": "%s", "Tags": ["%s"]}}
            """
                .formatted(stage, service, tag))
        .requireSuccess();
  }

  /** Follows the answer with blocking queries until it has these services. */
  private static void follow(Agent client, String target, List<String> services) {
    long[] index = {0};
    Eventually.awaitEqual(
        services,
        () -> {
          Http.Reply reply = client.http().get(target + "&wait=2s&index=" + index[0]);
          boolean changed = reply.requireSuccess().index() != index[0];
          index[0] = reply.index();
          return changed ? reply.json().names() : List.of("unchanged");
        });
  }

  @Test
  void aClientAgentFiltersTheServicesOfBothDatacenters() throws IOException {
    int parisPort = Ports.free();
    int romePort = Ports.free();
    int gossipPort = Ports.free();
    Agent paris = agent("p", "paris", parisPort, gossipPort, serverWith(romePort));
    Agent rome = agent("r", "rome", romePort, Ports.free(), serverWith(parisPort));
    String join = "\"retry_join\": [\"127.0.0.1:%d\"]".formatted(gossipPort);
    Agent client = agent("c", "paris", Ports.free(), Ports.free(), join);
    started.forEach(Agent::ready);

    for (Agent server : List.of(paris, rome)) {
      String name = server.equals(paris) ? "paris" : "rome";
      String services = "/v1/catalog/services?dc=" + name;
      register(server, "test", name, "metrics");
      register(server, "test", "db", "plain");
      follow(client, services + BY_TAG, List.of(name));
      follow(client, services + BY_NODE, List.of());

      long before = client.http().get(services + BY_NODE).index();
      register(server, "prod", "db", "plain");
      follow(client, services + BY_NODE, List.of("db", name));
      assertTrue(client.http().get(services + BY_NODE).index() > before);
      register(server, "prod", "db", "metrics");
      follow(client, services + BY_TAG, List.of("db", name));
      assertEquals(400, client.http().get(services + BY_TAG + "&peer=oslo").status());
    }

    paris.kill();
    follow(client, "/v1/catalog/services?dc=paris" + BY_TAG, List.of("db", "paris"));
  }
}
