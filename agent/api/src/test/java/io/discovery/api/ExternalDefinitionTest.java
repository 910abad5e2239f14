package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.model.ExternalDefinition;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The {@code Definition} of checks that an external monitor runs. */
class ExternalDefinitionTest {
  @AutoClose private static final RunningApi api = new RunningApi();

  private static HttpResponse<String> register(String node, String definition) {
    return api.put(
        "/v1/catalog/register",
        """
        {"Node": "%s", "Address": "192.0.2.9", "Service": {"Service": "printer"},
         "Check": {"CheckID": "c", "ServiceID": "printer", "Definition": %s}}\
        """
            .formatted(node, definition));
  }

  private static String checks(String node) {
    return api.get("/v1/health/node/" + node).body();
  }

  @Test
  void itIsAnsweredWithConsulsSpellingAndDurations() {
    register(
        "spelling",
        """
        {"http": "http://192.0.2.9/", "interval": "90s", "timeout": 2000000000,
         "header": {"X-A": ["1", "2"]}, "tlsskipverify": true}\
        """);
    String expected =
        """
        "Definition":{"Interval":"1m30s","Timeout":"2s","HTTP":"http://192.0.2.9/",\
        "TLSSkipVerify":true,"Header":{"X-A":["1","2"]}}\
        """;
    assertTrue(checks("spelling").contains(expected), checks("spelling"));
  }

  @Test
  void theInstancesOfAServiceHaveNoSecretsAndCannotBeWrittenBack() {
    register(
        "secret",
        "{\"HTTP\": \"http://u:s3cr3t@192.0.2.9/health?k=s3cr3t\", \"Body\": \"s3cr3t\"}");
    assertTrue(checks("secret").contains("u:s3cr3t@"), checks("secret"));
    String instances =
        api.get("/v1/health/service/printer").body().replace("\\u003chidden\\u003e", "X");
    assertContains(instances, "{\"HTTP\":\"http://X@192.0.2.9/health?X\",\"Body\":\"X\"}");
    assertStatus(400, register("secret", "{\"Body\": \"<hidden>\"}"));
  }

  @Test
  void theEmptyValuesThatAMonitorSendsBackAreNoChange() {
    register("same", "{\"TCP\": \"192.0.2.9:631\", \"Interval\": \"10s\"}");
    String before = checks("same");
    HttpResponse<String> again =
        register(
            "same",
            """
            {"Interval": "10s", "Timeout": "0s", "DeregisterCriticalServiceAfter": "", "HTTP": "",
             "Header": null, "Method": "", "TLSSkipVerify": false, "TCP": "192.0.2.9:631"}\
            """);
    assertStatus(200, again);
    assertEquals(before, checks("same"));
  }

  @Test
  void itOutlivesAChangeOfTheServicesTags() {
    register("tags", "{\"TCP\": \"192.0.2.9:631\"}");
    api.put(
        "/v1/catalog/register",
        """
        {"Node": "tags", "Address": "192.0.2.9", "Service": {"Service": "printer", "Tags": ["a"]}}\
        """);
    String expected = "[\"a\"],\"Type\":\"\",\"Definition\":{\"TCP\":\"192.0.2.9:631\"}";
    assertTrue(checks("tags").contains(expected), checks("tags"));
  }

  @Test
  void anInvalidOrOversizedDefinitionIsRefused() {
    String invalid = register("bad", "{\"Interval\": \"soon\"}").body();
    assertContains(invalid, "Definition.Interval: invalid duration");
    String large =
        register("bad", "{\"Body\": \"" + "x".repeat(ExternalDefinition.MAX_BYTES) + "\"}").body();
    assertContains(large, "write at most 65536");
    assertEquals("[]", checks("bad").strip());
  }
}
