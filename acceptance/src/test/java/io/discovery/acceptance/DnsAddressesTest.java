package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What dig gets for host names, tagged addresses and signed queries. */
class DnsAddressesTest {
  private static final String SECRET = "cmVwbGFjZSB0aGlzIHNlY3JldCB3aXRoIHlvdXIgb3du";
  private static final String OUTSIDE =
      """
      db.example.test. CNAME edge.example.test.
      edge.example.test. A 192.0.2.1
      edge.example.test. AAAA 2001:db8::1
      """;

  private static void register(Agent agent) {
    for (String each :
        List.of(
            "'db', 'Address': 'db.example.test', 'Service': {'Service': 'db', 'Port': 5432}",
            "'web', 'Address': '10.0.0.1', 'TaggedAddresses': {'lan_ipv6': 'fd00::1'},"
                + " 'Service': {'Service': 'web', 'Port': 80}")) {
      store(agent, "PUT", "/v1/catalog/register", "{'Node': " + each + "}");
    }
    for (String each : List.of("db", "web")) {
      String query = "{'Name': '%s', 'Service': {'Service': '%s'}}".formatted(each, each);
      store(agent, "POST", "/v1/query", query);
    }
  }

  private static void store(Agent agent, String method, String path, String body) {
    Eventually.awaitTrue(
        path + " takes " + body,
        () -> agent.http().send(method, path, body.replace('\'', '"')).status() == 200);
  }

  @Test
  void serversAndClientAgentsAnswerTheAddressesBehindHostNamesAndTaggedAddresses() {
    try (Recursor recursor = new Recursor(OUTSIDE)) {
      // Nothing listens at the first recursor.
      String keys =
          "\"recursors\": [\"127.0.0.1:%d\", \"%s\"]".formatted(Ports.free(), recursor.address());
      try (Servers cluster = new Servers("dns-addresses", 1, 1, _ -> keys)) {
        Agent server = cluster.start().ready();
        Agent client = cluster.client("client", keys).ready();
        register(server);
        for (Agent each : List.of(server, client)) {
          assertAddresses(each.dig());
        }
        store(server, "PUT", "/v1/catalog/register", "{'Node': 'web', 'Address': '10.0.0.1'}");
        Eventually.awaitTrue(
            "the client agent drops the tagged address",
            () ->
                client.dig().brief("web.service.consul", "AAAA").isEmpty()
                    && client.dig().brief("-x", "fd00::1").isEmpty());
      }
    }
  }

  private static void assertAddresses(Dig dig) {
    Eventually.awaitTrue("DNS answers", () -> !dig.brief("web.query.consul", "A").isEmpty());
    for (String kind : List.of("node", "service", "query")) {
      String name = "db." + kind + ".consul";
      assertEquals(
          List.of("db.example.test.", "edge.example.test.", "192.0.2.1"), dig.brief(name, "A"));
      assertEquals("2001:db8::1", dig.brief(name, "AAAA").getLast());
      assertEquals(4, dig.brief(name, "ANY").size());
      assertEquals(List.of("fd00::1"), dig.brief("web." + kind + ".consul", "AAAA"));
    }
    String additional = dig.full("db.service.consul", "SRV", "+noall", "+additional");
    assertContains(additional, "192.0.2.1", "2001:db8::1");
    assertEquals(List.of("web.node.home.discovery."), dig.brief("-x", "fd00::1"));
  }

  @Test
  void aSilentRecursorDelaysNoOtherAnswer() throws IOException {
    try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        Agent agent = server("{\"recursors\": [\"127.0.0.1:" + silent.getLocalPort() + "\"]}")) {
      register(agent);
      CompletableFuture<List<String>> waiting =
          CompletableFuture.supplyAsync(
              () -> agent.dig().brief("db.service.consul", "A"), Thread::startVirtualThread);
      silent.setSoTimeout(60_000);
      silent.receive(new DatagramPacket(new byte[512], 512));

      assertEquals(List.of("10.0.0.1"), agent.dig().brief("web.service.consul", "A"));
      assertEquals(List.of("db.example.test."), waiting.join());
      Eventually.awaitText("a warning", agent::logged, "host name not resolved");
    }
  }

  @Test
  void signedQueriesAndTransfersAreVerifiedByDig() throws IOException {
    try (Agent agent =
        server(
            "{\"zone_transfer\": {\"secondaries\": [{\"key_name\": \"k\", \"key_secret\": \"%s\"}]}}"
                .formatted(SECRET))) {
      register(agent);
      String key = "hmac-sha256:k:" + SECRET;
      for (String transport : List.of("+notcp", "+tcp")) {
        String answer = agent.dig().full("web.service.consul", "A", "-y", key, transport);
        assertContains(answer, "10.0.0.1", "TSIG PSEUDOSECTION");
        assertLacks(answer, "verify", "WARNING -- Some");
      }
      String refused = agent.dig().full("web.service.consul", "A", "-y", "hmac-sha256:x:" + SECRET);
      assertContains(refused, "NOTAUTH", "BADKEY");
      String zone = agent.dig().full("consul", "AXFR", "-y", key);
      for (String name : List.of("web.node", "web.service")) {
        assertTrue(
            zone.matches("(?s).*\\n" + name + ".consul.\\s+\\d+\\s+IN\\s+AAAA\\s+fd00::1.*"), zone);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherDatacenterGetsTheWanAddressIfItTranslates(boolean overHttp) throws IOException {
    int parisPort = Ports.free();
    int romePort = Ports.free();
    try (Agent paris = datacenter("paris", parisPort, romePort, "127.0.1.1", true, overHttp);
        Agent rome = datacenter("rome", romePort, parisPort, "127.0.1.2", false, overHttp)) {
      paris.ready();
      rome.ready();
      Eventually.awaitEqual(
          List.of("127.0.1.2"), () -> paris.dig().brief("a.node.rome.consul", "A"));
      Eventually.awaitEqual(
          List.of("127.0.0.1"), () -> rome.dig().brief("a.node.paris.consul", "A"));
      assertEquals(List.of("127.0.0.1"), paris.dig().brief("a.node.paris.consul", "A"));
      assertAddressOverHttp(paris, rome, "rome", overHttp ? "127.0.1.2" : "127.0.0.1");
      assertAddressInTemplate(paris, "127.0.1.2");
      for (String source : List.of("", "&cached")) {
        assertContains(
            paris.http().text("/v1/health/service/rome?dc=rome&in-dns&brief" + source),
            "127.0.1.2");
      }
      assertAddressOverHttp(rome, paris, "paris", "127.0.0.1");
      assertAddressInTemplate(rome, "127.0.0.1");
      assertContains(
          paris.http().get("/v1/catalog/nodes?dc=paris").body(), "\"Address\":\"127.0.0.1");
    }
  }

  /** The service has the name of its datacenter. */
  private static void assertAddressOverHttp(Agent from, Agent to, String name, String address)
      throws IOException {
    store(to, "PUT", "/v1/agent/service/register", "{'Name': '" + name + "', 'Port': 80}");
    store(
        from,
        "POST",
        "/v1/query",
        "{'Name': 'q', 'Service': {'Service': '" + name + "', 'Failover': {'NearestN': 1}}}");
    for (String each :
        List.of(
            "health/service/DC?dc=DC",
            "health/service/DC?dc=DC&cached",
            "catalog/service/DC?dc=DC",
            "catalog/nodes?dc=DC",
            "catalog/node/a?dc=DC",
            "query/q/execute")) {
      Eventually.awaitText(
          each + " has " + address,
          () -> from.http().get("/v1/" + each.replace("DC", name)).body(),
          "\"Address\":\"" + address);
    }
  }

  private static void assertAddressInTemplate(Agent from, String address) throws IOException {
    Path file =
        Files.writeString(
            Distribution.directory("dns-template").resolve("pool.yaml"),
            "templates: [{path: /x, query: q, failover: true, content:"
                + " '{{#instances}}{{address}}{{/instances}}'}]");
    assertEquals(address, from.command("template", "render", file.toString()).text());
  }

  private static Agent datacenter(
      String name, int port, int other, String wan, boolean translate, boolean overHttp)
      throws IOException {
    String keys =
        """
        "datacenter": "%s", "node_name": "a", "server": true, "bootstrap_expect": 1,
        "bind_addr": "127.0.0.1", "retry_join_wan": ["127.0.0.1:%d"],
        "advertise_addr_wan_ipv4": "%s", "translate_wan_addrs": %s, "http_config": {%s}
        """
            .formatted(
                name, other, wan, translate, overHttp ? "\"translate_wan_addrs\": true" : "");
    return Agent.withKeys(Distribution.directory("dns-" + name), port, Ports.free(), keys);
  }

  private static Agent server(String configuration) throws IOException {
    Path directory = Distribution.directory("dns-addresses");
    Path file = Files.writeString(directory.resolve("agent.json"), configuration);
    return Agent.server(directory, "-config-file=" + file).ready();
  }
}
