package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * With Puppet's certificates, neither a node's certificate nor its root changes anything of another
 * node over HTTP. Neither agent is given a gossip key.
 */
class NodeIdentityTest extends Scenario {
  private static final String SERVER = "server1.example.test";
  private static final String WEB = "web.example.test";

  private final int https = Ports.free();
  private final PuppetAuthority authority =
      new PuppetAuthority(Distribution.directory("node-identity-ca"));
  private Agent server;
  private Agent web;
  private String session;

  private String tls(String certname) {
    authority.issue(certname);
    return authority.configuration(certname)
        + ", \"verify_incoming\": true, \"verify_server_hostname\": true, \"server_certnames\": [\""
        + SERVER
        + "\"]";
  }

  @BeforeAll
  void start() throws IOException {
    Servers servers =
        closeAtEnd(new Servers("node-identity", 1, 1, _ -> tls(SERVER), "-https-port=" + https));
    server = servers.start().ready();
    server
        .http()
        .put("/v1/agent/service/register", json("{'Name': 'db', 'Check': {'TTL': '1h'}}"))
        .requireSuccess();
    Eventually.awaitTrue(
        "db is registered",
        () -> server.http().get("/v1/health/service/db").body().contains("serfHealth"));
    session = server.http().put("/v1/session/create", "").requireSuccess().json().get("ID").text();
    web = closeAtEnd(client(servers)).ready();
  }

  @Test
  @Order(1)
  @Prerequisite
  void aNodeWritesItsOwnEntries() throws IOException {
    web.http().put("/v1/agent/service/register", json("{'Name': 'web'}")).requireSuccess();
    Eventually.awaitTrue(
        "its own service is in DNS",
        () -> web.dig().brief("web.service.consul", "A").equals(List.of("127.0.0.2")));
    assertEquals(
        "true",
        withCertificate(
            "/v1/catalog/register",
            "{'Node': 'web', 'SkipNodeUpdate': true, 'Service': {'Service': 'more'}}"));
    Eventually.awaitTrue(
        "the agent knows its permissions",
        () -> web.http().get("/v1/operator/keyring").status() == 403);
  }

  @Test
  @Order(2)
  void neitherItsCertificateNorItsRootWritesForAnotherNode() throws IOException {
    for (List<String> each : forbidden(session)) {
      assertDenied(each, withCertificate(each.get(0), each.get(1)));
      assertDenied(each, web.http().put(each.get(0), json(each.get(1))).body());
    }
  }

  @Test
  @Order(3)
  void itsCertificateDoesNotControlAnotherAgent() {
    for (String path :
        List.of(
            "check/pass/service:db",
            "check/deregister/service:db",
            "service/deregister/db",
            "service/register",
            "maintenance?enable=true",
            "leave")) {
      assertDenied(path, withCertificate("/v1/agent/" + path, "{'Name': 'db'}"));
    }
  }

  @Test
  @Order(4)
  void itsRootReadsNoKeys() throws IOException {
    assertEquals(403, web.http().get("/v1/kv/?recurse").status());
  }

  @Test
  @Order(5)
  void theClusterCreatesAndRotatesTheGossipKey() {
    String first = gossipKey(server);
    assertDenied("rotation", web.command("keyring", "-rotate").run().output());
    server.command("keyring", "-rotate").check();
    assertNotEquals(first, gossipKey(server));
    assertFalse((server.logged() + web.logged()).contains(first));
  }

  @Test
  @Order(6)
  void theCheckOfTheOtherNodeIsUnchanged() throws IOException {
    web.close();
    assertEquals(
        "critical", server.http().get("/v1/health/checks/db").json().get(0).get("Status").text());
  }

  /** Waits until both agents use the same key, and accept no other. */
  private static String gossipKey(Agent server) {
    return Eventually.await(
            "both agents use one key",
            () -> server.http().json("/v1/operator/keyring").get(0),
            ring ->
                ring.get("Keys").names().size() == 1
                    && ring.get("PrimaryKeys")
                        .get(ring.get("Keys").names().getFirst())
                        .text()
                        .equals("2"))
        .get("Keys")
        .names()
        .getFirst();
  }

  private static List<List<String>> forbidden(String session) {
    String check =
        "{'Node': 'server1', 'CheckID': 'service:db', 'Name': 'db', 'ServiceID': 'db', 'Status':"
            + " 'passing'}";
    return List.of(
        List.of(
            "/v1/catalog/register",
            "{'Node': 'server1', 'SkipNodeUpdate': true, 'Service': {'Service': 'web'}}"),
        List.of(
            "/v1/catalog/register",
            "{'Node': 'server1', 'SkipNodeUpdate': true, 'Check': " + check + "}"),
        List.of("/v1/catalog/deregister", "{'Node': 'SERVER1'}"),
        List.of("/v1/catalog/deregister", "{'Node': 'server1', 'CheckID': 'service:db'}"),
        List.of("/v1/txn", "[{'Check': {'Verb': 'set', 'Check': " + check + "}}]"),
        List.of(
            "/v1/txn",
            "[{'Service': {'Verb': 'delete', 'Node': 'server1', 'Service': {'ID': 'db'}}}]"),
        List.of("/v1/session/create", "{'Node': 'server1'}"),
        List.of("/v1/session/destroy/" + session, ""),
        List.of("/v1/snapshot", "x"),
        List.of("/v1/snapshot/restore/x", ""),
        List.of("/v1/event/fire/x", ""),
        List.of("/v1/agent/force-leave/server1?prune", ""));
  }

  private Agent client(Servers servers) throws IOException {
    Path directory = Distribution.directory("node-identity-web");
    Files.writeString(directory.resolve("agent.json"), "{" + tls(WEB) + "}");
    String options =
        "-config-file=agent.json -node=web -datacenter=home -data-dir=data -bind=127.0.0.2"
            + " -retry-join=127.0.0.1";
    return Agent.withOptions(
        directory, servers.serverPort(), servers.gossipPort(), options.split(" "));
  }

  private String withCertificate(String path, String body) {
    return Command.of(
            "curl",
            "-sS",
            "-XPUT",
            "--cacert",
            authority.file("ca.pem"),
            "--cert",
            authority.file(WEB + ".pem"),
            "--key",
            authority.file(WEB + ".key"),
            "--resolve",
            SERVER + ":" + https + ":127.0.0.1",
            "-d",
            json(body),
            "https://" + SERVER + ":" + https + path)
        .run()
        .output()
        .strip();
  }

  private static void assertDenied(Object request, String answer) {
    assertTrue(answer.contains("Permission denied"), request + ": " + answer);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
