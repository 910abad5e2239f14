package io.discovery.acceptance.consul;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Import, mirror and comparison against a real Consul with ACLs and TLS. */
@Tag("release")
class ImportAndMirrorTest extends Scenario {
  private static final int KEYS = 10_000;
  private static final int BATCH = 50;
  private static final String READ =
      "node_prefix \\'\\' { policy = \\'read\\' } service_prefix \\'\\' { policy = \\'read\\' }";

  private final String management = UUID.randomUUID().toString();
  private SecuredConsul consul;
  private Agent ours;
  private Json shop;
  private Json reader;
  private String query;

  @BeforeAll
  void consulHasData() throws IOException {
    consul = closeAtEnd(new SecuredConsul());
    ours = closeAtEnd(discovery("import-from"));
    keys();
    consul.put("acl/policy", "{'Name': 'discover', 'Rules': '" + READ + "'}");
    consul.put(
        "acl/policy", "{'Name': 'shop', 'Rules': 'key_prefix \\'k/1\\' { policy = \\'read\\' }'}");
    consul.put("acl/role", "{'Name': 'shops', 'Policies': [{'Name': 'shop'}]}");
    String discover = "{'Policies': [{'Name': 'discover'}]}";
    consul.put("acl/token/00000000-0000-0000-0000-000000000002", discover);
    reader = consul.put("acl/token", discover);
    shop =
        consul.put(
            "acl/token",
            "{'Roles': [{'Name': 'shops'}], 'ServiceIdentities': [{'ServiceName': 'shop'}],"
                + " 'ExpirationTTL': '20h'}");
    consul.put("acl/create", "{'Name': 'old', 'Rules': 'key \\'\\' { policy = \\'read\\' }'}");
    consul.put("config", "{'Kind': 'service-defaults', 'Name': 'nfs', 'Protocol': 'tcp'}");
    nas("passing");
    consul.put("agent/service/register", "{'Name': 'web', 'Port': 80, 'Tags': ['blue']}");
    String post = "{\"Name\": \"storage\", \"Service\": {\"Service\": \"nfs\"}}";
    String url = "http://" + consul.plainAddress() + "/v1/query?token=" + consul.token;
    query = Json.of(Command.of("curl", "-sSf", "-d", post, url).run().out()).get("ID").text();
  }

  private void keys() throws IOException {
    Random random = new Random(1);
    for (int from = 0; from < KEYS; from += BATCH) {
      StringJoiner batch = new StringJoiner(",", "[", "]");
      for (int i = from; i < from + BATCH; i++) {
        byte[] value = new byte[i % 200];
        random.nextBytes(value);
        batch.add(
            "{'KV': {'Verb': 'set', 'Key': 'k/%d%s', 'Flags': %s, 'Value': '%s'}}"
                .formatted(
                    i,
                    List.of("", "/", "/ü ?#%", "//../x").get(i % 4),
                    Long.toUnsignedString(i % 3 == 0 ? 0 : random.nextLong()),
                    Base64.getEncoder().encodeToString(value)));
      }
      consul.put("txn", batch.toString());
    }
    consul.put("kv/k/largest?flags=7", "x".repeat(512 << 10));
    for (String behavior : List.of("release", "delete")) {
      Json session = consul.put("session/create", "{'Checks': [], 'Behavior': '" + behavior + "'}");
      consul.put("kv/locks/" + behavior + "?acquire=" + session.get("ID").text(), "holder");
    }
  }

  private void nas(String status) throws IOException {
    consul.put(
        "catalog/register",
        """
        {'Node': 'nas', 'Address': '192.0.2.9', 'NodeMeta': {'external-node': 'true', 'rack': ''},
         'Service': {'Service': 'nfs', 'Port': 2049, 'Tags': ['v4'], 'Meta': {'size': '8'}},
         'Checks': [{'Name': 'ping', 'Status': 'passing'},
           {'Name': 'nfs-port', 'ServiceID': 'nfs', 'Status': '%s',
            'Definition': {'TCP': '192.0.2.9:2049', 'Interval': '90s'}}]}
        """
            .formatted(status));
  }

  private Agent discovery(String name) {
    String acl =
        "-hcl=acl { enabled = true default_policy = \"deny\" tokens { initial_management = \""
            + management
            + "\" } }";
    Agent agent = Agent.server(Distribution.directory(name), acl);
    agent.ready();
    Eventually.await("the management token exists", () -> get(agent, "acl/tokens"), _ -> true);
    return agent;
  }

  @Test
  @Order(1)
  @Prerequisite
  void theMirrorAnswersConsulsServices() throws IOException {
    List<Path> tls = consul.clientFiles();
    ours.drop(
        "mirror.json",
        """
        {"consul_mirror": {"addresses": ["https://127.0.0.1:%d", "%s"], "token": "%s",
          "ca_file": "%s", "cert_file": "%s", "key_file": "%s", "tls_server_name": "%s"}}
        """
            .formatted(
                Ports.free(),
                consul.address(),
                reader.get("SecretID").text(),
                tls.get(0),
                tls.get(1),
                tls.get(2),
                SecuredConsul.SERVER_NAME));
    awaitPassing("web", 1);
    awaitPassing("nfs", 1);
    Json web = get(ours, "catalog/service/web").get(0);
    assertEquals("consul", web.get("ServiceMeta").get("source").text());
    assertEquals(1, get(ours, "catalog/service/consul").elements().size());
    nas("critical");
    awaitPassing("nfs", 0);
    nas("passing");
    awaitPassing("nfs", 1);
    assertContains(run(ours, "why", "web").output(), "comes from Consul", "up to date");
    assertLacks(ours.logged(), reader.get("SecretID").text());
  }

  @Test
  @Order(2)
  @Prerequisite
  void theLastStateIsKeptWithItsAgeWhileConsulIsDead() throws IOException {
    consul.close();
    Eventually.await(
        "the marker has a time",
        () -> get(ours, "health/checks/web").get(0).get("Notes").text(),
        notes -> notes.startsWith("Not updated since 20"));
    assertContains(run(ours, "why", "web").output(), "comes from Consul", "last read", "s ago");
    assertContains(ours.logged(), "mirror of Consul is not updated", "does not answer");
    String metrics = ours.http().text("/v1/agent/metrics?format=prometheus&token=" + management);
    String age = metrics.replaceFirst("(?s).*\ndiscovery_mirror_age_seconds (\\S+).*", "$1");
    assertTrue(Double.parseDouble(age) >= 10, age);
    awaitPassing("web", 1);

    consul.start();
    Eventually.await(
        "the mirror follows again",
        () -> get(ours, "health/checks/web").get(0).get("Notes").text(),
        String::isEmpty);
  }

  @Test
  @Order(3)
  void mistakesAreRefusedBeforeAnythingIsWritten() throws IOException {
    String self = "127.0.0.1:" + ours.httpPort();
    String plain = consul.plainAddress();
    assertFails(run(ours, "import", "consul", "-from", self), "is a discovery agent");
    assertFails(run(ours, "import", "consul", "-from", plain), "management token");
    assertFails(run(ours, "import", "consul", "-from", consul.address()), "no TLS connection");
    assertFails(
        run(ours, "import", "consul", "-from", plain, "-http-addr", plain),
        "is not a discovery agent");
    assertContains(
        withConsul("import", "consul", "-dry-run", "-from").requireSuccess().out(), "dry run");
    assertEquals(List.of(), get(ours, "kv/?keys").elements());
  }

  @Test
  @Order(4)
  @Prerequisite
  void everythingArrivesFromARunningCluster() throws IOException {
    assertImported(ours, withConsul("import", "consul", "-from"));
    assertUnchangedBy(ours, () -> withConsul("import", "consul", "-from"));
  }

  @Test
  @Order(5)
  void everythingArrivesFromASnapshot() throws IOException {
    Path file = consul.file("backup.snap");
    consul.run("snapshot", "save", file.toString());
    try (Agent fresh = discovery("import-snapshot")) {
      String[] words = {"import", "consul", "-snapshot", file.toString()};
      assertImported(fresh, run(fresh, words));
      assertUnchangedBy(fresh, () -> run(fresh, words));
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(whole, whole.length / 2));
      assertFails(run(fresh, words), "backup.snap: failed to decompress");
    }
  }

  @Test
  @Order(6)
  void compareFindsAPlantedDifference() throws IOException {
    consul.put("catalog/register", "{'Node': 'nodea', 'Address': '127.0.0.1'}");
    assertContains(withConsul("compare", "-with").requireSuccess().out(), "0 of 17 answers differ");

    String moved = "{\"Node\": \"nas\", \"Address\": \"192.0.2.10\"}";
    ours.http().put("/v1/catalog/register?token=" + management, moved).requireSuccess();
    Command.Finished planted = withConsul("compare", "-with");
    assertEquals(1, planted.status());
    assertContains(
        planted.out(),
        "nfs on nas: the address is 192.0.2.9 in Consul, and 192.0.2.10 in discovery",
        "nfs.service.consul A\n  only Consul:    192.0.2.9\n  only discovery: 192.0.2.10\n",
        "nas.node.consul A");
    assertLacks(planted.out(), "web");
  }

  @Test
  @Order(7)
  void switchingTheMirrorOffRemovesWhatWasNotImported() throws IOException {
    ours.drop("mirror.json", "{\"consul_mirror\": {\"enabled\": false}}");
    Eventually.awaitEqual(List.of("nas", "nodea"), () -> get(ours, "catalog/nodes").texts("Node"));
    awaitPassing("web", 0);
    awaitPassing("nfs", 1);
  }

  /** Consul ignores a rule that it does not know. Without the policy, the token could read more. */
  @Test
  @Order(8)
  void aTokenIsNotImportedWithoutOneOfItsPolicies() throws IOException {
    consul.put(
        "acl/policy",
        "{'Name': 'odd', 'Rules': 'kee = 1 key \\'k/100\\' { policy = \\'deny\\' }'}");
    Json token = consul.put("acl/token", "{'Policies': [{'Name': 'odd'}, {'Name': 'shop'}]}");
    Command.Finished finished = withConsul("import", "consul", "-only=acls", "-from");
    assertEquals(1, finished.status(), finished.output());
    assertContains(finished.out(), "Refused:", "kee", "one of its policies or roles is refused");
    String secret = token.get("SecretID").text();
    assertEquals(403, ours.http().get("/v1/acl/token/self?token=" + secret).status());
  }

  private void assertImported(Agent to, Command.Finished finished) throws IOException {
    assertContains(
        finished.requireSuccess().out(),
        "2  sessions",
        "locks/delete",
        "1  legacy tokens",
        "1  configuration entries",
        "1  nodes with a Consul agent");
    List<String> keys = keys(get(to, "kv/k/?recurse"));
    assertEquals(KEYS + 1, keys.size());
    assertTrue(keys(consul.get("kv/k/?recurse")).equals(keys), "the keys differ");
    assertEquals(1, get(to, "kv/locks/?keys").elements().size());

    String asShop = "?token=" + shop.get("SecretID").text();
    assertEquals(200, to.http().get("/v1/kv/k/100" + asShop).status());
    assertEquals(403, to.http().get("/v1/kv/k/200" + asShop).status());
    Json self = to.http().get("/v1/acl/token/self" + asShop).json();
    assertEquals(shop.get("AccessorID"), self.get("AccessorID"));
    assertEquals(expiration(shop), expiration(self));

    Json nfs = to.http().get("/v1/health/service/nfs").json().get(0);
    assertEquals(List.of("size"), nfs.get("Service").get("Meta").names());
    assertEquals(List.of("external-node", "rack"), nfs.get("Node").get("Meta").names());
    assertEquals(2, nfs.get("Checks").elements().size());
    assertEquals("1m30s", nfs.get("Checks").get(1).get("Definition").get("Interval").text());
    assertEquals(1, get(to, "query/" + query + "/execute").get("Nodes").elements().size());
  }

  private static long expiration(Json token) {
    return OffsetDateTime.parse(token.get("ExpirationTime").text()).toEpochSecond();
  }

  private void assertUnchangedBy(Agent agent, Supplier<Command.Finished> again) throws IOException {
    List<Long> before = indexes(agent);
    String report = again.get().requireSuccess().out();
    for (String kind : "keys nodes services policies roles tokens queries".split(" ", -1)) {
      assertTrue(report.matches("(?s).*\n" + kind + " +0 +0 +[1-9]\\d* +0\n.*"), report);
    }
    assertEquals(before, indexes(agent));
  }

  private List<Long> indexes(Agent agent) throws IOException {
    List<Long> indexes = new ArrayList<>();
    for (String path : List.of("kv/?keys&", "health/service/nfs?", "acl/tokens?", "query?")) {
      indexes.add(agent.http().get("/v1/" + path + "token=" + management).requireSuccess().index());
    }
    return indexes;
  }

  private static List<String> keys(Json entries) {
    return entries.elements().stream()
        .map(each -> List.of(each.get("Key"), each.get("Flags"), each.get("Value")).toString())
        .toList();
  }

  private void awaitPassing(String service, int instances) {
    Eventually.await(
        service + " has " + instances + " healthy instances",
        () -> get(ours, "health/service/" + service + "?passing").elements().size(),
        found -> found == instances);
  }

  private Json get(Agent from, String path) throws IOException {
    String token = (path.contains("?") ? "&" : "?") + "token=" + management;
    return from.http().json("/v1/" + path + token);
  }

  private Command.Finished run(Agent at, String... words) {
    return at.command(words).with("DISCOVERY_HTTP_TOKEN", management).run();
  }

  /** Runs a verb whose last word is the option for Consul's address. */
  private Command.Finished withConsul(String... verb) {
    List<Path> tls = consul.clientFiles();
    List<String> words = new ArrayList<>(List.of(verb));
    words.add(consul.address());
    words.add("-consul-token=" + consul.token);
    words.add("-consul-ca-file=" + tls.get(0));
    words.add("-consul-client-cert=" + tls.get(1));
    words.add("-consul-client-key=" + tls.get(2));
    words.add("-consul-tls-server-name=" + SecuredConsul.SERVER_NAME);
    return run(ours, words.toArray(String[]::new));
  }

  private static void assertFails(Command.Finished finished, String message) {
    assertEquals(1, finished.status(), finished.output());
    assertContains(finished.err(), message);
  }
}
