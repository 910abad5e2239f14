package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DefinitionsWaitTest {
  @AutoClose private final RunningApi api = new RunningApi();

  @Test
  void whileTheFilesAreOverdueOnlyServicesAndChecksAreRefused() {
    api.info.definitionsLoaded = false;
    for (String path :
        List.of(
            "services",
            "service/web",
            "checks",
            "check/web/history",
            "health/service/name/web",
            "why/web")) {
      assertEquals(503, api.get("/v1/agent/" + path).statusCode(), path);
    }
    assertStatus(200, api.get("/v1/agent/self"));
    assertTrue(api.get("/v1/agent/cluster").body().contains("\"Starting\":true"));

    api.info.definitionsLoaded = true;
    assertStatus(200, api.get("/v1/agent/services"));
  }
}
