package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Command.Finished;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Load;
import io.discovery.acceptance.Prerequisite;
import io.discovery.acceptance.Scenario;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Puppet alone sets up a datacenter: three servers, which authenticate with certificates of
 * Puppet's authority, and a client agent with policies. Hiera contains no secret.
 */
@Tag("container")
@Tag("release")
class DatacenterTest extends Scenario {
  private static final String COMMON = "data/common.yaml";
  private static final String ALONE = "discovery::server: true\ndiscovery::bootstrap_expect: 1\n";
  private static final String SHOP = "shop.service.discovery.";

  private static final String POLICIES = "discovery::policies:\n";
  private static final String BY_ROLE = "  shops: { pp_roles: shop, write_keys: shop/ }\n";
  private static final String BY_NAME =
      "  inventory: { certnames: 'sh*.example.test', write_keys: 'inventory/${certname}/' }\n";

  /** The documented time after which a revoked certificate is refused. */
  private static final Duration REVOCATION = Duration.ofMinutes(1);

  /** The address at which every agent listens. */
  private static final int GOSSIP = 8301;

  /** Pause between the first runs of the servers, s. */
  private static final int APART = Integer.getInteger("fleet.apart", 0);

  private final Fleet fleet = Fleet.shared();
  private Environment environment;
  private Node shop;
  private Node a;
  private Node b;
  private Node c;

  @BeforeAll
  void start() {
    environment = fleet.server().environment("datacenter").withoutLookups();
    environment.replace(
        COMMON,
        ALONE,
        """
        discovery::retry_join: [servera.%1$s, serverb.%1$s, serverc.%1$s]
        discovery::tls: puppet
        discovery::ports: { https: 8501 }
        discovery::client_addr: 0.0.0.0
        discovery::access: { trusted_addresses: [%2$s] }
        """
            .formatted(Machine.DOMAIN, fleet.server().node().gateway()));
    environment.replace(COMMON, POLICIES, POLICIES + BY_ROLE + BY_NAME);
    for (String name : List.of("servera", "serverb", "serverc")) {
      environment.data(name, "role: role::discoveryserver\n");
    }
    environment.data("shop", "discovery::services: { shop: { port: %d } }\n".formatted(GOSSIP));
    shop = closeAtEnd(fleet.node("shop", environment));
    a = closeAtEnd(fleet.node("servera", environment));
    b = closeAtEnd(fleet.node("serverb", environment));
    c = closeAtEnd(fleet.node("serverc", environment));
    shop.write("/etc/puppet/csr_attributes.yaml", "extension_requests: { pp_role: shop }\n");
  }

  /** The first servers wait for the later ones and need no second Puppet run. */
  @Test
  @Order(1)
  @Prerequisite
  void theClusterFormsRunByRun() {
    together(shop, a).forEach(run -> assertTrue(run.changed()));
    for (Node next : List.of(b, c)) {
      next.run("sleep", Integer.toString(APART)).requireSuccess();
      assertTrue(next.puppet().changed());
    }
    Eventually.await(
        "all are members",
        () -> shop.run("discovery", "members").out(),
        members ->
            members.lines().filter(line -> line.contains(" alive ")).count() == 4
                && members.lines().filter(line -> line.contains(" server ")).count() == 3);
    shop.dig(SHOP, "SRV", "answered", answer -> answer.size() == 1);
    for (String domain : List.of("discovery", "consul")) {
      shop.dig("consul.service." + domain + ".", "A", "the servers", answer -> answer.size() == 3);
    }
    together(shop, c).forEach(run -> assertEquals(0, run.status(), "the second run: " + run));
  }

  @Test
  @Order(2)
  @Prerequisite
  void aClientAgentChangesOnlyItsNodeAndWhatPoliciesGrant() {
    Node server = a;
    shop.awaitWrite("shop/open", 200);
    shop.awaitWrite(inventory(shop), 200);
    assertEquals(403, shop.status("root", "PUT", "/v1/kv/" + inventory(server), "1"));
    assertEquals(403, shop.status("root", "GET", "/v1/kv/puppet/common", ""));
    assertEquals(403, shop.status("nobody", "PUT", "/v1/kv/shop/open", "0"));
    assertEquals(403, shop.status("nobody", "GET", "/v1/kv/shop/open", ""));
    String other = "{\"Node\": \"%s\", \"Address\": \"127.0.0.1\"}".formatted(server.fqdn());
    for (String path :
        List.of("catalog/register", "catalog/deregister", "agent/force-leave/" + server.fqdn())) {
      assertEquals(403, shop.status("root", "PUT", "/v1/" + path, other), path);
    }
  }

  /** No client request fails, neither at the client agent nor at the servers. */
  @Test
  @Order(3)
  @Prerequisite
  void allServersAreReconfiguredAtOnce() throws Exception {
    environment.write(
        COMMON, environment.read(COMMON) + "discovery::config_hash: { node_meta: { rack: r7 } }\n");
    DnsLoop names = shop.ask("shop", GOSSIP);
    try (Load load = new Load(a.http(), b.http(), c.http())) {
      Eventually.awaitTrue("writes are acknowledged", () -> load.acknowledged().size() > 50);
      together(a, b, c).forEach(run -> assertTrue(run.changed()));
      // A Puppet run waits at most a minute for its server's turn to restart.
      Eventually.await(
          "all servers have the new configuration",
          () -> reconfigured(shop),
          changed -> changed == 3);
      int then = load.acknowledged().size();
      Eventually.awaitTrue("writes go on", () -> load.acknowledged().size() > then + 50);
      load.end();
      assertEquals(List.of(), load.unanswered());
      for (Node each : List.of(a, b, c)) {
        assertEquals(List.of(), load.lost(each.http()));
      }
    }
    List<DnsLoop.Answer> result = names.end();
    // Each query was sent once; the client agent answers whatever the state of the servers.
    assertEquals(List.of(), result.stream().filter(answer -> !answer.answered()).toList());
    assertEquals(List.of(), result.stream().filter(DnsLoop.Answer::wrong).toList());
  }

  /** The client agent restarts for the same change, and its services must stay registered. */
  @Test
  @Order(4)
  void aClientAgentRestartsWithoutLeaving() {
    Node observer = a;
    assertTrue(shop.puppet().changed());
    Eventually.awaitTrue("it has the new configuration", () -> reconfigured(observer) == 4);
    String member = "member " + shop.fqdn();
    assertEquals(
        List.of(),
        observer
            .journal("discovery")
            .lines()
            .filter(line -> line.contains(member) && line.endsWith(" left"))
            .toList());
  }

  @Test
  @Order(5)
  void aServerHasAProtectedKeyAndRequiresCertificates() {
    Node server = a;
    assertEquals(
        "root:root 600 key.pem\n",
        server
            .shell("cd /etc/discovery/tls && stat -c '%U:%G %a %n' key.pem")
            .requireSuccess()
            .out());
    assertTrue(server.journal("discovery").contains("a server certificate may connect"));
    assertEquals(0, https(server, "--cert", "cert.pem", "--key", "key.pem").status());
    assertNotEquals(0, https(server).status(), "without a certificate");
  }

  @Test
  @Order(6)
  void aBrokenPolicyFileChangesNothing() {
    Node server = b;
    String file = "/etc/discovery/puppet.d/policy_shops.json";
    server.run("sed", "-i", "s/write/wrote/", file).requireSuccess();
    String line = server.run("sed", "-n", "/wrote/=", file).out().strip();
    Eventually.await(
        "the log names the file",
        () -> server.journal("discovery"),
        log -> log.contains("policy file refused file=" + file + " line=" + line + " "));
    String place = file + ":" + line + ":";
    Eventually.awaitText(
        "the API names the file", () -> server.http().get("/v1/agent/definitions").body(), place);
    Finished validation = server.run("discovery", "validate", file);
    assertTrue(validation.err().contains(place), validation::output);
    shop.awaitWrite("shop/open", 200);
  }

  @Test
  @Order(7)
  void aPolicyEndsWithItsRemovalFromOneServer() {
    Node server = a;
    environment.replace(COMMON, BY_ROLE, "");
    assertTrue(server.puppet().changed());
    shop.awaitWrite("shop/open", 403);
    shop.awaitWrite(inventory(shop), 200);
  }

  /** No Puppet run follows the revocation, and both machines have open connections. */
  @Test
  @Order(8)
  void revokedMachinesAreDisconnected() throws IOException {
    Node revoked = c;
    Node[] others = {a, b};
    List<String> known =
        Eventually.await("a gossip key", () -> gossipKeys(others[0]), keys -> !keys.isEmpty());
    fleet
        .server()
        .node()
        .run("puppetserver", "ca", "revoke", "--certname", shop.fqdn() + "," + revoked.fqdn())
        .requireSuccess();
    String line = "the certificate of " + revoked.fqdn() + " is revoked";
    Eventually.await(
        "the revoked machines are disconnected",
        REVOCATION,
        () ->
            Stream.of(others).allMatch(each -> each.journal("discovery").contains(line))
                && shop.status("root", "GET", "/v1/kv/" + inventory(shop), "") != 200,
        all -> all);
    Eventually.awaitTrue(
        "the other servers accept writes",
        () -> others[0].http().put("/v1/kv/x", "").status() == 200);
    assertEquals(404, revoked.http().get("/v1/kv/x?stale").status());
    assertNotEquals(200, shop.status("root", "PUT", "/v1/kv/" + inventory(shop), "revoked"));
    assertEquals("1", others[0].http().get("/v1/kv/" + inventory(shop) + "?raw").body());
    others[0].dig(SHOP, "SRV", "not answered", List::isEmpty);
    Eventually.await(
        "the servers accept no gossip key that the revoked machines know",
        () -> gossipKeys(others[0]),
        keys -> keys.size() == 1 && Collections.disjoint(keys, known));
  }

  private static String inventory(Node node) {
    return "inventory/" + node.fqdn() + "/disks";
  }

  private static int reconfigured(Node asked) {
    return asked.http("/v1/catalog/nodes?node-meta=rack:r7").elements().size();
  }

  private static List<String> gossipKeys(Node server) {
    return server.http("/v1/operator/keyring").get(0).get("Keys").names();
  }

  /** Runs Puppet on all of them at the same time. */
  private static List<PuppetRun> together(Node... nodes) {
    List<CompletableFuture<PuppetRun>> runs =
        Stream.of(nodes)
            .map(node ->
                CompletableFuture.supplyAsync(
                    () -> node.puppet(), task -> Thread.ofVirtual().start(task)))
            .toList();
    return runs.stream().map(CompletableFuture::join).toList();
  }

  private static Finished https(Node at, String... certificate) {
    return at.shell(
        "cd /etc/discovery/tls && curl -sS --fail --cacert ca.pem %s --resolve %2$s:8501:127.0.0.1 https://%2$s:8501/v1/status/leader"
            .formatted(String.join(" ", certificate), at.fqdn()));
  }
}
