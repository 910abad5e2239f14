package io.discovery.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report processor {@code discovery_expected} with reports of real runs. */
@Tag("slow")
class ExpectedServicesTest {
  private static final String KEY = "/v1/kv/discovery/expected/" + OfflineAgent.CERTNAME;
  private static final String ENABLED = "--reports=store, discovery_expected";
  private static final String WEB = "discovery::service { 'web': id => 'web:1' }\n";
  private static final String OTHER_CHANGE = "notify { 'a change': }\n";

  @TempDir private Path home;

  private OfflineAgent agent(PuppetVersion version, String resources, String... serverSettings) {
    OfflineAgent agent = new OfflineAgent(version, home);
    agent.cache(
        "class { 'discovery': install_method => none, config_dir => '%s/etc', validate => false }\n"
                .formatted(home)
            + resources,
        serverSettings);
    return agent;
  }

  /** Runs the agent, and returns the request that its report causes: one line, then the body. */
  private List<String> request(OfflineAgent agent, String... options) {
    String output = agent.run(options);
    assertTrue(output.contains("Applied catalog") || output.contains("dependency cycle"), output);
    List<String> arguments = agent.settings();
    arguments.addFirst(SpecPaths.MODULE.toString());
    return Ruby.script(agent.version(), home, "process_report.rb", arguments.toArray(String[]::new))
        .run()
        .expectSuccess()
        .output()
        .lines()
        .toList();
  }

  @OnEachPuppet
  void unchangedServicesStayWhenAnotherResourceChanges(PuppetVersion version) {
    OfflineAgent agent = agent(version, WEB + OTHER_CHANGE, ENABLED);
    assertEquals(List.of("PUT " + KEY, "web:1"), request(agent));
    assertEquals(List.of("PUT " + KEY, "web:1"), request(agent));
  }

  @Test
  void everyIdIsStoredUntilItsServiceIsRemoved() {
    String longId = "é[" + "x".repeat(200) + "] 1";
    String second = "discovery::service { 'db': id => '%s' }\n".formatted(longId);
    assertEquals(
        List.of("PUT " + KEY, "web:1", longId),
        request(agent(PuppetVersion.PUPPET_8, WEB + second, ENABLED)));
    assertEquals(
        List.of("DELETE " + KEY),
        request(agent(PuppetVersion.PUPPET_8, WEB.replace("id", "ensure => absent, id"), ENABLED)));
  }

  @Test
  void aCatalogOfAServerWithoutTheProcessorCountsOnlyWithACompleteReport() {
    OfflineAgent agent = agent(PuppetVersion.PUPPET_8, WEB + OTHER_CHANGE);
    assertEquals(
        List.of("PUT " + KEY, "web:1"), request(agent, "--no-exclude_unchanged_resources"));
    assertEquals(List.of(), request(agent));
  }

  @Test
  @Tag(OnEachPuppet.TAG)
  void anAbortedRunAndOneWithNoopChangeNothing() {
    String cycle = "notify { 'a': } -> notify { 'b': } -> Notify['a']\n";
    assertEquals(List.of(), request(agent(PuppetVersion.oldest(), WEB + cycle, ENABLED)));
    assertEquals(List.of(), request(agent(PuppetVersion.oldest(), WEB, ENABLED), "--noop"));
  }

  @Test
  @Tag(OnEachPuppet.TAG)
  void theReportProcessorStoresTheServicesThatARunDeclares() throws IOException {
    String key = "/v1/kv/discovery/expected/web1.example.lan";
    try (FakeAgent agent = FakeAgent.answering().with(key, "true")) {
      String output =
          Ruby.puppet(
                  PuppetVersion.oldest(),
                  home,
                  "apply",
                  "--certname=web1.example.lan",
                  "--reports=discovery_expected",
                  "--modulepath=" + SpecPaths.modulePath(),
                  "--execute",
                  """
                  class { 'discovery': install_method => none, config_dir => '%s/etc', validate => false }
                  discovery::service { 'web': id => 'web:1' }
                  discovery::service { 'old': ensure => absent }
                  discovery::check { 'c': ttl => '1h' }
                  """
                      .formatted(home))
              .with("DISCOVERY_HTTP_ADDR", "127.0.0.1:" + agent.port())
              .run()
              .expectSuccess()
              .output();
      assertEquals(List.of(key), agent.requests(), output);
    }
  }
}
