package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.serf.Gossip;
import io.discovery.serf.LoneMember;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The endpoints for members, encryption keys and events; the messages are Consul's. */
class GossipEndpointsTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
  private static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";
  private static final String KEYRING = "/v1/operator/keyring";

  @TempDir private Path directory;
  private Gossip gossip;
  private RunningApi api;

  @BeforeEach
  void start() throws IOException {
    gossip = LoneMember.named(RunningApi.NODE, directory, KEY);
    gossip.start();
    api = new RunningApi(gossip);
  }

  @AfterEach
  void stop() {
    api.close();
    gossip.close();
  }

  private static String index(HttpResponse<String> answer) {
    return answer.headers().firstValue("X-Consul-Index").orElse("");
  }

  private static String body(String key) {
    return "{\"Key\": \"" + key + "\"}";
  }

  @Test
  void anEventIsListedAndWakesABlockingQuery() throws Exception {
    HttpResponse<String> none = api.get("/v1/event/list");
    assertEquals("[]", none.body());
    assertEquals("1", index(none));
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", "/v1/event/list?index=1&wait=60s", "");
    String fired = api.put("/v1/event/fire/deploy?node=n1", "v42").body();
    assertTrue(
        fired.matches(
            "\\{\"ID\":\"[0-9a-f-]{36}\",\"Name\":\"deploy\",\"Payload\":\"djQy\","
                + "\"NodeFilter\":\"n1\",\"ServiceFilter\":\"\",\"TagFilter\":\"\",\"Version\":1,\"LTime\":0}"),
        fired);
    HttpResponse<String> answered = waiting.get(50, TimeUnit.SECONDS);
    assertContains(answered.body(), "\"Name\":\"deploy\"");
    assertLacks(answered.body(), "\"LTime\":0");
    assertNotEquals("1", index(answered));
    assertEquals("[]", api.get("/v1/event/list?name=other").body());
  }

  @Test
  void aFiredEventIsListedAtOnce() {
    for (int i = 0; i < 100; i++) {
      assertStatus(200, api.put("/v1/event/fire/e" + i, ""));
      assertTrue(api.get("/v1/event/list").body().contains("\"e" + i + "\""), "event " + i);
    }
  }

  @Test
  void aQueryForOneEventIsNotWokenByAnother() throws Exception {
    CompletableFuture<HttpResponse<String>> waiting =
        api.sendAsync("GET", "/v1/event/list?name=mine&index=1&wait=60s", "");
    assertStatus(200, api.put("/v1/event/fire/other", ""));
    assertStatus(200, api.put("/v1/event/fire/mine", ""));
    String answered = waiting.get(50, TimeUnit.SECONDS).body();
    assertTrue(answered.contains("\"mine\"") && !answered.contains("\"other\""), answered);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/v1/event/fire/ | 400 | Missing name",
        "/v1/event/fire/a?tag=x | 400 | Cannot provide tag filter without service filter",
        "/v1/event/fire/a?node=( | 400 | Invalid node filter",
        "/v1/agent/force-leave/nobody | 500 | agent: No node found with name 'nobody'",
        "/v1/agent/join/127.0.0.1:1 | 500 | 127.0.0.1:1",
        "/v1/agent/join/a?wan=1 | 400 | Must be a server to join WAN cluster"
      })
  void anInvalidRequestIsRefusedWithTheReason(String target, int status, String says) {
    assertStatus(status, api.put(target, ""), says);
  }

  /** Such filters would exhaust the stack or the memory of every agent. */
  @Test
  void anExcessiveFilterIsRefused() throws Exception {
    String repeated = "((a%7B1000%7D)%7B1000,%7D)%7B0,1000%7D";
    for (String filter : List.of("(".repeat(7500) + ")".repeat(7500), repeated)) {
      HttpResponse<String> answer =
          api.sendAsync("PUT", "/v1/event/fire/a?node=" + filter, "").get(50, TimeUnit.SECONDS);
      assertStatus(400, answer, "Invalid node filter: ");
    }
  }

  @Test
  void pruningAnUnknownMemberRemovesItsNodeButNoNodeWithoutAnAgent() {
    String router = "{\"Node\": \"router\", \"Address\": \"10.0.0.8\"}";
    String agent =
        "{\"Node\": \"gone\", \"Address\": \"10.0.0.9\", \"Check\": {\"CheckID\": \"serfHealth\"}}";
    assertStatus(200, api.put("/v1/catalog/register", router));
    assertStatus(200, api.put("/v1/catalog/register", agent));
    assertStatus(500, api.put("/v1/agent/force-leave/gone", ""));
    assertStatus(500, api.put("/v1/agent/force-leave/router?prune=1", ""));
    assertStatus(200, api.put("/v1/agent/force-leave/gone?prune=1", ""));
    String left = api.get("/v1/catalog/nodes").body();
    assertTrue(left.contains("router") && !left.contains("gone"), left);
  }

  /**
   * The leader may detect a failure earlier than this agent, which still considers the member
   * alive.
   */
  @Test
  void pruningRemovesANodeThatIsCriticalInTheCatalog() {
    String failed =
        """
        {"Node": "%s", "Address": "10.0.0.9", "Check": {"CheckID": "serfHealth", "Status": "%s"}}
        """;
    String leave = "/v1/agent/force-leave/" + RunningApi.NODE + "?prune=1";
    api.put("/v1/catalog/register", failed.formatted(RunningApi.NODE, "passing"));
    assertStatus(200, api.put(leave, ""));
    assertTrue(api.get("/v1/catalog/nodes").body().contains(RunningApi.NODE));
    api.put("/v1/catalog/register", failed.formatted(RunningApi.NODE, "critical"));
    assertStatus(200, api.put(leave, ""));
    assertFalse(api.get("/v1/catalog/nodes").body().contains(RunningApi.NODE));
  }

  /** The only member comes first, whatever its name; the other node has no coordinate. */
  @ParameterizedTest
  @ValueSource(strings = {"_agent", RunningApi.NODE})
  void listsBeginWithTheNearestNode(String near) {
    for (String name : List.of("a", RunningApi.NODE)) {
      String body =
          """
          {"Node": "%s", "Address": "10.0.0.8", "Service": {"Service": "web"},
           "Check": {"Name": "up", "Status": "passing", "ServiceID": "web"}}
          """
              .formatted(name);
      assertStatus(200, api.put("/v1/catalog/register", body));
    }
    for (String list :
        List.of(
            "catalog/nodes", "catalog/service/web", "health/service/web", "health/checks/web")) {
      String usual = api.get("/v1/" + list).body();
      String asked = api.get("/v1/" + list + "?near=" + near).body();
      String other = "\"Node\":\"a\"";
      assertTrue(asked.indexOf(other) > usual.indexOf(other), list + ": " + asked);
    }
  }

  @Test
  void anEventThatIsTooLargeIsRefusedWithARemedy() {
    assertStatus(413, api.put("/v1/event/fire/a", "x".repeat(512)), "KV store");
  }

  @Test
  void aKeyIsReplacedInThreeSteps() {
    assertTrue(api.get(KEYRING).body().contains("\"" + KEY + "\":1"));
    assertStatus(500, api.put(KEYRING, body(OTHER_KEY)), "these members do not have this key");
    assertStatus(200, api.send("POST", KEYRING, body(OTHER_KEY)));
    assertStatus(200, api.put(KEYRING, body(OTHER_KEY)));
    assertStatus(200, api.send("DELETE", KEYRING, body(KEY)));
    assertEquals(
        ("[{\"WAN\":false,\"Datacenter\":\"home\",\"Segment\":\"\",\"Keys\":{\"%1$s\":1},"
                + "\"PrimaryKeys\":{\"%1$s\":1},\"NumNodes\":1}]")
            .formatted(OTHER_KEY),
        api.get(KEYRING).body());
    HttpResponse<String> last = api.send("DELETE", KEYRING, body(OTHER_KEY));
    assertStatus(500, last, "home (LAN) error: 1/1 nodes reported failure");
  }

  @Test
  void anInvalidKeyIsRefusedBeforeItIsSentToMembers() {
    for (String body : new String[] {"", "zz", "{}", body("x"), body("cHJpbWFyeQ==")}) {
      assertEquals(400, api.send("POST", KEYRING, body).statusCode(), body);
    }
    assertStatus(400, api.get(KEYRING + "?relay-factor=9"));
  }

  @Test
  void theCoordinateOfAMemberIsListed() {
    String own = "\"Node\":\"" + RunningApi.NODE + "\"";
    assertTrue(api.get("/v1/coordinate/nodes").body().contains(own));
    assertTrue(api.get("/v1/coordinate/node/" + RunningApi.NODE).body().contains("\"Vec\":["));
    assertStatus(404, api.get("/v1/coordinate/node/nobody"));
  }

  private static String coordinate(String node, String vector) {
    return """
    {"Node": "%s", "Segment": "",
     "Coord": {"Vec": %s, "Error": 1.5, "Adjustment": 0, "Height": 1e-05}}\
    """
        .formatted(node, vector);
  }

  @Test
  void theCoordinateOfANodeWithoutAnAgentCanBeStored() {
    api.put("/v1/catalog/register", "{\"Node\": \"router\", \"Address\": \"10.0.0.1\"}");
    assertStatus(404, api.get("/v1/coordinate/node/router"));
    String update = coordinate("router", "[0.25,0,0,0,0,0,0,0]");
    HttpResponse<String> updated = api.put("/v1/coordinate/update", update);
    assertEquals("200 ", updated.statusCode() + " " + updated.body());
    assertEquals(
        "[{\"Node\":\"router\",\"Segment\":\"\",\"Coord\":{\"Vec\":"
            + "[0.25,0.0,0.0,0.0,0.0,0.0,0.0,0.0],\"Error\":1.5,\"Adjustment\":0.0,"
            + "\"Height\":1.0E-5}}]",
        api.get("/v1/coordinate/node/router").body());
    // As in Consul, an update for an unknown node succeeds, but has no effect.
    String nobody = coordinate("nobody", "[0,0,0,0,0,0,0,0]");
    assertStatus(200, api.put("/v1/coordinate/update", nobody));
    assertStatus(404, api.get("/v1/coordinate/node/nobody"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[0,0]", "[0,0,0,0,0,0,0,\"x\"]", "[0,0,0,0,0,0,0,1e999]", "7"})
  void anInvalidCoordinateIsRefused(String vector) {
    assertStatus(400, api.put("/v1/coordinate/update", coordinate("router", vector)), "Coord.Vec");
  }

  @Test
  void anAgentWithoutGossipRefusesToJoin() {
    try (RunningApi other = new RunningApi()) {
      assertStatus(500, other.put("/v1/agent/join/10.0.0.1", ""), "takes no part in gossip");
    }
  }
}
