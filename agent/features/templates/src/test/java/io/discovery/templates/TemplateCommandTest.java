package io.discovery.templates;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.AclApi;
import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.command.VerbRun;
import io.discovery.fixtures.Await;
import io.discovery.localstate.intervention.Intervention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code template render} and what it reads from a server, and {@code template plan}. */
@Timeout(120)
class TemplateCommandTest {
  private static final String NODES = "node_prefix '' { policy = 'read' } ";
  private static final String WEIGHTS =
      "'service': 'web', 'content': '{{#instances}}{{node}}={{weight}};{{/instances}}'";

  @AutoClose private final FeatureAgent agent;
  private final Path file;

  TemplateCommandTest(@TempDir Path data) {
    agent = FeatureAgent.withAcls(new TemplatesFeature(), data);
    file = data.resolve("templates.json");
  }

  private void register(String node, String status, String tags) {
    agent.put(
        "/v1/catalog/register",
        """
        {'Node': '%s', 'Address': '192.0.2.1', 'Service': {'Service': 'web', 'Port': 80,
           'Tags': [%s], 'Weights': {'Passing': 10, 'Warning': 2}},
         'Check': {'Name': 'c', 'ServiceID': 'web', 'Status': '%s'}}
        """
            .formatted(node, tags, status));
  }

  private VerbRun renderFile(String token, String json) throws IOException {
    Files.writeString(file, json.replace('\'', '"'));
    return VerbRun.of(
        new TemplatesFeature(),
        "template render -token=" + token + " " + agent.addressOption(),
        file.toString());
  }

  private VerbRun render(String token, String keys) throws IOException {
    return renderFile(token, "{'templates': [{'path': '/etc/x', " + keys + "}]}");
  }

  private VerbRun render(String keys) throws IOException {
    return render(AclApi.ADMIN, keys);
  }

  @Test
  void onlyAListOfHealthyInstancesChangesWithTheirHealth() throws IOException {
    register("c", "critical", "");
    register("b", "warning", "");
    register("a", "passing", "");
    agent.registerLocal("{'Name': 'web'}");
    Intervention.Key drain = new Intervention.Key(Intervention.Kind.WEIGHT, "web");
    Await.result(
        agent.local().intervene(new Intervention(drain, 0, "", "", 0, Intervention.NO_EXPIRY)));
    assertEquals("a=10;b=2;", render(WEIGHTS).succeeds());
    String all = render(WEIGHTS + ", 'healthy': false").succeeds();
    assertTrue(all.startsWith("a=10;b=10;c=10;" + RunningApi.NODE), all);
  }

  @Test
  void anInstanceNeedsAllRequiredTagsAndNoForbiddenOne() throws IOException {
    register("a", "passing", "'blue', 'v2'");
    register("b", "passing", "'blue'");
    register("c", "passing", "'blue', 'v2', 'canary'");
    assertEquals("a=10;", render(WEIGHTS + ", 'tags': ['blue', 'v2', '!canary']").succeeds());
  }

  /** A pool without its hidden part would look good. */
  @Test
  void aTokenReadsAllOfASourceOrNothing() throws IOException {
    register("a", "passing", "");
    String web = "service 'web' { policy = 'read' } ";
    assertEquals("a=10;", render(agent.token(web + NODES), WEIGHTS).succeeds());
    for (String rules : List.of(web, NODES, web + NODES + "node 'b' { policy = 'deny' }")) {
      render(agent.token(rules), WEIGHTS).fails(1, "Permission denied");
    }
  }

  @Test
  void keysNeedTheirOwnPermission() throws IOException {
    agent.put("/v1/kv/app/limit", "5");
    String key = "'content': '{{k}}', 'data': {'k': {'key': 'app/limit'}}";
    String prefix = "'content': '{{#p}}{{key}}={{value}}{{/p}}', 'data': {'p': {'prefix': 'app/'}}";
    String rules = "key_prefix 'app/' { policy = 'read' } ";
    assertEquals("limit=5", render(agent.token(rules), prefix).succeeds());
    String partial = agent.token(rules + "key 'app/password' { policy = 'deny' }");
    assertEquals("5", render(partial, key).succeeds());
    render(partial, prefix).fails(1, "Permission denied");
    render(agent.token(NODES), key).fails(1, "Permission denied");
  }

  @Test
  void aServerWithoutALeaderConfirmsNoContent() throws IOException {
    register("a", "passing", "");
    agent.api.catalog.lead("");
    render(WEIGHTS).fails(1, "No cluster leader");
  }

  @Test
  void aStuckTemplateFailsTheCommand_andTheOthersArePrintedWithTheirPaths() throws IOException {
    register("a", "passing", "");
    VerbRun run =
        renderFile(
            AclApi.ADMIN,
            "{'templates': [{'path': '/q', 'query': 'none', 'format': 'json'}, {'path': '/w', "
                + WEIGHTS
                + "}]}");
    run.fails(1, "/q would stay as it is: the prepared query none does not exist");
    assertEquals("==> /w <==\na=10;", run.out());
    String detailed =
        "template render -detailed-exitcode -token=" + AclApi.ADMIN + " " + agent.addressOption();
    VerbRun.of(new TemplatesFeature(), detailed, file.toString()).fails(3, "/q");
    agent.api.catalog.lead("");
    VerbRun.of(new TemplatesFeature(), detailed, file.toString()).fails(1, "No cluster leader");
  }

  @Test
  void unknownSourcesAreRefusedWithACode_andInTheWordsThatReleasedAgentsKnow() {
    var answer = agent.api.get("/v1/template/data?request=new&token=" + AclApi.ADMIN);
    assertEquals(List.of("unsupported"), answer.headers().allValues("X-Discovery-Refusal"));
    assertTrue(answer.body().startsWith("Invalid request"), answer::body);
  }

  @Test
  void aFileWithoutValidTemplatesIsRefused() throws IOException {
    String one = "{'path': '/x', 'service': 'web', 'format': 'json'}";
    Map<String, String> reasons =
        Map.of(
            "{}",
            "declares no template",
            "{'templates': [" + one + ", " + one + "]}",
            "has the same path as",
            "{'template': [" + one + "]}",
            "templates",
            "{'templates': [",
            "templates.json:1:");
    for (Map.Entry<String, String> each : reasons.entrySet()) {
      renderFile(AclApi.ADMIN, each.getKey()).fails(1, each.getValue());
    }
  }

  @Test
  void aMalformedRequestForDataIsTheClientsMistake() {
    for (String request :
        List.of(
            "",
            "[",
            "{}",
            "{'Sources': {'a': null}}",
            "{'Sources': {'a': {}}}",
            "{'Sources': {'a': {'Kind': 'NONE'}}}")) {
      String target =
          "/v1/template/data?token=%s&request=%s"
              .formatted(AclApi.ADMIN, PercentEncoding.encode(request.replace('\'', '"')));
      assertEquals(400, agent.api.get(target).statusCode(), request);
    }
  }

  @Test
  void theHelperGetsNoInstructionFromAFileThatOthersCanWrite() throws IOException {
    Files.writeString(
        file, "{\"templates\": [{\"path\": \"/x\", \"service\": \"web\", \"format\": \"json\"}]}");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    Path output = file.resolveSibling("plan");
    VerbRun run =
        VerbRun.of(new TemplatesFeature(), "template plan", output.toString(), file.toString());
    run.fails(0, file + " is refused");
    assertEquals(
        new TemplateCommand.Plan.Result(List.of(), List.of(file.toString())),
        Json.read(Files.readAllBytes(output), TemplateCommand.Plan.Result.class));
  }

  @Test
  void aFileThatHasDisappearedKeepsItsEarlierInstructions() throws IOException {
    String gone = file.resolveSibling("gone.json").toString();
    Path output = file.resolveSibling("plan");
    VerbRun.of(new TemplatesFeature(), "template plan", output.toString(), gone).fails(0, gone);
    assertEquals(
        new TemplateCommand.Plan.Result(List.of(), List.of(gone)),
        Json.read(Files.readAllBytes(output), TemplateCommand.Plan.Result.class));
  }

  @Test
  void aPrefixWithoutASlashNeedsOnlyThePermissionForItsFolder() throws IOException {
    agent.put("/v1/kv/app1", "5");
    String keys = "'content': '{{p.count}}', 'data': {'p': {'prefix': 'app', 'min_keys': 0}}";
    assertEquals(
        "0", render(agent.token("key_prefix 'app/' { policy = 'read' }"), keys).succeeds());
    render(agent.token("key_prefix 'app' { policy = 'read' }"), keys).fails(1, "app* for those");
  }
}
