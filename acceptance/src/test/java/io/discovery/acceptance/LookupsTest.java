package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real Puppet looks up in real agents. */
class LookupsTest {
  private final Path home = Distribution.directory("lookups");
  private final Puppet puppet = new Puppet(home);

  private Command.Finished run(Agent agent, String manifest) {
    String level =
        "{name: a, lookup_key: discovery_hiera, uri: 'kv:common', options: {port: %d}}"
            .formatted(agent.httpPort());
    Path hiera =
        TextFiles.write(home.resolve("hiera.yaml"), "{version: 5, hierarchy: [" + level + "]}");
    return puppet.run(manifest, "--hiera_config=" + hiera, "--color=false");
  }

  /** Registers an instance on a node of its own; the port identifies it. */
  private static void register(Agent server, String name, int port, String more, String check)
      throws IOException {
    String body =
        """
        {'Node': 'n%2$d', 'Address': '192.0.2.%2$d',
         'Service': {'Service': '%1$s', 'Port': %2$d, %3$s}, 'Check': {'Name': 'c', %4$s}}
        """
            .formatted(name, port, more, check);
    server.http().put("/v1/catalog/register", body.replace('\'', '"')).requireSuccess();
  }

  private static void registerEachState(Agent server, Agent client) throws IOException {
    String tagged = "'Tags': ['V1.2']";
    register(server, "Web", 1, tagged, "'Status': 'passing'");
    register(server, "web", 2, tagged, "'Status': 'warning'");
    register(server, "web", 3, tagged, "'Status': 'critical'");
    register(server, "web", 4, "'Tags': ['v1']", "'Status': 'warning', 'ServiceID': 'web'");
    String threshold = "'Meta': {'protect_threshold': '60'}";
    register(server, "pool", 5, threshold, "'Status': 'passing'");
    register(server, "pool", 6, threshold, "'Status': 'warning'");
    register(server, "pool", 7, threshold, "'Status': 'critical'");
    for (int port : List.of(8, 9)) {
      String service = "{\"Name\": \"web\", \"ID\": \"w%1$d\", \"Port\": %1$d}".formatted(port);
      client.http().put("/v1/agent/service/register", service).requireSuccess();
    }
    client.http().put("/v1/agent/service/maintenance/w8?enable=true", "").requireSuccess();
    client.http().put("/v1/agent/service/weight/w9?enable=true&weight=0", "").requireSuccess();
    Eventually.awaitText(
        "the drain and the maintenance are in the catalog",
        () -> server.http().text("/v1/health/service/web"),
        "_service_maintenance:w8",
        "\"Passing\":0");
  }

  private static String portsInDns(Agent agent, String name) {
    return agent.dig().brief(name + ".service.consul", "SRV").stream()
        .map(record -> record.split(" ", -1)[2])
        .sorted()
        .toList()
        .toString();
  }

  /**
   * @param expected the ports for each name in DNS, whose first labels are a tag
   */
  private void assertLookupsAgreeWithDns(Agent agent, Map<String, String> expected) {
    StringBuilder manifest = new StringBuilder();
    new TreeMap<>(expected)
        .forEach((name, ports) -> {
          Eventually.awaitEqual(ports, () -> portsInDns(agent, name));
          int dot = name.lastIndexOf('.');
          String service = name.substring(dot + 1);
          String tag = dot < 0 ? "" : name.substring(0, dot);
          manifest.append(
              """
              notice('%s', *[lookup('discovery::endpoints::%s%s'), discovery::endpoints('%2$s', { port => %d, %s })]
                .map |$found| { String($found.map |$one| { $one['port'] }) })
              """
                  .formatted(
                      name,
                      service,
                      tag.isEmpty() ? "" : "?tag=" + tag.replace(".", "%2E"),
                      agent.httpPort(),
                      tag.isEmpty() ? "" : "tag => '" + tag + "'"));
        });
    manifest.append("notice('strict', lookup('discovery::host_ports::web?passing=true'))");
    String output = run(agent, manifest.toString()).requireSuccess().output();
    expected.forEach((name, ports) -> assertContains(output, name + " " + ports + " " + ports));
    assertContains(output, "strict [192.0.2.1:1]", "did you mean pool?");
  }

  @Test
  void lookupsReturnWhatTheDnsOfTheirAgentAnswers() throws IOException {
    String strict = "\"dns_config\": {\"only_passing\": true}";
    try (Servers servers = new Servers("lookups-dns", 1, 1, _ -> strict)) {
      Agent server = servers.start();
      Agent client = servers.client("puppet");
      server.ready();
      client.ready();
      registerEachState(server, client);
      assertLookupsAgreeWithDns(
          client, Map.of("WEB", "[1, 2, 4]", "v1.2.web", "[1, 2]", "pool", "[5, 6]", "pol", "[]"));
      assertLookupsAgreeWithDns(
          server, Map.of("WEB", "[1]", "v1.2.web", "[1]", "pool", "[5, 6, 7]", "pol", "[]"));
    }
  }

  @Test
  @Tag("release")
  void aDocumentThatTheServersHaveLostFailsTheCatalog_butADeletedOneDoesNot() throws IOException {
    String lookup = "notice('value', lookup(a, undef, undef, lower))";
    try (Servers servers = new Servers("lookups-rebuilt", 1, 1)) {
      Agent server = servers.start().ready();
      server.http().put("/v1/kv/common", "a: stored").requireSuccess();
      assertContains(run(server, lookup).output(), "value stored");

      server.close();
      servers.wipe(0);
      server.start().ready();
      // Another program's deletions take the index beyond that of the document.
      for (int i = 0; i < 20; i++) {
        server.http().put("/v1/kv/lock", "x").requireSuccess();
        server.http().delete("/v1/kv/lock").requireSuccess();
      }
      Command.Finished lost = run(server, lookup);
      assertEquals(1, lost.status());
      assertContains(lost.output(), "have lost data, so the document kv:common");

      server.http().put("/v1/kv/common", "a: again").requireSuccess();
      assertContains(run(server, lookup).output(), "value again");
      server.http().delete("/v1/kv/common").requireSuccess();
      assertContains(run(server, lookup).output(), "value lower");
    }
  }
}
