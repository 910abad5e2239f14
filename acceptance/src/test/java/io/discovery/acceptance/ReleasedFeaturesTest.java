package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This version opens the tokens, policies, queries, Git sources and incidents of 0.2.0. */
@Tag("main-job")
class ReleasedFeaturesTest {
  private static final String MANAGEMENT = "?token=49ec0e38-2823-4a66-b1b0-38aa5eb19adf";
  private static final String SHOP = "?token=22222222-2222-4222-8222-222222222222";
  private static final String INCIDENT = "1798348086889.7.0";

  private final Path directory = ReleasedData.unpack("server-0.2.0");

  @Test
  void everyFeatureContinuesWhereItWas() throws IOException {
    try (Agent agent = Agent.server(directory).ready()) {
      Http http = agent.http();
      tokensAndPolicies(http);
      queries(http);
      gitSource(http);
      incident(http);
    }
  }

  private static Json read(Http http, String path) {
    return ReleasedData.read(http, path + MANAGEMENT);
  }

  /** An entry of a file would also exist if it had been lost, but with a later index. */
  private static void tokensAndPolicies(Http http) throws IOException {
    Json web = read(http, "/v1/acl/policies").where("Name", "web");
    assertEquals(6, web.get("CreateIndex").number());
    assertEquals("web", web.get("Certificates").get("PPRoles").get(0).text());
    assertEquals("live", http.text("/v1/kv/shop/mode" + SHOP + "&raw"));
    assertEquals(403, http.get("/v1/kv/hiera/common.yaml" + SHOP).status());
    assertEquals(403, http.get("/v1/kv/shop/mode").status());
    assertEquals(403, http.put("/v1/acl/bootstrap", "").status());
  }

  private static void queries(Http http) {
    assertEquals(7, read(http, "/v1/query").where("Name", "db").get("CreateIndex").number());
    for (String name : List.of("db", "any-postgres")) {
      Eventually.await(
          name + " finds its instance",
          () -> read(http, "/v1/query/" + name + "/execute").get("Nodes").get(0).get("Service"),
          service -> service.get("Port").number() == 5432);
    }
  }

  /** The repository does not exist here, so all of this comes from the log. */
  private static void gitSource(Http http) throws IOException {
    Json source = read(http, "/v1/git/status").where("Name", "hieradata");
    assertEquals("ef07ea2bfdfd2ff6736f20c9554b63da6d172ede", source.get("Commit").text());
    assertEquals("hiera/nodes/web1.yaml", source.get("Edited").get(0).text());
    assertEquals(
        "ntp: time.example.lan\n", http.text("/v1/kv/hiera/common.yaml" + MANAGEMENT + "&raw"));
  }

  private void incident(Http http) throws IOException {
    Json open = read(http, "/v1/notify/status").get("Incidents").where("ID", INCIDENT);
    assertEquals("new disk ordered", open.get("Acknowledged").get("Reason").text());
    http.put("/v1/agent/check/pass/web-ttl" + MANAGEMENT, "").requireSuccess();
    String sent =
        Eventually.awaitText(
            "the recovery is reported",
            () -> Files.readString(directory.resolve("messages")),
            "\"Incident\":\"" + INCIDENT + "\",\"Event\":\"recovery\"");
    assertLacks(sent, "\"Event\":\"problem\"");
  }
}
