package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Consul's own command takes the steps of Consul's guide "Securing Consul with ACLs" on three
 * servers and a client agent, and then manages policies, roles and tokens. Programs in Go, Python
 * and Ruby use the tokens.
 */
@Tag("release")
class AclTutorialTest extends Scenario {
  private static final String ACL =
      """
      "acl": {"enabled": true, "default_policy": "deny", "enable_token_persistence": true},
      "log_level": "debug"
      """;
  private static final String DENIED = "403 (Permission denied";
  private static final String UNKNOWN = "403 (ACL not found";

  /** For the read of a key, Consul's command shows the status without the reason. */
  private static final String READ_DENIED = "response code: 403";

  private static final Path CLIENTS = Path.of("src/test/resources/clients");

  private final Path consul = Consul.command();
  private final Path directory = Distribution.directory("acl-tutorial-files");
  private final Servers servers =
      closeAtEnd(new Servers("acl-tutorial", 3, 3, _ -> ACL).withRaftMultiplier(5));
  private final List<String> secrets = new ArrayList<>();
  private String management = "";
  private List<Agent> all;
  private Agent web;

  private record Token(String accessor, String secret) {}

  @BeforeAll
  void start() {
    all = List.of(servers.start(), servers.start(), servers.start());
    all.forEach(Agent::ready);
    web = servers.client("web", ACL).ready();
  }

  @Test
  @Order(1)
  @Prerequisite
  void bootstrapGivesOneManagementToken() {
    Agent server = all.getFirst();
    String out = run(server, "", "acl bootstrap").requireSuccess().out();
    assertContains(out, "00000000-0000-0000-0000-000000000001 - global-management");
    management = token(out).secret();
    assertRefused("ACL bootstrap no longer allowed", run(server, "", "acl bootstrap"));
    Eventually.awaitTrue(
        "all agents are members", () -> manage(web, "members").lines().count() == 1 + 4);
    assertEquals("", run(web, "", "members").out());
    assertRefused(DENIED, run(web, "", "acl token list"));
  }

  @Test
  @Order(2)
  @Prerequisite
  void anAgentRegistersItsServicesOnceItHasAToken() throws IOException {
    web.drop("early.json", "{\"service\": {\"name\": \"early\"}}");
    for (int slot = 1; slot <= 3; slot++) {
      agentToken(servers.all().get(slot - 1), "server" + slot);
    }
    assertFalse(manage(web, "catalog services").contains("early"));
    agentToken(web, "web");
    awaitService(web, "early");
  }

  @Test
  @Order(3)
  @Prerequisite
  void aServiceTokenWritesOnlyItsService() throws IOException {
    String secret =
        tokenWithPolicy(web, "dashboard-service", "service \"dashboard\" { policy = \"write\" }")
            .secret();
    web.drop(
        "dashboard.json",
        """
        {"service": {"name": "dashboard", "port": 9002, "token": "%s", "check": {
          "id": "dashboard-check", "http": "http://127.0.0.1:%d/", "interval": "1s"}}}
        """
            .formatted(secret, web.httpPort()));
    manage(web, "reload");
    awaitService(web, "dashboard");
    run(web, secret, "services register -name=dashboard -id=second").requireSuccess();
    run(web, secret, "services deregister -id=second").requireSuccess();
    assertRefused(DENIED, run(web, secret, "services register -name=counting"));
    assertRefused(DENIED, run(web, secret, "services deregister -id=early"));
    assertEquals("dashboard\n", run(web, secret, "catalog services").out());
  }

  @Test
  @Order(4)
  @Prerequisite
  void dnsAnswersWithTheDefaultToken() throws IOException {
    assertEquals(List.of(), web.dig().brief("dashboard.service.consul", "SRV"));
    String rules =
        """
        node_prefix "" { policy = "read" }
        service_prefix "" { policy = "read" }
        # for prepared queries
        query_prefix "" { policy = "read" }
        """;
    manage(
        web, "acl set-agent-token default " + tokenWithPolicy(web, "dns-requests", rules).secret());
    awaitDns(web);
    assertEquals(List.of(), servers.all().getFirst().dig().brief("early.service.consul", "A"));
  }

  @Test
  @Order(5)
  @Prerequisite
  void aTokenReadsAndWritesOnlyItsKeys() throws IOException {
    for (String key : List.of("redis/port", "redis/host", "counting-app", "apps/secret")) {
      manage(web, "kv put " + key + " 1");
    }
    String rules =
        """
        key_prefix "redis/" { policy = "read" }
        key "dashboard-app" { policy = "write" }
        key "counting-app" { policy = "read" }
        """;
    String secret = tokenWithPolicy(web, "keys", rules).secret();
    assertEquals("redis/host:1\nredis/port:1\n", run(web, secret, "kv get -recurse redis/").out());
    assertEquals("counting-app\nredis/\n", run(web, secret, "kv get -keys").out());
    assertEquals("1\n", run(web, secret, "kv get counting-app").out());
    run(web, secret, "kv put dashboard-app 1").requireSuccess();
    run(web, secret, "kv delete dashboard-app").requireSuccess();
    assertRefused(DENIED, run(web, secret, "kv put counting-app 2"));
    assertRefused(DENIED, run(web, secret, "kv delete -recurse redis/"));
    assertRefused(READ_DENIED, run(web, secret, "kv get apps/secret"));
  }

  /** The guide's token for the web page, here with rules in JSON. */
  @Test
  @Order(6)
  @Prerequisite
  void anOperatorsTokenReadsButSeesNoSecret() throws IOException {
    Agent server = all.getLast();
    String rules =
        """
        {"service_prefix": {"": {"policy": "read"}}, "key_prefix": {"": {"policy": "read"}},
         "node_prefix": {"": {"policy": "read"}}, "acl": "read"}
        """;
    String secret = tokenWithPolicy(server, "operator-ui", rules).secret();
    assertEquals(1 + 4, run(server, secret, "catalog nodes").out().lines().count());
    String tokens = run(server, secret, "acl token list").requireSuccess().out();
    assertContains(tokens, "dns-requests");
    secrets.forEach(each -> assertFalse(tokens.contains(each), tokens));
    assertRefused(DENIED, run(server, secret, "acl policy delete -name=keys"));
    assertRefused(DENIED, run(server, secret, "snapshot save denied.snap"));
  }

  @Test
  @Order(7)
  void changesOfRolesPoliciesAndTokensTakeEffect() throws IOException {
    manage(web, "acl role create -name=cache -policy-name=keys -service-identity=redis");
    Token token = token(manage(web, "acl token create -role-name=cache -expires-ttl=1h"));
    run(web, token.secret(), "services register -name=redis").requireSuccess();
    assertEquals(token, token(run(web, token.secret(), "acl token read -self").out()));
    Token clone = token(manage(web, "acl token clone -description=copy -id=" + token.accessor()));

    Files.writeString(
        directory.resolve("keys.hcl"), "key_prefix \"redis/\" { policy = \"write\" }");
    String policy = manage(web, "acl policy read -format=json -name=keys");
    manage(web, "acl policy update -rules=@keys.hcl -id=" + Json.of(policy).get("ID").text());
    Eventually.awaitTrue(
        "the new rules apply", () -> run(web, clone.secret(), "kv put redis/port 2").status() == 0);
    String role = Json.of(manage(web, "acl role read -format=json -name=cache")).get("ID").text();
    assertTrue(manage(web, "acl role update -description=caches -id=" + role).contains("keys"));
    assertTrue(manage(web, "acl role list").contains("caches"));
    assertTrue(manage(web, "acl policy list").contains("operator-ui:"));
    manage(web, "acl token update -merge-roles -policy-name=web -id=" + clone.accessor());
    String read = manage(web, "acl token read -id=" + clone.accessor().substring(0, 8));
    assertContains(read, " - cache", " - web");

    manage(web, "acl token delete -id=" + token.accessor());
    awaitRefusal(UNKNOWN, web, token.secret(), "kv put redis/port 3");
    manage(web, "acl policy delete -name=keys");
    awaitRefusal(DENIED, web, clone.secret(), "kv put redis/port 3");
    manage(web, "acl role delete -name=cache");
    awaitRefusal(DENIED, web, clone.secret(), "services register -name=redis");
  }

  @Test
  @Order(8)
  void aGoProgramUsesItsToken() throws IOException {
    client(web, "go", Command.of(Consul.compile(CLIENTS.resolve("client.go"))));
  }

  @Test
  @Order(9)
  void aPythonProgramUsesItsToken() throws IOException {
    client(web, "python", Command.of("/usr/bin/python3", CLIENTS + "/client.py"));
  }

  @Test
  @Order(10)
  void aRubyProgramUsesItsToken() throws IOException {
    client(web, "ruby", Command.of("ruby", CLIENTS + "/client.rb"));
  }

  @Test
  @Order(11)
  void theAnonymousTokenTakesAPolicy() {
    Agent server = all.get(1);
    manage(server, "acl token update -id=anonymous -policy-name=dns-requests");
    awaitDns(server);
    assertRefused(READ_DENIED, run(server, "", "kv get redis/port"));
  }

  @Test
  @Order(12)
  void noSecretIsStored() throws IOException {
    manage(web, "snapshot save all.snap");
    List<String> texts = new ArrayList<>(List.of(web.logged()));
    texts.add(Command.of("zgrep", "-ao", "[[:print:]]*", directory + "/all.snap").run().out());
    assertTrue(texts.getLast().contains("dns-requests"));
    texts.add(web.command("why", "dashboard", "-token=" + management).text());
    for (int slot = 0; slot < all.size(); slot++) {
      texts.add(all.get(slot).logged());
      try (Stream<Path> files = Files.walk(servers.data(slot))) {
        // The agent's own tokens are stored as they are, as enable_token_persistence asks.
        for (Path each : files.filter(Files::isRegularFile).toList()) {
          if (!each.endsWith("acl-tokens")) {
            texts.add(Files.readString(each, StandardCharsets.ISO_8859_1));
          }
        }
      }
    }
    for (String secret : secrets) {
      assertFalse(texts.stream().anyMatch(text -> text.contains(secret)), secret);
    }
  }

  @Test
  @Order(13)
  void agentTokensSurviveARestart() {
    web.kill();
    web.drop("late.json", "{\"service\": {\"name\": \"late\"}}");
    web.start().ready();
    awaitService(web, "late");
    awaitDns(web);
  }

  private void agentToken(Agent agent, String node) throws IOException {
    Token token =
        tokenWithPolicy(agent, node, "node \"%s\" { policy = \"write\" }".formatted(node));
    assertRefused(DENIED, run(agent, "", "acl set-agent-token agent " + token.secret()));
    manage(agent, "acl set-agent-token agent " + token.secret());
  }

  private void client(Agent web, String name, Command program) throws IOException {
    policy(web, name, "key_prefix \"apps/%s/\" { policy = \"write\" }".formatted(name));
    Token token =
        token(
            manage(
                web, "acl token create -policy-name=%1$s -service-identity=%1$s".formatted(name)));
    assertEquals(
        """
        apps/%s/port = 80
        other key denied: true
        instance on web
        other service denied: true
        unknown token: true
        """
            .formatted(name),
        at(web, token.secret(), program).requireSuccess().out());
  }

  private void policy(Agent agent, String name, String rules) throws IOException {
    Files.writeString(directory.resolve(name + ".hcl"), rules);
    manage(agent, "acl policy create -name %1$s -rules @%1$s.hcl".formatted(name));
  }

  private Token tokenWithPolicy(Agent agent, String name, String rules) throws IOException {
    policy(agent, name, rules);
    return token(
        manage(agent, "acl token create -description %1$s -policy-name %1$s".formatted(name)));
  }

  private Token token(String output) {
    Matcher ids = Pattern.compile("AccessorID: +(\\S+)\nSecretID: +(\\S+)\n").matcher(output);
    assertTrue(ids.find(), output);
    secrets.add(ids.group(2));
    return new Token(ids.group(1), ids.group(2));
  }

  private void awaitService(Agent agent, String name) {
    Eventually.await(
        name + " is registered",
        () -> manage(agent, "catalog services"),
        names -> names.contains(name));
  }

  private static void awaitDns(Agent agent) {
    Eventually.awaitEqual(
        List.of("1 1 9002 web.node.home.consul."),
        () -> agent.dig().brief("dashboard.service.consul", "SRV"));
  }

  private void awaitRefusal(String reason, Agent agent, String token, String words) {
    Eventually.awaitText(words, () -> run(agent, token, words).err(), reason);
  }

  private static void assertRefused(String reason, Finished finished) {
    assertNotEquals(0, finished.status(), finished::output);
    assertTrue(finished.err().contains(reason), finished::output);
  }

  private String manage(Agent agent, String words) {
    return run(agent, management, words).requireSuccess().out();
  }

  private Finished run(Agent agent, String token, String words) {
    return at(agent, token, Command.of(consul, words.split(" ")).in(directory));
  }

  private static Finished at(Agent agent, String token, Command program) {
    return program
        .with("CONSUL_HTTP_ADDR", "127.0.0.1:" + agent.httpPort())
        .with("CONSUL_HTTP_TOKEN", token)
        .run();
  }
}
