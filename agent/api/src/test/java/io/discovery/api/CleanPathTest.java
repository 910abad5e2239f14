package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A path that is not canonical is redirected to its canonical form, as in Consul 1.8.7. */
@Timeout(120)
class CleanPathTest {
  @AutoClose private static final RunningApi api = new RunningApi();

  @ParameterizedTest
  @CsvSource({
    "//v1/health/service/web?a=b&c=%20, /v1/health/service/web?a=b&c=%20",
    "/v1/health/service//web, /v1/health/service/web",
    "/v1/kv/../x, /v1/x",
    "/v1/kv/./x, /v1/kv/x",
    "/v1/kv/.., /v1",
    "/v1/kv/x//, /v1/kv/x/",
    "/v1/kv/x/., /v1/kv/x",
    "/v1/kv/x%2F%2Fy, /v1/kv/x/y",
    "/v1/kv/%2Fy, /v1/kv/y",
    "/v1/kv/x/%2e%2e/y, /v1/kv/y",
    "/v1/kv/x/.%2e/%C3%A4%20b%3F%23%25+, /v1/kv/%C3%A4%20b%3F%23%25%2B",
    "/../../v1/agent/self, /v1/agent/self",
    "//, /",
    "/.., /",
  })
  void aPathThatIsNotCanonicalIsRedirectedAndChangesNothing(String target, String location) {
    for (String method : new String[] {"GET", "PUT", "DELETE"}) {
      HttpResponse<String> response = api.send(method, target, method.equals("PUT") ? "x" : "");
      assertStatus(301, response);
      assertEquals(location, response.headers().firstValue("Location").orElse(""));
    }
    assertStatus(404, api.get("/v1/kv/?recurse"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/.hidden", "/v1/kv/a/...", "/v1/kv/a/..b/", "/v1/kv/a%2Fb"})
  void dotsAndSlashesInNamesAreKept(String target) {
    assertEquals("true", api.put(target, "x").body());
    assertEquals("x", api.get(target + "?raw").body());
    assertEquals("true", api.send("DELETE", target, "").body());
  }
}
