package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request for another namespace, partition or peer never touches the objects of this cluster. */
class TenancyTest {
  private static final String READ = "/v1/health/service/consul";

  @AutoClose private static final RunningApi api = new RunningApi();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          peer=paris          | "peer" - cluster peering is not supported; omit "paris"
          partition=&ap=team  | Partitions are a Consul Enterprise feature
          partition=team      | "partition" - Partitions are a Consul Enterprise feature; omit "team"
          ap=team             | Partitions are a Consul Enterprise feature
          ns=team             | "ns" - Namespaces are a Consul Enterprise feature
          namespace=team      | Namespaces are a Consul Enterprise feature
          sameness-group=all  | Sameness groups are a Consul Enterprise feature
          sg=all              | Sameness groups are a Consul Enterprise feature
          """)
  void otherNamesAreRefused(String query, String why) {
    assertRefused(why, api.get(READ + "?" + query));
    assertRefused(why, api.put("/v1/kv/refused?" + query, "1"));
    assertRefused(why, api.put("/v1/agent/service/register?" + query, "{\"Name\": \"refused\"}"));
    assertStatus(404, api.get("/v1/kv/refused"));
    assertStatus(404, api.get("/v1/agent/service/refused"));
  }

  @Test
  void nodesBelongToAPartitionButToNoNamespace() {
    assertRefused("Partitions", api.get("/v1/catalog/nodes?partition=team"));
    assertStatus(200, api.get("/v1/catalog/nodes?ns=team"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Consul-Namespace", "X-Consul-Partition"})
  void headersCountAlsoIfTheAnswerIsCached(String header) {
    assertStatus(200, api.get(READ));
    assertRefused("Invalid header: \"" + header, api.send("GET", READ, "", header, "team"));
    assertStatus(200, api.send("GET", READ, "", header, "default"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ns=&partition=&peer=&sameness-group=", "ns=default&partition=Default"})
  void emptyAndDefaultNamesPass(String query) {
    assertEquals(api.get(READ).body(), api.get(READ + "?" + query).body());
    assertEquals("true", api.put("/v1/kv/accepted?" + query, "1").body());
  }

  private static void assertRefused(String why, HttpResponse<String> answer) {
    assertStatus(400, answer, why);
  }
}
