package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;

import io.discovery.backend.access.AccessConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Coordinates with ACLs. */
class CoordinateAccessTest {
  @Test
  void aNodeThatTheTokenMayNotReadIsDeniedRatherThanAbsent() {
    AccessConfig.Acl deny = new AccessConfig.Acl(true, false, false, false, "", Map.of(), false);
    try (RunningApi api = new RunningApi(RunningApi.access(true, deny))) {
      assertStatus(
          403,
          api.send(
              "GET", "/v1/coordinate/node/" + RunningApi.NODE, "", "X-Consul-Token", "anonymous"));
    }
  }
}
