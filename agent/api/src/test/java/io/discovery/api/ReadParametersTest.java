package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.CommandFailure;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parameters of reads that old and new clients of Consul send. */
class ReadParametersTest {
  @AutoClose private final RunningApi api = new RunningApi();

  private String consistency(String query) {
    HttpResponse<String> answer = api.get("/v1/catalog/nodes?" + query);
    return answer.headers().firstValue("X-Consul-Effective-Consistency").orElse(answer.body());
  }

  @Test
  void dataThatIsOlderThanMaxStaleNeedsTheLeader() {
    api.catalog.lastContactMillis = 5_000;
    assertEquals("stale", consistency("max_stale=5s"));
    api.catalog.lastContactMillis = 5_001;
    assertEquals("leader", consistency("max_stale=5s"));
    api.catalog.current =
        CompletableFuture.failedStage(new CommandFailure(CommandFailure.Kind.NO_LEADER, "none"));
    assertEquals("No cluster leader", consistency("stale&max_stale=5s"));
    assertEquals("stale", consistency("stale&max_stale=6s"));
    assertEquals("stale", consistency("stale"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          catalog/nodes?wait=9223372036854ms                      | catalog/nodes
          catalog/nodes?wait=-1s                                  | catalog/nodes
          catalog/nodes?node-meta=consul-network-segment          | catalog/nodes
          catalog/nodes?node-meta=consul-network-segment:x&node-meta=consul-network-segment: | catalog/nodes
          catalog/nodes?datacenter=mars&dc=home&leader             | catalog/nodes
          health/service/consul?merge-central-config              | health/service/consul
          health/state/unknown                                    | health/state/critical
          """)
  void requestsHaveTheSameAnswer(String request, String plain) {
    HttpResponse<String> answer = api.get("/v1/" + request);
    assertStatus(200, answer);
    assertEquals(api.get("/v1/" + plain).body(), answer.body());
  }

  @Test
  void anIndentedAnswerEndsItsLastLine() {
    assertEquals("{\n    \"consul\": []\n}\n", api.get("/v1/catalog/services?pretty").body());
  }

  @Test
  void theLongNameOfDcIsNotIgnored() {
    assertTrue(api.get("/v1/catalog/nodes?datacenter=mars").body().contains("No path to"));
  }

  @Test
  void servicesAreListedInEachOfTheirSpellings() {
    for (String name : new String[] {"web", "Web"}) {
      api.put(
          "/v1/catalog/register",
          "{\"Node\": \"a\", \"Address\": \"::1\", \"Service\": {\"Service\": \"" + name + "\"}}");
    }
    assertEquals("{\"Web\":[],\"consul\":[],\"web\":[]}", api.get("/v1/catalog/services").body());
  }
}
