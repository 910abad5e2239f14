package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Decisions of operators about services, and their effect on queries for healthy instances. */
@Timeout(120)
class InterventionEndpointsTest {
  @AutoClose private final RunningApi api = new RunningApi();

  private static String times(String body) {
    return body.replaceAll("\"\\d{4}-[^\"]*Z\"", "TIME");
  }

  @Test
  void interventionsAreListedUntilTheyEnd() {
    api.put("/v1/agent/service/register", "{\"Name\": \"web\"}");
    api.put("/v1/agent/maintenance?enable=true&reason=new%20disk&author=alice&for=30m", "");
    api.put("/v1/agent/service/maintenance/web?enable=true&reason=", "");
    api.put("/v1/agent/service/weight/web?enable=true&weight=3", "");
    String node =
        "{\"Kind\":\"maintenance\",\"ServiceID\":\"\",\"Weight\":0,\"Reason\":\"new disk\","
            + "\"Author\":\"alice\",\"Since\":TIME,\"Until\":TIME}";
    String weight =
        "{\"Kind\":\"weight\",\"ServiceID\":\"web\",\"Weight\":3,\"Reason\":\"\",\"Author\":\"\","
            + "\"Since\":TIME,\"Until\":\"\"}";
    String web = weight.replace("weight\"", "maintenance\"").replace("3", "0");
    assertEquals(
        "[" + node + "," + web + "," + weight + "]",
        times(api.get("/v1/agent/interventions").body()).strip());
    api.put("/v1/agent/maintenance?enable=false", "");
    api.put("/v1/agent/service/maintenance/web?enable=false", "");
    api.put("/v1/agent/service/weight/web?enable=false", "");
    assertEquals("[]", api.get("/v1/agent/interventions").body().strip());
  }

  @ParameterizedTest
  @CsvSource({
    "service/maintenance/web, _service_maintenance:web",
    "maintenance, _node_maintenance"
  })
  void deregisteringItsCheckEndsAMaintenance(String maintenance, String check) {
    api.put("/v1/agent/service/register", "{\"Name\": \"web\"}");
    assertStatus(200, api.put("/v1/agent/" + maintenance + "?enable=true", ""));

    assertStatus(200, api.put("/v1/agent/check/deregister/" + check, ""));

    assertEquals("[]", api.get("/v1/agent/interventions").body().strip());
  }

  /** Monitoring relies on this word: a service in maintenance must not raise an alert. */
  @ParameterizedTest
  @ValueSource(strings = {"service/maintenance/web", "maintenance"})
  void theHealthOfAServiceInMaintenanceIsMaintenance(String maintenance) {
    api.put("/v1/agent/service/register", "{\"Name\": \"web\", \"Check\": {\"TTL\": \"9s\"}}");
    for (String form : new String[] {"id", "name"}) {
      String health = "/v1/agent/health/service/" + form + "/web?format=text";
      assertEquals("critical", api.get(health).body());
      api.put("/v1/agent/" + maintenance + "?enable=true", "");
      HttpResponse<String> answer = api.get(health);
      assertStatus(503, answer);
      assertEquals("maintenance", answer.body());
      assertEquals("maintenance", answer.headers().firstValue("X-Consul-Reason").orElse(""));
      api.put("/v1/agent/" + maintenance + "?enable=false", "");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "maintenance, 400, Missing value for enable",
    "maintenance?enable=maybe, 400, Invalid value for enable",
    "maintenance?enable=true&for=soon, 400, Invalid ?for= value: \"soon\" is not a positive"
        + " duration; write 30m",
    "maintenance?enable=true&for=0s, 400, Invalid ?for= value: \"0s\" is not a positive duration",
    "maintenance?enable=true&reason=a%0Ab, 400, Invalid reason: write one line",
    "service/maintenance/?enable=true, 400, Missing service ID",
    "service/maintenance/nobody?enable=true, 404, unknown service",
    "service/weight/web?enable=true, 400, Missing or invalid weight",
    "service/weight/web?enable=true&weight=70000, 400, Missing or invalid weight"
  })
  void invalidRequestsAreRefused(String target, int status, String beginning) {
    HttpResponse<String> answer = api.send("PUT", "/v1/agent/" + target, "");
    assertStatus(status, answer);
    assertTrue(answer.body().startsWith(beginning), answer.body());
  }

  @Test
  void unhealthyInstancesReturnedForProtectionAreMarked() {
    for (String node : new String[] {"a", "b", "c"}) {
      String status = node.equals("a") ? "passing" : "critical";
      api.put(
          "/v1/catalog/register",
          """
          {"Node": "%s", "Address": "10.0.0.1",
           "Service": {"Service": "db", "Meta": {"protect_threshold": "50"}},
           "Check": {"CheckID": "tcp", "Name": "tcp", "ServiceID": "db", "Status": "%s"}}
          """
              .formatted(node, status));
    }
    String all = api.get("/v1/health/service/db?passing").body();
    assertEquals(3, all.split("\"Node\":\\{", -1).length - 1, all);
    assertEquals(2, all.split("\"Protected\":true", -1).length - 1, all);
    String plain = api.get("/v1/health/service/db").body();
    assertEquals(-1, plain.indexOf("Protected"), plain);
  }
}
