package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Endpoints that Consul has added after 1.8, with the shapes of its source. */
@Timeout(120)
class LaterEndpointsTest {
  private static final String USAGE = "/v1/operator/usage";

  @AutoClose private final RunningApi api = new RunningApi();

  @Test
  void theVersionIsThatOfTheAgentAndOfItsMember() {
    assertEquals(
        "{\"BuildDate\":\"\",\"FIPS\":\"\",\"HumanVersion\":\"0.1.0\",\"SHA\":\"abc\"}",
        api.get("/v1/agent/version").body());
    assertTrue(api.get("/v1/agent/self").body().contains("\"build\":\"0.1.0:abc\""));
  }

  @Test
  void theStateOfAnUnhealthyClusterHasStatus200() {
    String state = assertStatus(200, api.get("/v1/operator/autopilot/state"));
    String server =
        """
        "id-%1$d":{"ID":"id-%1$d","Name":"server%1$d","Address":"10.0.0.%1$d:8300",\
        "NodeStatus":"%2$s","Version":"0.1.0","LastContact":"20ms","LastIndex":7,"Healthy":%3$b,\
        "ReadReplica":false,"Status":"%4$s","Meta":{},"NodeType":"voter"}\
        """;
    assertEquals(
        """
        {"Healthy":false,"FailureTolerance":0,"OptimisticFailureTolerance":0,"Servers":{%s,%s,%s},\
        "Leader":"id-1","Voters":["id-1","id-2"]}\
        """
            .formatted(
                server.formatted(1, "alive", true, "leader"),
                server.formatted(2, "alive", true, "voter"),
                server.formatted(3, "failed", false, "non-voter")),
        state.replaceAll("\"(LastTerm\":\\d+|StableSince\":\"[-0-9T:]+Z\"),", ""));
  }

  private void register(String node) {
    String body =
        "{\"Node\":\"%s\",\"Address\":\"10.0.0.9\",\"Service\":{\"Service\":\"web\"}}"
            .formatted(node);
    assertStatus(200, api.put("/v1/catalog/register", body));
  }

  @Test
  void usageCountsTheServersButDoesNotBillThem() {
    register("a");
    register("b");
    String expected =
        """
        {"Usage":{"home":{"Services":2,"ServiceInstances":3,"ConnectServiceInstances":\
        {"api-gateway":0,"connect-native":0,"connect-proxy":0,"ingress-gateway":0,"mesh-gateway":0,\
        "terminating-gateway":0},"BillableServiceInstances":2}},"Index":\
        """;
    for (String query : List.of("", "?global", "?stale")) {
      String body = api.get(USAGE + query).body();
      assertTrue(body.startsWith(expected), body);
    }
  }

  @Test
  void usageBlocksUntilAnInstanceChanges() {
    String index = api.get(USAGE).headers().firstValue("X-Consul-Index").orElseThrow();
    assertStatus(200, api.get(USAGE + "?wait=1ms&index=" + index));
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", USAGE + "?index=" + index, "");
    api.put("/v1/kv/other", "1");
    assertFalse(waiting.isDone());
    register("a");
    assertTrue(waiting.join().body().contains("\"BillableServiceInstances\":1"));
  }
}
