package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code http_config}, {@code unix_sockets} and {@code serf_lan_allowed_cidrs} in a cluster. */
class RestrictedAgentsTest {
  private static final String BLOCKED = "Endpoint is blocked by agent configuration";
  private static final int HTTPS = Ports.free();
  private static final int UI = Ports.free();

  private static Servers servers;
  private static Agent server;
  private static Agent client;
  private static PuppetAuthority authority;
  private static Path sockets;

  @BeforeAll
  static void start() throws IOException {
    // The path of a socket has at most 107 bytes.
    sockets = Files.createTempDirectory("sockets");
    authority = new PuppetAuthority(Distribution.directory("restricted-ca"));
    authority.issue("server1");
    String keys =
        """
        "http_config": {"block_endpoints": ["/v1/kv/secret", "/v1/health/service"],
          "allow_write_http_from": ["192.0.2.0/24"]},
        "addresses": {"http": "127.0.0.1 unix://%s/api"}, "unix_sockets": {"mode": "0600"},
        "serf_lan_allowed_cidrs": ["127.0.0.2/32"], "tls": {"https": {%s}}
        """
            .formatted(sockets, authority.configuration("server1"));
    servers =
        new Servers(
            "restricted",
            1,
            1,
            _ -> keys,
            "-hcl=ports { https = %d ui = %d }".formatted(HTTPS, UI));
    server = servers.start().ready();
    client =
        servers
            .client(
                "web1",
                "\"http_config\": {\"block_endpoints\": [\"/v1/agent/maintenance\","
                    + " \"/v1/session\"]}")
            .ready();
  }

  @AfterAll
  static void stop() throws IOException {
    servers.close();
    Files.deleteIfExists(sockets.resolve("api"));
    Files.delete(sockets);
  }

  private static String curl(List<String> to, String path, String... more) {
    String[] line =
        Stream.of(List.of("curl", "-skL", "--path-as-is", "--noproxy", "*"), List.of(more), to)
            .flatMap(List::stream)
            .toArray(String[]::new);
    line[line.length - 1] += path;
    return Command.of(line).text();
  }

  @Test
  void everyListenerRefusesEverySpelling() throws IOException {
    for (List<String> listener :
        List.of(
            List.of("http://127.0.0.1:" + server.httpPort()),
            List.of("https://127.0.0.1:" + HTTPS),
            List.of("--unix-socket", sockets + "/api", "http://localhost"))) {
      for (String path : List.of("/v1/kv/secret", "/v1//kv/a/../secret", "/v1/kv/%2e/%73ecret")) {
        assertEquals(BLOCKED, curl(listener, path), listener + path);
      }
      String write = curl(listener, "/v1/kv/a", "-XPUT", "-H", "X-Forwarded-For: 192.0.2.1");
      assertTrue(write.startsWith("Access is restricted"), listener + write);
    }
    assertEquals(BLOCKED, Http.at("127.0.0.1", UI).get("/v1/health/service/consul").body());
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(sockets.resolve("api")));
  }

  @Test
  void aServerRestrictsOnlyItsOwnClientsAndGivesThemNoCachedAnswer() throws IOException {
    client.http().put("/v1/kv/secret", "1").requireSuccess();
    client.http().get("/v1/kv/secret").requireSuccess();
    assertEquals(BLOCKED, server.http().get("/v1/kv/secret").body());
  }

  @Test
  void aClientAgentRefusesWhatItWouldForwardAndWhatAServerSendsIt() throws IOException {
    assertEquals(BLOCKED, client.http().get("/v1/session/list").body());
    Eventually.awaitText(
        "the agent refuses the server's request",
        () -> client.http().put("/v1/operator/maintenance/web1?enable=true", "").body(),
        BLOCKED);
  }

  @Test
  void aMemberOutsideTheAllowedNetworksIsRefused() throws IOException {
    Agent outside = servers.client("web2");
    Eventually.awaitText(
        "the join is refused",
        () -> outside.command("join", "127.0.0.1:" + servers.gossipPort()).run().err(),
        "127.0.0.3 is not in serf_lan_allowed_cidrs of server1");
    Eventually.awaitEqual(
        List.of("server1", "web1"),
        () -> server.http().get("/v1/agent/members").json().texts("Name"));
  }
}
