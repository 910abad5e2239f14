package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.access.AccessConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts a {@link RunningApi} whose ACLs deny by default. */
public final class AclApi {
  /** The secret of its management token. */
  public static final String ADMIN = "11111111-1111-4111-8111-111111111111";

  private AclApi() {}

  /** Starts and bootstraps it. */
  public static RunningApi start() {
    RunningApi api =
        new RunningApi(
            new AccessConfig(
                true,
                Set.of(),
                List.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                AccessConfig.MAX_STALE,
                new AccessConfig.Acl(true, false, false, false, "", Map.of(), false),
                null));
    String body = "{\"BootstrapSecret\": \"" + ADMIN + "\"}";
    assertEquals(200, api.put("/v1/acl/bootstrap", body).statusCode());
    return api;
  }
}
