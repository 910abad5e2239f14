package io.discovery.migration.verbs;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.FeatureAgent;
import io.discovery.command.VerbRun;
import io.discovery.migration.MigrationFeature;
import io.discovery.migration.ScriptedConsul;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code import consul -from}: conflicts, refusals, weak tokens, by docs/start/consul.md. */
@Timeout(120)
class ImportConsulCommandTest {
  private static final String AUTHORIZE = "/v1/internal/acl/authorize";
  private static final String QUERY =
      "{'ID': '44444444-4444-4444-8444-44444444444%s', 'Name': '%s', 'Service': {'Service':"
          + " 'db'}%s}";

  @AutoClose private final FeatureAgent ours;
  @AutoClose private final ScriptedConsul consul = new ScriptedConsul();

  ImportConsulCommandTest(@TempDir Path data) throws IOException {
    ours = new FeatureAgent(new ImportTarget(), data);
  }

  private VerbRun copy(String... options) {
    return VerbRun.of(
        new MigrationFeature(),
        "import consul -from " + consul.address() + " " + ours.addressOption(),
        options);
  }

  /** A row of the report has the numbers of new, changed, equal and refused entries. */
  private static void assertReports(VerbRun run, int status, String... texts) {
    assertEquals(status, run.status(), run::toString);
    for (String each : texts) {
      assertTrue(run.out().replaceAll("\\s+", " ").contains(each), () -> each + " in " + run);
    }
  }

  private String value(String key) {
    return ours.get("/v1/kv/" + key + "?raw");
  }

  private long index() {
    return ours.parts().state().index();
  }

  @Test
  void keysThatDifferAreOverwrittenOnlyOnRequest_andNoneIsDeleted() {
    for (String key : List.of("new", "value", "flags?flags=7", "equal")) {
      consul.put("/v1/kv/" + key, "theirs");
    }
    ours.put("/v1/kv/value", "ours");
    ours.put("/v1/kv/flags", "theirs");
    ours.put("/v1/kv/equal", "theirs");
    ours.put("/v1/kv/only-here", "ours");
    long before = index();
    assertReports(
        copy("-dry-run", "-detailed", "-overwrite"), 0, "keys 1 2 1 0", "keys: flags is changed");
    assertEquals(before, index());
    assertReports(copy(), 1, "keys 1 0 1 2", "add -overwrite flags, value");
    assertEquals("ours", value("value"));
    assertReports(copy("-overwrite"), 0, "keys 0 2 2 0");
    assertEquals(List.of("theirs", "ours"), List.of(value("value"), value("only-here")));
    assertReports(copy(), 0, "keys 0 0 4 0");
  }

  @Test
  void aKeyThatASessionOfDiscoveryHoldsStays() {
    consul.put("/v1/kv/leader", "old");
    String session = ours.put("/v1/session/create", "{'Checks': []}");
    ours.put("/v1/kv/leader?acquire=" + session.replaceAll("(?s).*:\\s*\"(.*)\".*", "$1"), "new");
    assertReports(copy(), 0, "1 keys that are locked in the discovery cluster leader");
    assertEquals("new", value("leader"));
  }

  @Test
  void aRefusedKeyFailsTheImport_butTakesNoOtherAlong() {
    consul.answer(
        "/v1/kv/",
        200,
        "[{'Key': 'a', 'Value': 'MQ=='}, {'Key': ''}, {'Key': 'b\\ufffd'}, {'Key': 'c', 'Value':"
            + " 'Mg=='}]");
    assertReports(copy("-only=keys"), 1, "keys 2 0 0 2", "not valid UTF-8");
    assertEquals(List.of("1", "2"), List.of(value("a"), value("c")));
  }

  @Test
  void onlyTheNamedPartsAreImported() {
    consul.put("/v1/kv/a", "1");
    consul.put("/v1/catalog/register", "{'Node': 'nas', 'Address': '192.0.2.1'}");
    assertReports(copy("-only=nodes,queries"), 0, "nodes 1 0 0 0");
    assertStatus(404, ours.api.get("/v1/kv/a"));
  }

  @Test
  void nothingIsWrittenIfALaterPartCannotBeRead() {
    consul.put("/v1/kv/a", "1");
    consul.answer("/v1/query", 500, "No cluster leader");
    copy().fails(1, "Nothing was imported", "No cluster leader");
    assertStatus(404, ours.api.get("/v1/kv/a"));
  }

  @Test
  void nodesWithAnAgentOnEitherSideAreLeftAlone_andTheirMaintenanceIsNamed() {
    String node =
        "{'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': 'web'}, 'Checks': [%s]}";
    String agent = "{'CheckID': 'serfHealth', 'Name': 'serf'}";
    String maintenance = "{'CheckID': '_service_maintenance:web', 'Name': 'm', 'ServiceID': 'web'}";
    consul.put("/v1/catalog/register", node.formatted("stays", agent + ", " + maintenance));
    consul.put("/v1/catalog/register", node.formatted("moved", ""));
    ours.put("/v1/catalog/register", "{'Node': 'moved', 'Address': '::1', 'Check': " + agent + "}");
    assertReports(
        copy("-only=nodes"),
        0,
        "`discovery maint` stays web",
        "define their services on those nodes moved");
    assertEquals(List.of(), ours.parts().state().registry().instances("web"));
  }

  @Test
  void aNodeThatConsulCannotBeAskedForIsRefused_andProxiesAreLeftOut() {
    consul.put("/v1/catalog/register", "{'Node': 'odd', 'Address': '192.0.2.1'}");
    consul.put("/v1/catalog/register", "{'Node': 'nas', 'Address': '192.0.2.2'}");
    consul.answer("/v1/catalog/node/odd", 301, "");
    consul.answer(
        "/v1/catalog/node/nas",
        200,
        "{'Node': {'Node': 'nas'}, 'Services': {'nfs': {'ID': 'nfs', 'Service': 'nfs'},"
            + " 'p': {'Kind': 'connect-proxy', 'ID': 'p', 'Service': 'p'}}}");
    assertReports(copy("-only=nodes"), 1, "nodes 1 0 0 1 services 1 0 0 0", "service mesh nas/p");
  }

  @Test
  void aQueryKeepsItsId_unlessItEndsWithASessionOrItsTokenIsHidden() {
    consul.answer(
        "/v1/query",
        200,
        List.of(
                QUERY.formatted(1, "plain", ""),
                QUERY.formatted(2, "temporary", ", 'Session': 's'"),
                QUERY.formatted(3, "secured", ", 'Token': '<hidden>'"))
            .toString());
    assertReports(
        copy(), 1, "queries 1 0 0 1", "their session temporary", "Consul hides the query's token");
    assertTrue(ours.get("/v1/query/44444444-4444-4444-8444-444444444441").contains("plain"));
    assertReports(copy(), 1, "queries 0 0 1 1");
  }

  @Test
  void aWeakTokenCopiesWhatItSees_andFailsIfSomethingMayBeHidden() {
    consul.put("/v1/kv/a", "1");
    consul.answer("/v1/acl/policies", 403, "Permission denied");
    consul.answer(AUTHORIZE, 200, "[{'Allow': false}]");
    copy("-only=keys").fails(1, "The import is incomplete", "every key");
    assertEquals("1", value("a"));
    consul.answer(AUTHORIZE, 200, "[{'Allow': true}]");
    assertReports(copy("-only=keys"), 0, "not a management token");
    consul.answer("/v1/kv/", 200, "[]", Map.of("X-Consul-Results-Filtered-By-ACLs", "true"));
    copy("-only=keys").fails(1, "The import is incomplete");
  }

  @Test
  void anOldConsulThatShowsAWeakTokenNothingCountsAsHidingIt() {
    consul.answer("/v1/acl/policies", 403, "Permission denied");
    consul.answer(AUTHORIZE, 404, "");
    copy("-only=keys").fails(1, "The import is incomplete");
    consul.put("/v1/kv/a", "1");
    assertReports(copy("-only=keys"), 0, "keys 1 0 0 0");
  }

  @Test
  void aclsAreOnlyListedWhileTheyAreOffHere() {
    consul.answer("/v1/acl/policies", 200, "[{'ID': 'p'}]");
    consul.answer("/v1/acl/policy/p", 200, "{'ID': 'p', 'Name': 'shop'}");
    consul.answer("/v1/acl/roles", 404, "");
    consul.answer("/v1/acl/tokens", 200, "[{'AccessorID': 't'}, {'AccessorID': 'expired'}]");
    consul.answer("/v1/acl/token/t", 200, "{'AccessorID': 't', 'SecretID': 's3cr3t'}");
    consul.answer("/v1/acl/token/expired", 403, "ACL not found");
    consul.answer("/v1/acl/auth-methods", 200, "[{'Name': 'k8s'}]");
    VerbRun run = copy("-only=acls", "-detailed");
    assertReports(
        run,
        0,
        "1 policies: ACLs are off in discovery",
        "1 tokens: ACLs are off in discovery",
        "k8s");
    assertLacks(run.toString(), "s3cr3t");
  }

  @Test
  void eachSideGetsOnlyItsOwnToken(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "of-consul\n");
    assertReports(copy("-consul-token-file=" + file, "-token=of-discovery"), 0);
    assertEquals(
        Set.of("of-consul"),
        consul.requests.stream().map(it -> it.replaceFirst(".* ", "")).collect(Collectors.toSet()));
  }

  @Test
  void wrongUsageAsksNobody() {
    copy("-only=sessions").fails(2, "write \"keys\", \"nodes\", \"queries\" or \"acls\"");
    copy("-snapshot=backup.snap").fails(2, "either -from or -snapshot");
    assertEquals(List.of(), consul.requests);
  }
}
