package io.discovery.queries;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.api.model.ExplanationJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.Datacenters;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.federation.Reachability;
import io.discovery.local.why.QueryExplainer;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code why} for the names of prepared queries. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WhyOfQueriesTest {
  private static final String ID = "44444444-4444-4444-8444-444444444444";
  private static final Pattern NODE = Pattern.compile("\"Node\":\\{[^{]*\"Node\":\"(\\w+)\"");

  private volatile @Nullable AgentParts parts;
  private final RunningApi api =
      new RunningApi(
          RunningApi.ACCESS,
          (opened, _) -> {
            parts = opened;
            return List.of(QueriesFeature.routes(opened));
          });
  private final RunningApi paris =
      new RunningApi(RunningApi.ACCESS, (opened, _) -> List.of(QueriesFeature.routes(opened)));

  @BeforeAll
  void instances() {
    register(api, "a", "web", "old", "passing");
    register(api, "b", "web", "new", "warning");
    register(api, "c", "web", "new", "critical");
    register(paris, "a", "web", "far", "passing");
    register(paris, "p", "db", "far", "passing");
  }

  @AfterAll
  void close() {
    api.close();
    paris.close();
  }

  private static void put(RunningApi at, String path, String body) {
    assertStatus(200, at.put("/v1/" + path, body.replace('\'', '"')));
  }

  private static void register(
      RunningApi at, String node, String service, String tag, String status) {
    put(
        at,
        "catalog/register",
        """
        {'Node': '%s', 'Address': '192.0.2.1', 'NodeMeta': {'rack': '%1$s'},
         'Service': {'Service': '%s', 'Tags': ['%s'], 'Meta': {'age': '%3$s'}},
         'Check': {'Name': 'disk', 'ServiceID': '%2$s', 'Status': '%s'}}
        """
            .formatted(node, service, tag, status));
  }

  private void query(String members) {
    put(api, "query/" + ID + "?create", "{'Name': 'site', " + members + "}");
  }

  private ExplanationJson why(String labels) {
    HttpResponse<String> answer = api.get("/v1/agent/why/" + labels + ".query.consul");
    assertStatus(200, answer);
    return Json.read(answer.body().getBytes(StandardCharsets.UTF_8), ExplanationJson.class);
  }

  private static String answered(ExplanationJson of) {
    return of.instances().stream()
        .filter(ExplanationJson.Instance::answered)
        .map(each -> each.node() + (each.datacenter().isEmpty() ? "" : "@" + each.datacenter()))
        .collect(Collectors.joining(" "));
  }

  private static void assertSays(String text, ExplanationJson of) {
    assertTrue(
        Stream.concat(
                of.steps().stream(), of.instances().stream().flatMap(each -> each.steps().stream()))
            .anyMatch(step -> (step.text() + "; " + step.mend()).contains(text)),
        of::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Near': '' | a b | the query "site" selects the service "web"
          'OnlyPassing': true | a | only_passing of the query excludes instances with warnings
          'IgnoreCheckIDs': ['disk'] | a b c | check "disk" is critical, and the query ignores it
          'Tags': ['NEW'] | b | it does not have the tag "NEW"; its tags: old
          'Tags': ['!new'] | a | it has the tag "new", which the query excludes
          'Tags': [''] | `` | set remove_empty_tags
          'NodeMeta': {'rack': 'b'} | b | its node has the metadata rack="a", but the query requires "b"
          'ServiceMeta': {'age': 'old'} | a | it has the metadata age="new", but the query requires "old"
          'ServiceMeta': {'size': ''} | `` | it has no metadata size
          'Connect': true | `` | selects proxies of a service mesh
          'Failover': {'Datacenters': ['atlantis']} | a b | "atlantis" is skipped, because it is unknown
          """)
  void theExplanationAgreesWithTheExecution(String members, String nodes, String text) {
    query("'Service': {'Service': 'web', " + members + "}");
    String executed =
        NODE.matcher(api.get("/v1/query/site/execute").body())
            .results()
            .map(each -> each.group(1))
            .sorted()
            .collect(Collectors.joining(" "));
    assertEquals(nodes, executed);
    for (String labels : List.of("site", "SITE", "_site._tcp", ID)) {
      assertEquals(nodes, answered(why(labels)));
      assertEquals(!nodes.isEmpty(), why(labels).answered());
      assertSays(text, why(labels));
    }
  }

  @Test
  void aTemplateIsExplainedWithItsVariablesReplaced() {
    query(
        "'Template': {'Type': 'name_prefix_match', 'Regexp': '-(.+)-(.+)'}, 'Service': {'Service':"
            + " '${match(1)}', 'Tags': ['${match(2)}']}");
    assertEquals("a", answered(why("site-web-old")));
    assertSays("the template \"site\" selects the service \"web\"", why("site-web-old"));
    assertSays("no node has registered a service \"wb\"; did you mean web?", why("site-wb-old"));
    assertSays("yields no service name for \"site-web\"", why("site-web"));
    assertSays("a query template is looked up by name, not by its ID", why(ID));
  }

  @Test
  void aWrongNameIsReported() {
    query("'Service': {'Service': 'web'}");
    assertFalse(why("sit").answered());
    assertSays("no template matches it; did you mean site?", why("sit"));
    assertTrue(api.get("/v1/agent/why/site.query.work.consul").body().contains("not for \\\"work"));
    assertStatus(400, api.get("/v1/agent/why/site.query.consul?tag=old"));
  }

  /** Rome is the nearest datacenter, and unreachable. */
  private final class Others implements Datacenters {
    @Override
    public List<KnownDatacenter> nearestFirst() {
      return List.of(new KnownDatacenter("rome", false), new KnownDatacenter("paris", true));
    }

    @Override
    public @Nullable Reachability reach(String datacenter) {
      return datacenter.equals("paris")
          ? new Reachability("paris", true, RunningApi.LEADER, "")
          : null;
    }

    @Override
    public @Nullable CatalogAccess catalog(String datacenter) {
      return datacenter.equals("paris") ? paris.catalog : null;
    }
  }

  private ExplanationJson amongDatacenters(String name) {
    AgentParts agent = Objects.requireNonNull(parts);
    QueryExplainer explainer =
        new QueryExplainer(
            agent.explainer(),
            new Others(),
            agent.backend().access().identities(),
            agent.explainer().question(name, ""));
    return ExplanationJson.of(
        explainer.explain(explainer.resolve().join(), _ -> true, false).join());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'web', 'Failover': {'NearestN': 2} | a b | selects the service
          'web', 'Failover': {'Merge': true} | a b a@paris | selects instances in home, paris
          'web', 'Tags': ['far'], 'Failover': {'NearestN': 2} | a@paris | the query tries home, paris, and selects instances in paris
          'db', 'Failover': {'Datacenters': ['Paris']} | p@paris | no node has registered a service "db"
          'db', 'Failover': {'NearestN': 1} | `` | rome is skipped, because it cannot be reached
          'none', 'Failover': {'NearestN': 2} | `` | the query tries home, paris, and selects no instance
          """)
  void failoverIsFollowed(String members, String nodes, String text) {
    query("'Service': {'Service': " + members + "}");
    ExplanationJson found = amongDatacenters("site.query.consul");
    assertEquals(nodes, answered(found));
    assertEquals(!nodes.isEmpty(), found.answered());
    assertSays(text, found);
  }

  @Test
  void theQueryOfAnotherDatacenterFailsOverToThisOneFirst() {
    put(
        paris,
        "query/" + ID + "?create",
        "{'Name': 'far', 'Service': {'Service': 'web', 'Tags': ['old'], 'Failover': {'NearestN':"
            + " 1}}}");
    ExplanationJson found = amongDatacenters("far.query.paris.consul");
    assertEquals("a", answered(found));
    assertSays("the query tries paris, home", found);
  }
}
