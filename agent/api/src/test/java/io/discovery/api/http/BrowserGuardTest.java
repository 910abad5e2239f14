package io.discovery.api.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that a web page or a redirected check can cause. */
class BrowserGuardTest {
  @ParameterizedTest
  @CsvSource({
    "GET, localhost:8500, Accept: */*, 200",
    "GET, [::1]:8500, Accept: */*, 200",
    "GET, N1.example.lan., Accept: */*, 200",
    "GET, consul.service.consul:8500, Accept: */*, 200",
    "GET, rebound.example.test:8500, Accept: */*, 403",
    "GET, 127.0.0.1.example.test, Accept: */*, 403",
    "PUT, 127.0.0.1:8500, Origin: http://127.0.0.1:8500, 200",
    "PUT, 127.0.0.1:8500, Origin: http://127.0.0.1:8080, 403",
    "PUT, 127.0.0.1:8500, Origin: null, 403",
    "GET, 127.0.0.1, X-Discovery-Check: 1, 403",
    "PUT, 127.0.0.1, X-Discovery-Check: 1, 403"
  })
  void onlyRequestsForTheAgentsOwnSiteAreAnswered(
      String method, String host, String header, int status) throws IOException {
    try (RunningApi api = new RunningApi()) {
      api.put("/v1/kv/a", "cached");
      api.get("/v1/kv/a");
      String answer =
          api.exchange(
              "%s /v1/kv/a HTTP/1.1\r\nHost: %s\r\n%s\r\nConnection: close\r\n\r\n"
                  .formatted(method, host, header));
      assertTrue(answer.startsWith("HTTP/1.1 " + status), answer);
    }
  }
}
