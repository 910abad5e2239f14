package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;

/** Starts a {@link RunningApi} whose ACLs deny by default. */
public final class AclApi {
  /** The secret of its management token. */
  public static final String ADMIN = "11111111-1111-4111-8111-111111111111";

  private AclApi() {}

  /** Starts and bootstraps it. */
  public static RunningApi start() {
    RunningApi api = new RunningApi(RunningApi.DENYING);
    String body = "{\"BootstrapSecret\": \"" + ADMIN + "\"}";
    assertStatus(200, api.put("/v1/acl/bootstrap", body));
    return api;
  }
}
