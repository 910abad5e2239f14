package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.access.AccessConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Coordinates with ACLs. */
class CoordinateAccessTest {
  @Test
  void aNodeThatTheTokenMayNotReadIsDeniedRatherThanAbsent() {
    AccessConfig.Acl deny = new AccessConfig.Acl(true, false, false, false, "", Map.of(), false);
    try (RunningApi api =
        new RunningApi(
            new AccessConfig(
                true,
                Set.of(),
                List.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                AccessConfig.MAX_STALE,
                deny,
                null))) {
      assertEquals(
          403,
          api.send(
                  "GET",
                  "/v1/coordinate/node/" + RunningApi.NODE,
                  "",
                  "X-Consul-Token",
                  "anonymous")
              .statusCode());
    }
  }
}
