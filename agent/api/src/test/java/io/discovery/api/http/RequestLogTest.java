package io.discovery.api.http;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.telemetry.log.Logging;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** The log lines for requests, and for the changes that they make in the catalog. */
class RequestLogTest {
  private static final String REGISTER = "/v1/catalog/register";

  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  private List<String> logged(String what) {
    return lines.stream()
        .map(line -> line.substring(line.indexOf("] ") + 2).strip())
        .filter(line -> line.contains(what))
        .toList();
  }

  @Test
  void aRequestIsLoggedAtDebugWithPathStatusLatencyAndClient() {
    Runnable end = Logging.listen("debug", false, _ -> true, lines::add);
    try (RunningApi api = new RunningApi()) {
      api.get("/v1/health/service/of-the-request-log?passing");
      api.get("/v1/of-the-request-log/nothing");
    } finally {
      end.run();
    }
    List<String> requests = logged("of-the-request-log");
    assertEquals(2, requests.size(), lines.toString());
    assertTrue(
        requests
            .getFirst()
            .matches(
                "http: request finished method=GET path=/v1/health/service/of-the-request-log"
                    + " status=200 latency=[0-9.]+ms from=127\\.0\\.0\\.1:[0-9]+"),
        requests.getFirst());
    assertContains(requests.getLast(), " status=404 ");
  }

  @Test
  void tokensValuesAndEncryptionKeysAreNotLogged() {
    Runnable end = Logging.listen("trace", false, _ -> true, lines::add);
    try (RunningApi api = new RunningApi()) {
      api.get("/v1/kv/log/a?token=hush-1&%74oken=hush-2");
      api.send("GET", "/v1/agent/self", "", "X-Consul-Token", "hush-3");
      api.send("GET", "/v1/agent/self", "", "Authorization", "Bearer hush-4");
      api.put("/v1/kv/log/a", "hush-5");
      api.put("/v1/acl/destroy/hush-6", "");
      api.get("/v1/%61cl//info/hush-7");
      api.put("/v1/operator/keyring", "{\"Key\": \"hush-8\"}");
    } finally {
      end.run();
    }
    assertEquals(2, logged("path=/v1/kv/log/a").size(), lines.toString());
    assertLacks(lines.toString(), "hush");
  }

  @Test
  void controlCharactersInAPathAreEscaped() {
    Runnable end = Logging.listen("debug", false, _ -> true, lines::add);
    try (RunningApi api = new RunningApi()) {
      api.get("/v1/kv/one%0Atwo%1b%5b2J%20status=200");
    } finally {
      end.run();
    }
    assertEquals(
        1,
        logged("path=\"/v1/kv/one\\ntwo\\u001b[2J status=200\" status=400").size(),
        lines.toString());
  }

  @Test
  void changesThroughTheCatalogApiAreLoggedOnce() {
    String web =
        """
        {"Node":"of-the-log","Address":"10.0.0.9","Service":{"Service":"web","Port":80},
         "Check":{"CheckID":"up","Status":"%s","ServiceID":"web"}}
        """;
    Runnable end = Logging.listen("info", false, _ -> true, lines::add);
    try (RunningApi api = new RunningApi()) {
      api.put(REGISTER, web.formatted("passing"));
      api.put(REGISTER, web.formatted("passing"));
      api.put(REGISTER, web.formatted("critical"));
      api.put(REGISTER, web.formatted("critical").replace("80", "81"));
      String gone = "{\"Node\":\"of-the-log\",\"ServiceID\":\"web\"}";
      api.put("/v1/catalog/deregister", gone);
      api.put("/v1/catalog/deregister", gone);
    } finally {
      end.run();
    }
    assertEquals(
        List.of(
            "http: node registered id=of-the-log source=catalog_api",
            "http: service registered id=web node=of-the-log source=catalog_api",
            "http: check registered id=up node=of-the-log source=catalog_api",
            "http: service changed id=web node=of-the-log source=catalog_api",
            "http: service deregistered id=web node=of-the-log source=catalog_api"),
        logged("of-the-log"));
  }
}
