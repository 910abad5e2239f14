package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parts of Consul's API that only its tools use. */
class ConsulSurfaceTest {
  @AutoClose private static final RunningApi api = new RunningApi();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "catalog/connect/web",
        "catalog/gateway-services/web",
        "health/ingress/web",
        "health/connect/web?passing&filter=Service.Port==80"
      })
  void noServiceHasAProxyOrAGateway(String path) {
    HttpResponse<String> response = api.get("/v1/" + path);
    assertEquals("200 []", response.statusCode() + " " + response.body().strip());
    assertTrue(response.headers().firstValueAsLong("X-Consul-Index").orElse(0) > 0);
  }

  @Test
  void aServerSaysWhetherACachedReadWasAnsweredBefore() throws Exception {
    String request = "GET /v1/catalog/services?cached HTTP/1.1\r\nHost: localhost\r\n";
    String both = api.exchange(request + "\r\n" + request + "Connection: close\r\n\r\n");
    assertTrue(both.matches("(?s).*X-Cache: MISS\r\n.*X-Cache: HIT\r\nAge: 0\r\n.*"), both);
    assertEquals(Optional.empty(), api.get("/v1/catalog/services").headers().firstValue("X-Cache"));
  }

  @Test
  void theHostHasMemoryProcessorsAndADisk() {
    String host = api.get("/v1/agent/host").body();
    assertTrue(
        host.matches("(?s)\\{\"Memory\":\\{\"total\":[1-9].*\"CPU\":\\[\\{\"cpu\":.*"), host);
    assertTrue(host.matches("(?s).*\"Disk\":\\{\"path\":\"/\",\"total\":[1-9].*"), host);
  }
}
