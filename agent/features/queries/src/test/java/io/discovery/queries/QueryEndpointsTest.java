package io.discovery.queries;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.backend.RecentLookups;
import io.discovery.backend.access.AccessControl;
import io.discovery.catalog.fleet.ServiceLookup;
import io.discovery.telemetry.log.Logging;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Access to prepared queries, and what Consul lacks. The acceptance tests compare the rest. */
@Timeout(120)
class QueryEndpointsTest {
  private static final String ADMIN = "11111111-1111-4111-8111-111111111111";
  private static final String TEAM = "22222222-2222-4222-8222-222222222222";
  private static final String READER = "33333333-3333-4333-8333-333333333333";
  private static final String NOBODY = "anonymous";
  private static final String ID = "44444444-4444-4444-8444-444444444444";
  private static final String ONE = "query/" + ID;

  private final CompletableFuture<RecentLookups> lookups = new CompletableFuture<>();

  @AutoClose
  private final RunningApi api =
      new RunningApi(
          RunningApi.DENYING,
          (parts, _) -> {
            lookups.complete(parts.lookups());
            return List.of(QueriesFeature.routes(parts));
          });

  @BeforeEach
  void twoTokensAndAService() {
    assertStatus(200, api.put("/v1/acl/bootstrap", "{\"BootstrapSecret\": \"" + ADMIN + "\"}"));
    token(TEAM, "team", "query_prefix \\'team-\\' { policy = \\'write\\' }");
    token(
        READER,
        "reader",
        "service \\'db\\' { policy = \\'read\\' } node_prefix \\'\\' { policy = \\'read\\' }");
    String node = "{'Node': 'n', 'Address': '10.0.0.9', 'Service': {'Service': 'db'}}";
    assertStatus(200, send(ADMIN, "PUT", "catalog/register", node));
  }

  private void token(String secret, String name, String rules) {
    String policy = "{'Name': '%s', 'Rules': '%s'}".formatted(name, rules);
    assertStatus(200, send(ADMIN, "PUT", "acl/policy", policy));
    String token = "{'SecretID': '%s', 'Policies': [{'Name': '%s'}]}".formatted(secret, name);
    assertStatus(200, send(ADMIN, "PUT", "acl/token", token));
  }

  private HttpResponse<String> send(String token, String method, String path, String body) {
    return api.send(method, "/v1/" + path, body.replace('\'', '"'), "X-Consul-Token", token);
  }

  private HttpResponse<String> get(String token, String path) {
    return send(token, "GET", path, "");
  }

  private static String query(String name, String token) {
    return "{'Name': '%s', 'Token': '%s', 'Service': {'Service': 'db'}}".formatted(name, token);
  }

  private boolean finds(String token, String name) {
    return assertStatus(200, get(token, "query/" + name + "/execute")).contains("10.0.0.9");
  }

  @Test
  void aPermittedExecutionIsALookupOfTheService() {
    assertStatus(200, send(ADMIN, "POST", "query", query("q", "")));
    List<ServiceLookup> noted = new ArrayList<>();
    for (String token : List.of(NOBODY, READER)) {
      assertEquals(token.equals(READER), finds(token, "q"));
      lookups.join().collect(noted::add);
    }
    assertEquals(List.of(new ServiceLookup("db", "home", ServiceLookup.Via.QUERY, "")), noted);
  }

  @Test
  void aChangeNeedsThePermissionForTheOldAndTheNewName() {
    assertStatus(200, send(TEAM, "POST", "query", query("team-db", "")));
    assertStatus(403, send(TEAM, "POST", "query", query("db", "")));
    assertStatus(200, send(ADMIN, "PUT", ONE + "?create", query("db", "")));
    assertStatus(403, send(TEAM, "PUT", ONE, query("team-other", "")));
    assertStatus(403, send(TEAM, "DELETE", ONE, ""));
    assertStatus(200, send(ADMIN, "PUT", ONE, query("team-other", "")));
    assertStatus(403, send(TEAM, "PUT", ONE, query("db", "")));
    assertStatus(200, send(TEAM, "DELETE", ONE, ""));
    assertStatus(403, send(TEAM, "PUT", ONE + "?create", query("team-other", "")));
  }

  @Test
  void definitionsAreShownOnlyToTheirReaders() {
    assertStatus(200, send(ADMIN, "PUT", ONE + "?create", query("db", "")));
    assertStatus(200, send(TEAM, "POST", "query", query("team-db", "")));
    assertTrue(assertStatus(200, get(ADMIN, "query")).contains(ID));
    assertTrue(assertStatus(200, get(TEAM, "query")).contains("team-db"));
    assertFalse(assertStatus(200, get(TEAM, "query")).contains(ID));
    assertEquals("[]", assertStatus(200, get(NOBODY, "query")));
    assertStatus(200, get(ADMIN, ONE));
    assertStatus(403, get(TEAM, ONE));
    assertStatus(403, get(TEAM, "query/db/explain"));
    assertStatus(200, get(TEAM, "query/team-db/explain"));
  }

  @Test
  void aQueryWithoutANameIsShownToWhoeverKnowsItsId() {
    String created =
        assertStatus(200, send(ADMIN, "PUT", "session/create", "{'Node': 'n', 'NodeChecks': []}"));
    String body = created.replace("ID", "Session").replace("}", ", 'Service': {'Service': 'db'}}");
    assertStatus(403, send(TEAM, "POST", "query", body));
    assertStatus(200, send(ADMIN, "PUT", ONE + "?create", body));
    assertTrue(assertStatus(200, get(ADMIN, "query")).contains(ID));
    assertEquals("[]", assertStatus(200, get(TEAM, "query")));
    assertStatus(200, get(NOBODY, ONE));
    assertTrue(finds(READER, ID));
  }

  @Test
  void theTokenOfAQueryReplacesThatOfTheClient() {
    assertStatus(200, send(ADMIN, "POST", "query", query("plain", "")));
    assertStatus(200, send(ADMIN, "POST", "query", query("open", READER)));
    assertStatus(200, send(ADMIN, "POST", "query", query("closed", TEAM)));
    assertStatus(200, send(ADMIN, "POST", "query", query("revoked", ID)));
    assertTrue(finds(READER, "plain"));
    assertFalse(finds(NOBODY, "plain"));
    assertTrue(finds(NOBODY, "open"));
    List<String> log = new CopyOnWriteArrayList<>();
    Runnable end =
        Logging.listen("warn", false, AccessControl.HIDDEN_LOG.getName()::equals, log::add);
    assertFalse(finds(ADMIN, "closed"));
    end.run();
    assertContains(log.toString(), AccessControl.QUERY);
    assertEquals("ACL not found", assertStatus(403, get(ADMIN, "query/revoked/execute")));
    assertFalse(assertStatus(200, get(ADMIN, "query")).contains(READER));
  }

  @Test
  void onlyAManagementTokenKeepsAHiddenToken() {
    assertStatus(200, send(ADMIN, "PUT", ONE + "?create", query("team-db", READER)));
    assertStatus(500, send(TEAM, "PUT", ONE, query("team-db", "<hidden>")));
    assertStatus(200, send(ADMIN, "PUT", ONE, query("team-new", "<hidden>")));
    assertTrue(finds(NOBODY, "team-new"));
  }

  @Test
  void aBlockingListEndsWithAChange() {
    String index = get(ADMIN, "query").headers().firstValue("X-Consul-Index").orElseThrow();
    var waiting = api.sendAsync("GET", "/v1/query?index=" + index, "", "X-Consul-Token", ADMIN);
    assertStatus(200, send(ADMIN, "POST", "query", query("db", "")));
    assertTrue(assertStatus(200, waiting.join()).contains("\"db\""));
  }

  @Test
  void keysOfNewerVersionsAreAcceptedIfTheyAreEmpty() {
    String body =
        "{'Name': 'q', 'Service': {'Service': 'db', 'Peer': '', 'Failover': {'Targets': %s}}}";
    assertStatus(400, send(ADMIN, "POST", "query", body.formatted("[{'Peer': 'other'}]")));
    assertStatus(200, send(ADMIN, "POST", "query", body.formatted("null")));
    assertStatus(
        400,
        send(ADMIN, "POST", "query", "{'Name': 'r', 'Service': {'Service': 'db', 'Tag': 'a'}}"));
  }

  /** What Go's client writes for a definition with only a name and a service. */
  @Test
  void everyFieldOfTheGoClientIsAcceptedAtItsZeroValue() {
    String body =
        """
        {'ID': '', 'Name': 'q', 'Session': '', 'Token': '',
         'Service': {'Service': 'db', 'SamenessGroup': '', 'Namespace': '', 'Partition': '', 'Near': '',
          'Failover': {'NearestN': 0, 'Datacenters': null, 'Targets': null}, 'IgnoreCheckIDs': null,
          'OnlyPassing': false, 'Tags': null, 'Peer': '', 'NodeMeta': null, 'ServiceMeta': null, 'Connect': false},
         'DNS': {'TTL': ''}, 'Template': {'Type': '', 'Regexp': '', 'RemoveEmptyTags': false}}
        """;
    assertStatus(200, send(ADMIN, "POST", "query", body));
    assertTrue(finds(READER, "q"));
  }

  /** Terraform compares what it reads with what it wrote. */
  @Test
  void targetsThatAreDatacentersAreReadAsTheyWereWritten() {
    String failover =
        "{'NearestN':%d,'Datacenters':[],'Targets':[{'Peer':'','Datacenter':'paris'}]}";
    String body = "{'Name': 'q', 'Service': {'Service': 'db', 'Failover': " + failover + "}}";
    assertStatus(500, send(ADMIN, "POST", "query", body.formatted(1)));
    assertStatus(200, send(ADMIN, "PUT", ONE + "?create", body.formatted(0)));
    assertTrue(
        assertStatus(200, get(ADMIN, ONE)).contains(failover.formatted(0).replace('\'', '"')));
    assertEquals(
        List.of("paris"),
        api.catalog
            .published()
            .snapshot()
            .queries()
            .byId()
            .values()
            .iterator()
            .next()
            .value()
            .selection()
            .datacenters());
  }

  @Test
  void whyShowsAQueryOnlyToItsReaders() {
    String all = "55555555-5555-4555-8555-555555555555";
    token(
        all,
        "all",
        "service_prefix \\'\\' { policy = \\'read\\' } node_prefix \\'\\' { policy = \\'read\\' }"
            + " agent_prefix \\'\\' { policy = \\'read\\' } query \\'team-db\\' { policy ="
            + " \\'read\\' }");
    assertStatus(200, send(ADMIN, "POST", "query", query("team-db", "")));
    assertStatus(200, send(ADMIN, "POST", "query", query("team-dc", "")));
    assertStatus(200, get(all, "agent/why/team-db.query.consul"));
    assertStatus(403, get(all, "agent/why/team-dc.query.consul"));
    assertTrue(
        assertStatus(200, get(all, "agent/why/team-da.query.consul"))
            .contains("did you mean team-db?"));
  }

  @Test
  void whyNamesTheTokenThatHidesAnInstanceFromDns() {
    assertStatus(200, send(ADMIN, "POST", "query", query("plain", "")));
    assertStatus(200, send(ADMIN, "POST", "query", query("open", READER)));
    assertStatus(200, send(ADMIN, "POST", "query", query("closed", TEAM)));
    for (String name : List.of("db", "plain.query.consul")) {
      assertTrue(
          assertStatus(200, get(ADMIN, "agent/why/" + name))
              .contains("the DNS token may not read the service"));
    }
    assertFalse(assertStatus(200, get(ADMIN, "agent/why/open.query.consul")).contains("stops"));
    assertTrue(
        assertStatus(200, get(ADMIN, "agent/why/closed.query.consul"))
            .contains("the prepared query's token may not read the node"));
  }

  @Test
  void mergeAtTheWrongPlaceIsNotIgnored() {
    String body = "{'Name': 'q', 'Merge': true, 'Service': {'Service': 'db'}}";
    assertTrue(assertStatus(400, send(ADMIN, "POST", "query", body)).contains("service.failover"));
  }
}
