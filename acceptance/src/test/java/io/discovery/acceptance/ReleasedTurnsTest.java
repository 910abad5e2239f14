package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This version opens the turns, pauses, external services and templated policies of 0.3.0. */
@Tag("main-job")
class ReleasedTurnsTest {
  private static final String MANAGEMENT = "?token=ce73dbb0-e213-48cf-afe1-47d44d314c65";
  private static final String SHOP = "?token=33333333-3333-4333-8333-333333333333";
  private static final String FAILED_TURN = "a701bc61-6433-405b-a9db-4d964ffb5c72";
  private static final String PENDING_TURN = "9742571c-42df-4529-865f-5246f80933ba";
  private static final String STATUS = "/v1/rolling/status";

  private final Path directory = ReleasedData.unpack("server-0.3.0");

  @Test
  void everyFeatureContinuesWhereItWas() throws IOException {
    try (Agent agent = Agent.server(directory).ready()) {
      Http http = agent.http();
      turns(http);
      pause(http);
      externalServices(http);
      templatedPolicies(http);
    }
  }

  private static Json read(Http http, String path) {
    return ReleasedData.read(http, path + MANAGEMENT);
  }

  private static Json rollout(Http http, String service) {
    return read(http, STATUS).get("Rollouts").where("Service", service);
  }

  private static void turns(Http http) {
    // The directory is from another boot, after which a failed turn is checked once more.
    Eventually.await(
        "the turn has failed",
        () -> read(http, "/v1/agent/rolling").where("ID", FAILED_TURN).get("Phase").text(),
        "failed"::equals);
    Json failed =
        Eventually.await(
            "the catalog has the failed turn",
            () -> rollout(http, "web").get("Turns").where("Node", "nodea"),
            turn -> turn.get("State").text().equals("failed"));
    assertEquals("ann", failed.get("Author").text());
    assertEquals("new release", failed.get("Reason").text());
    assertEquals("pending", rollout(http, "db").get("Turns").get(0).get("State").text());
    Json own = read(http, "/v1/agent/rolling");
    assertEquals("pending", own.where("ID", PENDING_TURN).get("Phase").text());

    Eventually.awaitTrue(
        "the instance that has come back frees its slot",
        () -> {
          http.put("/v1/agent/check/pass/web-ttl" + MANAGEMENT, "").requireSuccess();
          return read(http, STATUS).get("Rollouts").select("Service", "web").elements().stream()
              .allMatch(each -> each.get("Turns").elements().isEmpty());
        });
  }

  private static void pause(Http http) {
    Json pause = read(http, STATUS).get("Pauses").where("Service", "db");
    assertEquals("bob", pause.get("Author").text());
    assertEquals("freeze until Monday", pause.get("Reason").text());
    assertEquals("2026-12-30T07:31:19Z", pause.get("Since").text());
  }

  /** A service of a file would also exist if it had been lost, but with a later index. */
  private static void externalServices(Http http) {
    for (String name : List.of("billing-db", "printer")) {
      assertEquals(6, read(http, "/v1/catalog/service/" + name).get(0).get("CreateIndex").number());
    }
    Json check = read(http, "/v1/health/checks/printer").where("CheckID", "printer-program");
    assertEquals(6, check.get("CreateIndex").number());
    assertEquals("passing", check.get("Status").text());
    Eventually.awaitEqual(
        "nodea",
        () -> read(http, "/v1/external/services").where("ID", "printer").get("Runner").text());
  }

  private static void templatedPolicies(Http http) throws IOException {
    Json role = read(http, "/v1/acl/role/name/resolvers");
    assertEquals("builtin/dns", role.get("TemplatedPolicies").get(0).get("TemplateName").text());
    String register = "/v1/agent/service/register" + SHOP;
    assertEquals(200, http.put(register, "{\"Name\": \"shop\"}").status());
    assertEquals(403, http.put(register, "{\"Name\": \"other\"}").status());
  }
}
